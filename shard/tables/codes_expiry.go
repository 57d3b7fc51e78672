package tables

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// expirySchedule maps a slot's cards to their next expiration or activation. It is derived state for the
// engine's scheduling; Apply does not depend on it.
type expirySchedule struct {
	first map[uint32]int64
	next  int64 // lower bound over all cards
}

// nextDueTime returns the next expiration or activation time, or 0.
func nextDueTime(l journal.Lots, waiting Pendings) (next int64) {
	if l.Len() > 0 {
		next = l.Until(0)
	}

	if e, _, ok := waiting.first(); ok && (next == 0 || e.From < next) {
		next = e.From
	}

	return next
}

// schedule updates the schedule when a card's nextDueTime changes. The stripe must be held.
func (t *Codes) schedule(card journal.CodePlace, previous, due int64) {
	e := &t.slots[card.Slot].expiries

	switch {
	case due == 0 && previous == 0:
		return
	case due == 0:
		delete(e.first, card.Ordinal)
		t.rowBytes -= expiryEntryBytes

		return
	case previous == 0:
		t.rowBytes += expiryEntryBytes
	}

	if e.first == nil {
		e.first, e.next = map[uint32]int64{}, AlwaysUntil
	}

	e.first[card.Ordinal] = due
	e.next = min(e.next, due)
	t.lowerNextDue(e.next)
}

func (t *Codes) lowerNextDue(due int64) {
	for {
		old := t.nextDue.Load()
		if due >= old || t.nextDue.CompareAndSwap(old, due) {
			return
		}
	}
}

// NextDue returns a lower bound on the time of the next unrecorded expiration or activation of
// points. It is safe for concurrent use.
func (t *Codes) NextDue() int64 { return t.nextDue.Load() }

// ScanDueCards appends cards with points that are due at now, up to the given length, and updates
// NextDue. It takes its own locks.
func (t *Codes) ScanDueCards(dst []journal.CodePlace, now int64, limit int) []journal.CodePlace {
	t.nextDue.Store(AlwaysUntil)

	for slot := range uint16(coupon.Slots) {
		dst = t.appendDueCards(dst, slot, now, limit)
	}

	return dst
}

func (t *Codes) appendDueCards(dst []journal.CodePlace, slot uint16, now int64, limit int) []journal.CodePlace {
	stripe := t.locks.stripe(slot)
	stripe.Lock()
	defer stripe.Unlock()

	e := &t.slots[slot].expiries
	if e.first == nil {
		return dst
	}

	if e.next <= now && len(dst) < limit {
		e.next = AlwaysUntil

		for ordinal, due := range e.first { // order: each gets a command of its own
			e.next = min(e.next, due)

			if due <= now && len(dst) < limit {
				dst = append(dst, journal.CodePlace{Slot: slot, Ordinal: ordinal})
			}
		}
	}

	t.lowerNextDue(e.next)

	return dst
}

// ScanPendingCards lists the cards of a campaign that have pending points, in the order of their
// slots. It opens its own views.
func (t *Codes) ScanPendingCards(campaign uint32) (cards []journal.CodePlace) {
	for slot := range uint16(coupon.Slots) {
		view := t.locks.view(slot)

		for ordinal := range t.slots[slot].expiries.first { // order: sorted below
			if card := t.At(slot, ordinal); card.issue().campaign() == campaign && card.extra().pendings() != nil {
				cards = append(cards, card.place)
			}
		}

		view.Close()
	}

	slices.SortFunc(cards, func(a, b journal.CodePlace) int { return cmp.Compare(journal.Pack(a), journal.Pack(b)) })

	return cards
}
