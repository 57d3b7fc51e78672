package views

import (
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal"
)

const (
	// orderExactMax bounds exact counting in order lists, which takes a lookup per entry.
	orderExactMax = 1000
	// orderRecordsMax bounds the requests, writes or earnings of one order that are read.
	orderRecordsMax = 100
	// orderEntriesMax bounds a scan of one order's redemptions, and reaches past the largest request.
	orderEntriesMax = orderRecordsMax + ordersize.RedemptionsMax
)

// OrderRecords references the journal records of one order.
type OrderRecords struct {
	Sale        Ref   // latest sale record; zero for none
	Redemptions []Ref // including empty selections; a long list has only one child of each parent
	Earned      []Ref // loyalty card changes, in order
}

// Order finds an order's records by name (journal.Record.OrderName). It omits the redemption that
// created an order without a source ID.
func (v *Views) Order(project uint32, name []byte) (o OrderRecords, err error) {
	s := orderScope(project, name)
	if recent, upTo, ok := v.visibleOrder(s); ok {
		return recent.records(upTo), nil
	}

	return v.storedOrder(s)
}

func (v *Views) storedOrder(s scope) (o OrderRecords, err error) {
	err = v.read(func(sn *snapshot) error {
		if o.Sale, err = sn.newestSale(s); err != nil {
			return err
		}
		if o.Redemptions, err = sn.recordsOfOrder(s, requestClasses()); err == nil && len(o.Redemptions) == orderRecordsMax {
			o.Redemptions, err = sn.newestOfOrder(s, o.Redemptions[0])
		}
		if err != nil {
			return err
		}
		o.Earned, err = sn.recordsOfOrder(s, []class{classLedger})
		return err
	})
	return o, err
}

// HasRedemptions reports whether an order has redemptions as of the watermark. The common negative
// result comes from memory.
func (v *Views) HasRedemptions(project uint32, name []byte) (bool, error) {
	return v.hasOnOrder(project, name, requestClasses())
}

// HasOrder is like HasRedemptions but also considers sale records.
func (v *Views) HasOrder(project uint32, name []byte) (bool, error) {
	return v.hasOnOrder(project, name, classesOf[Orders])
}

func (v *Views) hasOnOrder(project uint32, name []byte, classes []class) (bool, error) {
	s := orderScope(project, name)
	for i, f := range v.followers {
		if !f.isReady() {
			return false, ErrNotReady
		}
		filter := f.exists.Load()
		for _, c := range classes {
			if filter.lacksLists(s, c) {
				continue
			}
			upTo := f.committing.Load()
			if recent, ok := f.orderInMemory(s, upTo); ok && len(v.followers) == 1 {
				return len(recent.appendRefs(nil, upTo, classes...)) > 0, nil
			}
			if found, err := v.has(append(appendList(nil, i, s, c), partHead)); found || err != nil {
				return found, err
			}
		}
	}
	return false, nil
}

func (v *Views) has(key []byte) (bool, error) {
	v.mu.RLock()
	defer v.mu.RUnlock()
	if v.db == nil {
		return false, ErrNotReady
	}
	_, closer, err := v.db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return true, closer.Close()
}

// OrderChanges returns an order's sale records, oldest first. all is false if the list may be
// truncated.
func (v *Views) OrderChanges(project uint32, name []byte) (refs []Ref, all bool, err error) {
	s := orderScope(project, name)
	if recent, upTo, ok := v.visibleOrder(s); ok {
		return recent.appendRefs(nil, upTo, classSales), true, nil
	}

	err = v.read(func(sn *snapshot) error {
		refs, err = sn.recordsOfOrder(s, []class{classSales})
		return err
	})
	return refs, len(refs) < orderRecordsMax, err
}

func (sn *snapshot) recordsOfOrder(s scope, classes []class) (refs []Ref, err error) {
	plan := listPlan{classes: classes}
	streams, _, err := plan.openScope(sn, s)
	if err != nil {
		return nil, err
	}
	for m := newMerge(streams, false); len(refs) < orderRecordsMax; m.advance() {
		it, ok, err := m.peek()
		if err != nil || !ok {
			return refs, err
		}
		refs = append(refs, Ref{it.shard, it.seq})
	}
	return refs, nil
}

// newestOfOrder returns first, followed by one record of each of the order's newest requests. Each
// order change redeems again, so those are the active ones.
func (sn *snapshot) newestOfOrder(s scope, first Ref) ([]Ref, error) {
	plan := listPlan{classes: requestClasses()}
	streams, _, err := plan.openScope(sn, s)
	if err != nil {
		return nil, err
	}

	var refs []Ref
	var rec journal.Record

	for m := newMerge(streams, true); len(refs) < orderRecordsMax-1; {
		it, ok, err := sn.previousRequest(m, &rec)
		if err != nil {
			return nil, err
		}

		ref := Ref{it.shard, it.seq}
		if !ok || ref == first {
			break
		}
		refs = append(refs, ref)
	}

	refs = append(refs, first)
	slices.Reverse(refs)

	return refs, nil
}

