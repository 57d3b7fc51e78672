package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Readers run concurrently with Apply and never see a partial command, since one view covers all
// state of a code. The engine ensures freshness with a read index (P1).

// Query selects a code by text, or by slot and ordinal if ByPlace is set.
type Query struct {
	Project uint32
	Rules   coupon.CodeRules
	Hash    coupon.Hash // of Folded
	Folded  []byte

	ByPlace bool
	Slot    uint16
	Ordinal uint32

	// Customer selects the per-customer counts; zero for none.
	Customer coupon.ID
	// Guests are counted as Customer, because a merge is pending or would follow a redemption.
	Guests []coupon.ID
	// Session is the reservation to exclude; zero for none.
	Session coupon.Hash
	// Kind and Key select the receipt of an earlier command on the code.
	Kind journal.Kind
	Key  coupon.Hash
	// Order, if set, selects the active redemption for this order source ID when Key has no
	// receipt.
	Order []byte
	// Codes skips the Order lookup for cards.
	Codes bool
	// Past makes Order also match rolled-back historical redemptions.
	Past bool
	// Clock excludes points expired at this time, even if replicated time lags.
	Clock int64
	// Resident skips the retired codes. Set it for a text that is never retired, so that the read cannot fail.
	Resident bool
}

func (q *Query) text() tables.Text {
	return tables.Text{Project: q.Project, Rules: q.Rules, Hash: q.Hash, Folded: q.Folded}
}

// Look is a consistent view of a code and receipt. It owns its memory and can be reused without
// allocating.
type Look struct {
	View    tables.CodeView
	Now     int64 // replicated time of that state
	Receipt journal.Record
	// HasReceipt reports whether Receipt is valid.
	HasReceipt bool
	// Err is the result of the last Shard.Look or Shard.IsTextFree. If it is set, the code may exist
	// although View.Found is false.
	Err error

	buf     []byte
	scratch []byte
	record  []byte
}

// Look is Lookup with the error in l.Err. That is nil for a code that cannot be retired, such as a
// loyalty card.
func (s *Shard) Look(q *Query, l *Look) { l.Err = s.Lookup(q, l) }

// Lookup fills l. A code that does not exist leaves View.Found false. An error wraps ErrUndecided.
func (s *Shard) Lookup(q *Query, l *Look) error {
	l.View, l.HasReceipt = tables.CodeView{}, false
	if q.slot() >= coupon.Slots {
		return nil
	}

	return s.withCode(q, &l.scratch, func(code tables.Code) { s.read(q, code, l) })
}

func (s *Shard) read(q *Query, code tables.Code, l *Look) {
	t := s.tables

	l.Now = t.Clock.Now()
	l.View.Fence = t.Campaigns.ProjectFence(q.Project)

	if !code.Exists() {
		return
	}

	if !q.Key.IsZero() {
		t.Receipts.PrefetchKey(code.Place(), q.Key)
		t.Receipts.PrefetchOrder(code.Place(), q.Order)
	}

	v := &l.View
	code.Read(v)
	v.Code = code.Text()

	if tables.HasTimedPoints(v) && q.Clock > l.Now {
		tables.AdvanceToClock(v, q.Clock)
	}

	s.usage.addCustomerUses(v, q.Customer)

	var guests []coupon.ID
	if len(q.Guests) > 0 {
		guests = s.Apart(q.Customer, q.Guests)
		s.usage.addGuestUses(v, q.Customer, guests)
	}

	if code.Stored() != nil {
		s.usage.addRetiredUses(v, code, append(guests, q.Customer))
	}

	if t.Reservations.Len() > 0 {
		s.usage.addReserved(v, q.Customer, t.Reservations.Get(q.Session))
	}

	l.buf = tables.Detach(v, l.buf)
	l.readReceipt(&t.Receipts, q, code)
}

func (l *Look) readReceipt(receipts *tables.Receipts, q *Query, code tables.Code) {
	var f journal.Encoded
	if q.Kind == journal.KindCreate {
		f = receipts.OfCreation(l.Now, code, q.Key)
	} else {
		f = receipts.OfCode(l.Now, code, q.Kind, q.Key)
	}

	if f == nil && q.Kind == journal.KindCreate && !q.ByPlace {
		text := q.text()
		f = receipts.OfText(l.Now, &text, q.Key, &l.scratch)
	}

	isSkippedCard := q.Codes && l.View.IsGift
	if f == nil && !isSkippedCard {
		f = receipts.OfOrder(code, q.Order, q.Past)
	}

	if f != nil {
		l.record = append(l.record[:0], f...)
		l.HasReceipt = journal.DecodeRecord(l.record, &l.Receipt) == nil
	}
}

// IsTextFree reports whether q's text is available for a new code. It sets l.Err, and uses the rest of
// l as scratch space.
func (s *Shard) IsTextFree(q *Query, l *Look) (isFree bool) {
	byText := Query{Project: q.Project, Rules: q.Rules, Hash: q.Hash, Folded: q.Folded}

	l.Err = s.withCode(&byText, &l.scratch, func(old tables.Code) {
		isFree = newReuseRules(s.tables).checkText(old, true, &l.View) == coupon.OK
	})

	return isFree
}
