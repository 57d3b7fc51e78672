package productindex

import (
	"encoding/binary"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/internal/sys/idfilter"
)

// epoch is everything besides a product that its collections depend on.
type epoch struct {
	zone        *time.Location
	collections *byte // see collections.identity

	// The local date, or zero if no filter depends on it. None depends on the time of day.
	year, day int
}

func (cs *collections) epochAt(zone *time.Location, now int64) epoch {
	e := epoch{zone: zone, collections: cs.identity}

	if cs.dated > 0 {
		local := time.UnixMilli(now).In(zone)
		e.year, e.day = local.Year(), local.YearDay()
	}

	return e
}

// membership is the set of collections that contain an item in one epoch. It is immutable.
type membership struct {
	epoch    epoch
	ordinals []uint32            // ascending
	names    []invertedindex.Key // see collection.nameKeys
	filter   idfilter.Filter     // of the same names
}

func (m *membership) has(ordinal uint32) bool {
	_, found := slices.BinarySearch(m.ordinals, ordinal)

	return found
}

// sharedOrdinalsMax bounds a membershipTable, at about 25 bytes for each ordinal. An entry's overhead
// counts as entryOrdinals.
const (
	sharedOrdinalsMax = 2 << 20
	entryOrdinals     = 8
)

// membershipTable lets items with the same collections share one membership.
type membershipTable struct {
	mu       sync.Mutex
	entries  map[membershipKey]*membership
	ordinals int
}

type membershipKey struct {
	epoch    epoch
	ordinals string
}

func (t *membershipTable) of(e epoch, members []*collection) *membership {
	var ordinals []byte
	for _, c := range members {
		ordinals = binary.AppendUvarint(ordinals, uint64(c.ordinal))
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	if known := t.entries[membershipKey{e, string(ordinals)}]; known != nil {
		return known
	}

	if t.entries == nil || t.ordinals > sharedOrdinalsMax {
		t.entries, t.ordinals = map[membershipKey]*membership{}, 0
	}

	m := &membership{epoch: e}
	for _, c := range members {
		m.ordinals = append(m.ordinals, c.ordinal)
		m.names = append(m.names, c.nameKeys()...)
		m.filter.Add(c.document.ID)
		m.filter.Add(c.document.Key)
	}

	t.entries[membershipKey{e, string(ordinals)}] = m
	t.ordinals += entryOrdinals + len(members)

	return m
}
