package tables

import (
	"sync"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// View keeps the writer from changing part of the tables. A goroutine may have one View open at a
// time, and must not wait for the writer within it. The writer must not open any.
type View struct{ stripe, shared *sync.RWMutex }

// View opens a view of one slot and of the shared state.
func (s *Set) View(slot uint16) View { return s.locks.view(slot) }

// ViewSlot opens a view of one slot.
func (s *Set) ViewSlot(slot uint16) View { return s.locks.viewSlot(slot) }

// ViewShared opens a view of the shared state.
func (s *Set) ViewShared() View { return s.locks.viewShared() }

// ViewCustomer opens a view of the slot of a customer's canonical ID. A merge writes to that slot, so
// the ID remains canonical until the view is closed.
func (s *Set) ViewCustomer(id coupon.ID) (canonical coupon.ID, view View) {
	for {
		id = s.Customers.Canonical(id)
		view = s.ViewSlot(id.Slot)

		if s.Customers.Canonical(id) == id {
			return id, view
		}

		view.Close()
	}
}

// Close ends the view.
func (v View) Close() {
	if v.shared != nil {
		v.shared.RUnlock()
	}

	if v.stripe != nil {
		v.stripe.RUnlock()
	}
}

func (l *locks) view(slot uint16) View {
	view := View{stripe: l.stripe(slot), shared: &l.shared}
	view.stripe.RLock()
	view.shared.RLock()

	return view
}

func (l *locks) viewSlot(slot uint16) View {
	stripe := l.stripe(slot)
	stripe.RLock()

	return View{stripe: stripe}
}

func (l *locks) viewShared() View {
	l.shared.RLock()
	return View{shared: &l.shared}
}

// OneState runs read and reports whether no entry was applied meanwhile.
func (s *Set) OneState(read func()) bool {
	before := s.locks.entries.Load()
	read()

	return before%2 == 0 && s.locks.entries.Load() == before
}

// BetweenEntries runs read while no entry is applied. It must not block.
func (s *Set) BetweenEntries(read func()) { s.locks.betweenEntries(read) }

func (l *locks) betweenEntries(read func()) {
	l.entry.RLock()
	defer l.entry.RUnlock()

	read()
}

// awaitEntry waits for the end of the current entry, if there is one.
func (l *locks) awaitEntry() { l.betweenEntries(func() {}) }
