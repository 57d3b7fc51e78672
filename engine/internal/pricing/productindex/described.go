package productindex

import (
	"encoding/binary"
	"sync"

	"github.com/scrip-engine/scrip/wire"
)

// A shop that does not sync its catalog sends the category and brand with each line. Lines that agree in
// every filtered field are in the same collections, so those are matched once.

const (
	// describedBytesMax bounds a descriptionTable, including the memberships that it keeps alive.
	describedBytesMax = 16 << 20

	descriptionOverheadBytes = 64
	ordinalBytes             = 25
)

// descriptionTable maps the filtered fields of a line to its collections.
type descriptionTable struct {
	mu      sync.RWMutex
	entries map[string]*membership
	bytes   int
}

func (t *descriptionTable) find(description []byte) *membership {
	t.mu.RLock()
	defer t.mu.RUnlock()

	return t.entries[string(description)]
}

func (t *descriptionTable) add(description []byte, m *membership) {
	t.mu.Lock()
	defer t.mu.Unlock()

	if t.entries == nil || t.bytes > describedBytesMax {
		t.entries, t.bytes = map[string]*membership{}, 0
	}

	t.entries[string(description)] = m
	t.bytes += descriptionOverheadBytes + len(description) + ordinalBytes*(entryOrdinals+len(m.ordinals))
}

// describedCollections returns the collections whose filters the line meets with its own fields.
func (l *Line) describedCollections() *membership {
	cart := l.cart
	table := &cart.index.collections.described

	var buffer [256]byte
	description := l.appendDescription(buffer[:0])

	if known := table.find(description); known != nil && known.epoch == cart.epoch {
		return known
	}

	found := l.collectionsWhere(func(c *collection) bool {
		return c.Filter != nil && c.Filter.Meets(cart.now, cart.epoch.zone, l.Field)
	})
	table.add(description, found)

	return found
}

// appendDescription appends an unambiguous encoding of everything that Field can return to a filter.
func (l *Line) appendDescription(dst []byte) []byte {
	for _, field := range l.cart.index.collections.plainFields {
		dst = appendSized(dst, l.Field(field))
	}

	for _, metadata := range l.ownMetadata() {
		dst = l.cart.appendTestedMembers(dst, metadata)
	}

	for _, content := range [...]*Content{l.SKU, l.Content} {
		if content != nil {
			dst = l.cart.appendTestedMembers(dst, content.Metadata)
		}
	}

	return dst
}

func (c *Cart) appendTestedMembers(dst []byte, metadata wire.Raw) []byte {
	const member, end = 1, 0

	eachTestedMember(metadata, &c.index.collections.fields, func(key, value []byte) {
		dst = appendSized(appendSized(append(dst, member), key), value)
	})

	return append(dst, end)
}

func appendSized(dst, value []byte) []byte {
	return append(binary.AppendUvarint(dst, uint64(len(value))), value...)
}
