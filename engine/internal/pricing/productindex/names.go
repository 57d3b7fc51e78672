package productindex

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// namePages keeps a page at about 1,000 entries for 500,000 items with two names each.
const namePages = 1024

// names is a hash table from IDs and source IDs to compiled items. It holds only names that exist and
// that a request has used, so the catalog bounds its size. Reading takes no lock.
//
// Two tables share a page only if every name that belongs on it means the same in both of their views.
// Either of them may therefore add to it.
type names [namePages]atomic.Pointer[namePage]

// namePage uses linear probing. A full page is replaced by a larger one.
type namePage struct {
	slots []nameSlot // a power of two, at most three quarters full

	mu   sync.Mutex // held while adding
	used int
}

type nameSlot struct {
	key   atomic.Uint64 // 0 until entry is set, which never changes afterward
	entry named
}

// named holds the items that have a name. Either may be nil.
type named struct{ product, sku *compiled }

// has rules out a missing entry and a hash collision.
func (n named) has(name string) bool {
	found := cmp.Or(n.product, n.sku)

	return found != nil && (found.document.Key == name || found.document.ID == name)
}

// keyOf returns the hash of a name, which is never 0.
func keyOf(name string) uint64 { return uint64(invertedindex.NameKey(name)) | 1<<63 }

func newNames() *names {
	table := new(names)
	for i := range table {
		table[i].Store(&namePage{slots: make([]nameSlot, 1)})
	}

	return table
}

func (n *names) pageOf(key uint64) *atomic.Pointer[namePage] { return &n[key%namePages] }

func (n *names) get(key uint64) named {
	if slot, found := n.pageOf(key).Load().find(key); found {
		return slot.entry
	}

	return named{}
}

// put may lose the entry if another call replaces the page. The next lookup then adds it again.
func (n *names) put(key uint64, entry named) {
	page := n.pageOf(key).Load()

	page.mu.Lock()
	defer page.mu.Unlock()

	if hasRoom := 4*(page.used+1) <= 3*len(page.slots); hasRoom {
		page.add(key, entry)
		return
	}

	larger := page.copyWithout(nil, 2*len(page.slots))
	larger.add(key, entry)
	n.pageOf(key).CompareAndSwap(page, larger)
}

// without returns a table that lacks the names of the documents, and has its own pages for them. It
// ignores nil documents.
func (n *names) without(documents []*catalog.Document) *names {
	removed := make([][]uint64, namePages)

	for _, d := range documents {
		if d == nil {
			continue
		}

		for _, name := range [...]string{d.ID, cmp.Or(d.Key, d.ID)} {
			key := keyOf(name)
			removed[key%namePages] = append(removed[key%namePages], key)
		}
	}

	next := new(names)

	for i, keys := range removed {
		page := n[i].Load()
		if len(keys) > 0 {
			page = page.copyWithout(keys, len(page.slots))
		}

		next[i].Store(page)
	}

	return next
}

// slot returns the place of a key after a number of collisions.
func (p *namePage) slot(key, collisions uint64) *nameSlot {
	return &p.slots[(key/namePages+collisions)&uint64(len(p.slots)-1)]
}

// find returns the slot that has a key, or else the empty one where it belongs.
func (p *namePage) find(key uint64) (slot *nameSlot, found bool) {
	for collisions := uint64(0); ; collisions++ {
		slot = p.slot(key, collisions)

		if stored := slot.key.Load(); stored == key || stored == 0 {
			return slot, stored == key
		}
	}
}

// add keeps an existing entry. The page must have room, and be locked or not yet shared.
func (p *namePage) add(key uint64, entry named) {
	if slot, found := p.find(key); !found {
		slot.entry = entry
		slot.key.Store(key)
		p.used++
	}
}

func (p *namePage) copyWithout(removed []uint64, slots int) *namePage {
	next := &namePage{slots: make([]nameSlot, slots)}

	for i := range p.slots {
		if key := p.slots[i].key.Load(); key != 0 && !slices.Contains(removed, key) {
			next.add(key, p.slots[i].entry)
		}
	}

	return next
}