// previousRequest reads the next redemption of a descending merge into rec, skips its adjacent siblings
// and returns the oldest of these entries. Children directly follow their parent, which is not listed.
func (sn *snapshot) previousRequest(m *merge, rec *journal.Record) (oldest item, ok bool, err error) {
	newest, ok, err := m.peek()
	if err != nil || !ok {
		return oldest, false, err
	}

	oldest = *newest
	if err := sn.record(oldest.shard, oldest.seq, rec); err != nil {
		return oldest, false, err
	}

	for m.advance(); rec.Flags&journal.RecordChild != 0; m.advance() {
		next, ok, err := m.peek()
		if err != nil || !ok || next.shard != oldest.shard || next.seq != oldest.seq-1 {
			return oldest, true, err
		}
		oldest = *next
	}

	return oldest, true, nil
}

// newestSale returns an order's latest sale record.
func (sn *snapshot) newestSale(s scope) (Ref, error) {
	plan := listPlan{classes: []class{classSales}}
	streams, _, err := plan.openScope(sn, s)
	if err != nil {
		return Ref{}, err
	}
	it, ok, err := newMerge(streams, true).peek()
	if err != nil || !ok {
		return Ref{}, err
	}
	return Ref{it.shard, it.seq}, nil
}

// orderFilter returns a filter that accepts only each order's first record, whether redemption or
// sale.
func (p *listPlan) orderFilter(sn *snapshot) func(*item) (bool, error) {
	var rec journal.Record
	return func(it *item) (bool, error) {
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return false, err
		}
		if !isOnOrder(&rec) {
			return false, nil
		}
		if begins, err := p.isFirstOfOrder(sn, it, &rec); !begins || err != nil {
			return false, err
		}
		if p.q.OrderStatus == "" {
			return true, nil
		}
		if err := sn.loadCurrentOrder(it.shard, &rec); err != nil {
			return false, err
		}
		return string(journal.DetailOf(rec.Details, journal.TagOrderStatus)) == p.q.OrderStatus, nil
	}
}

// isOnOrder reports whether rec refers to an order.
func isOnOrder(rec *journal.Record) bool {
	return rec.Kind != journal.KindRedeem || hasOrder(rec) || journal.HasField(rec.Details, journal.TagOrderStatus)
}

// loadCurrentOrder replaces rec with the record of its order's current state.
func (sn *snapshot) loadCurrentOrder(shardAt int, rec *journal.Record) error {
	newest, err := sn.newestSale(orderScope(rec.Project, rec.OrderName()))
	switch {
	case err != nil:
		return err
	case newest.Seq != 0:
		return sn.record(newest.Shard, newest.Seq, rec)
	case rec.Flags&journal.RecordChild != 0 && !sn.v.followers[shardAt].src.Event(rec.Ref, rec):
		return ErrNotReady
	}
	return nil
}

// isFirstOfOrder reports whether a record is the first of its order that the list has.
func (p *listPlan) isFirstOfOrder(sn *snapshot, it *item, rec *journal.Record) (bool, error) {
	src := sn.v.followers[it.shard].src
	inList := func(r *journal.Record) bool { return p.q.Customer == (coupon.ID{}) || r.Customer == p.q.Customer }
	var other journal.Record
	switch {
	case rec.Kind == journal.KindRedeem && rec.Flags&journal.RecordChild != 0:
		if !p.family.load(src, rec.Ref) {
			return false, ErrNotReady
		}
		if codes := p.family.children; len(codes) == 0 || codes[0] != rec.ID {
			return false, nil
		}
	case rec.Kind == journal.KindSale:
		found, err := readOrigin(src, rec, &other)
		if err != nil {
			return false, errors.Join(ErrNotReady, err)
		}
		if !found {
			break
		}
		if codes := journal.Children(nil, &other); len(codes) > 0 && !src.Event(codes[0], &other) {
			return false, ErrNotReady
		}
		if (other.Kind == journal.KindRedeem || other.IsEmptySelection()) && isOnOrder(&other) && inList(&other) {
			return false, nil // it began with a redemption
		}
	}
	streams, _, err := p.openScope(sn, orderScope(rec.Project, rec.OrderName()))
	if err != nil {
		return false, err
	}
	m := newMerge(streams, false)
	for range orderEntriesMax {
		first, ok, err := m.peek()
		if err != nil || !ok {
			return true, err // an order without a source ID has no other records
		}
		if first.shard == it.shard && first.seq == it.seq {
			return true, nil
		}
		if err := sn.record(first.shard, first.seq, &other); err != nil {
			return false, err
		}
		if isOnOrder(&other) && inList(&other) {
			return rec.Kind != journal.KindSale && other.Kind == journal.KindSale && other.OrderID() == rec.OrderID(), nil
		}
		m.advance()
	}
	return false, nil
}
