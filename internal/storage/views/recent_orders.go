package views

import (
	"math"
	"slices"
	"sync"
)

// recentOrdersMax is the number of orders in one generation, about 4 MB.
const recentOrdersMax = 50_000

// recentClasses are the lists of an order that recentOrders mirrors.
var recentClasses = [...]class{classSpend, classGiftSpend, classEmpty, classSales, classLedger}

// recentOrders mirrors the lists of the newest orders, so that reading them needs neither the store
// nor a commit. It has all projected entries of an order or none. Only the follower writes it.
type recentOrders struct {
	size int // orders per generation

	mu         sync.RWMutex
	young, old map[orderKey]recentOrder // young overrides old; guarded by mu
}

type orderKey [orderHashBytes]byte

func orderKeyOf(order scope) orderKey { return orderKey(order.b[1:]) }

// recentOrder holds an order's entries, oldest first. The zero value has none.
type recentOrder struct {
	first uint64 // sequence of the oldest record
	spans [5]recordSpan
}

// recordSpan is a range of consecutive records in one list, such as the children of a parent.
type recordSpan struct {
	offset uint32 // from recentOrder.first
	count  uint8  // zero if unused
	class  class
}

// add appends an entry, and reports whether it fits. Orders that reach orderRecordsMax are left to
// the store, whose queries truncate them.
func (o *recentOrder) add(c class, seq uint64) bool {
	if o.first == 0 {
		o.first = seq
	}

	used, entries := 0, 0
	for ; used < len(o.spans) && o.spans[used].count > 0; used++ {
		entries += int(o.spans[used].count)
	}

	offset := seq - o.first
	if offset > math.MaxUint32 || entries+1 >= orderRecordsMax {
		return false
	}

	if used > 0 {
		last := &o.spans[used-1]
		if last.class == c && uint64(last.offset)+uint64(last.count) == offset {
			last.count++
			return true
		}
	}

	if used == len(o.spans) {
		return false
	}
	o.spans[used] = recordSpan{offset: uint32(offset), count: 1, class: c}

	return true
}

// appendRefs appends the entries of some lists up to a sequence.
func (o *recentOrder) appendRefs(refs []Ref, upTo uint64, classes ...class) []Ref {
	for _, span := range o.spans {
		if !slices.Contains(classes, span.class) {
			continue
		}

		from := o.first + uint64(span.offset)
		for seq := from; seq < from+uint64(span.count) && seq <= upTo; seq++ {
			refs = append(refs, Ref{Seq: seq})
		}
	}

	return refs
}

// records returns the order as of a sequence.
func (o *recentOrder) records(upTo uint64) OrderRecords {
	found := OrderRecords{
		Redemptions: o.appendRefs(nil, upTo, requestClasses()...),
		Earned:      o.appendRefs(nil, upTo, classLedger),
	}

	if sales := o.appendRefs(nil, upTo, classSales); len(sales) > 0 {
		found.Sale = sales[len(sales)-1]
	}

	return found
}

// find returns a tracked order. A nil index tracks none.
func (r *recentOrders) find(order scope) (recentOrder, bool) {
	if r == nil {
		return recentOrder{}, false
	}

	r.mu.RLock()
	defer r.mu.RUnlock()

	o, ok := r.young[orderKeyOf(order)]
	if !ok {
		o, ok = r.old[orderKeyOf(order)]
	}

	return o, ok
}

func (r *recentOrders) store(order scope, o recentOrder) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if len(r.young) >= r.size {
		r.young, r.old = r.old, r.young
		clear(r.young)
	}

	if r.young == nil {
		r.young = map[orderKey]recentOrder{}
	}

	r.young[orderKeyOf(order)] = o
}

func (r *recentOrders) remove(order scope) {
	r.mu.Lock()
	defer r.mu.Unlock()

	delete(r.young, orderKeyOf(order))
	delete(r.old, orderKeyOf(order))
}

// trackOrder mirrors an entry that is about to be appended to a list.
func (p *projector) trackOrder(s scope, c class, seq uint64) error {
	if p.recent == nil || s.b[0] != scopeOfOrder || !slices.Contains(recentClasses[:], c) {
		return nil
	}

	o, isComplete, err := p.entriesOfOrder(s)
	if !isComplete {
		return err
	}

	if o.add(c, seq) {
		p.recent.store(s, o)
	} else {
		p.recent.remove(s)
	}

	return nil
}

// entriesOfOrder returns an order's projected entries, if it is tracked or new.
func (p *projector) entriesOfOrder(order scope) (o recentOrder, isComplete bool, err error) {
	// The filter's block is already in the CPU cache, unlike the buckets of the maps.
	if p.exists.lacksLists(order, recentClasses[:]...) {
		return o, true, nil
	}

	if tracked, ok := p.recent.find(order); ok {
		return tracked, true, nil
	}

	isNew, err := p.isNewOrder(order)

	return o, isNew, err
}

// isNewOrder reports whether an order is known to have no entries. While the existence filter loads,
// finding out would cost more reads than tracking the order saves.
func (p *projector) isNewOrder(order scope) (bool, error) {
	if !p.exists.whole.Load() {
		return false, nil
	}

	for _, c := range recentClasses {
		if n, err := p.lengthOf(order, c); n > 0 || err != nil {
			return false, err
		}
	}

	return true, nil
}
