package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// ChangePending adds pending points to the card at (Header.Slot, Ordinal), or adjusts or activates
// an existing entry. An entry adjusted to zero is removed.
//
// With TagShared in Details, which needs format 8, the entry no longer belongs to one order. Points
// that are added to it extend its expiration to Until, so that none expire early.
type ChangePending struct {
	Ordinal, Project uint32
	ID               coupon.ID // zero for a new entry
	Amount           int64
	From, Until      int64 // new entries, and Until with TagShared; see Pending
	Now              bool
	Details          []byte // for this record and the activation record
}

func (r *ChangePending) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	c.ID(&r.ID)
	c.Varint(&r.Amount, &r.From, &r.Until)
	c.Bool(&r.Now)
	c.Bytes(&r.Details, tables.PendingDetailsMax)
	c.Check(r.isValid(), "pending points")

	return c
}

func (r *ChangePending) isNew() bool { return r.ID == coupon.ID{} }

func (r *ChangePending) isValid() bool {
	hasValidAmount := r.Amount >= -money.AmountMax && r.Amount <= money.AmountMax
	hasValidDates := min(r.From, r.Until) >= 0 && max(r.From, r.Until) <= tables.StampMax
	hasOneEffect := r.Now != (r.Amount != 0)

	switch {
	case !hasValidAmount, !hasValidDates, !hasOneEffect:
		return false
	case r.isNew():
		return r.Amount > 0 && r.From != 0
	}

	return r.From == 0 && (r.Until == 0 || journal.HasField(r.Details, journal.TagShared))
}

// AppendChangePending appends the body to dst.
func AppendChangePending(dst []byte, r *ChangePending) []byte {
	return r.fields(codec.NewEncoder(dst)).Out
}

func (c *cardRules) applyPending(h *Header, body []byte, r *Reply) error {
	var q ChangePending
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	v := &c.view

	card, err := c.editor.beginChange(h, q.Project, q.Ordinal, v, r)
	if !card.Exists() {
		return err
	}

	// The entries are copied, because the card's block may be reallocated.
	pending := slices.Clone(tables.CardPendings(v))
	entries := pending.List()
	at := slices.IndexFunc(entries, func(e tables.Pending) bool { return e.ID == q.ID })

	switch {
	case !c.guards.earningsUnchanged(h, card.Place(), q.Details):
		r.Outcome = coupon.LookAgain
	case !v.InPoints(), q.isNew() && len(entries) == tables.PendingMax, at >= 0 && entries[at].Amount+q.Amount < 0:
		r.Outcome, r.Balance = coupon.InvalidAmount, v.Balance
	case !q.isNew() && at < 0: // already activated or removed
		r.Outcome = coupon.LookAgain
	case c.budget.Full(len(body) + len(pending) + tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
	default:
		c.changePending(h, &q, card, entries, at, r)
	}

	return nil
}

// changePending changes entries[at], or adds an entry if at is negative.
func (c *cardRules) changePending(h *Header, q *ChangePending, card tables.Code, entries []tables.Pending, at int, r *Reply) {
	v, now := &c.view, c.clock.Now()

	var previous tables.Pending
	if at >= 0 {
		previous = entries[at]
		entries = slices.Delete(entries, at, at+1)
	}

	// A manual change may have read the entry before it was shared.
	if journal.HasField(previous.Details, journal.TagShared) && !journal.HasField(q.Details, journal.TagShared) {
		q.Details, q.Until = previous.Details, previous.Until
	}

	c.ledger.recordDuePoints(h, card, v)
	card.SetUpdated(now)

	rec := c.recorder.begin(h)
	rec.Ref, rec.Applied, rec.Order, rec.Details = q.ID, q.Amount, previous.Amount+q.Amount, q.Details

	if q.Now {
		rec.Flags |= journal.RecordEnd
		rec.Applied = -previous.Amount
	}

	c.editor.finishChange(card, v, rec, r)

	entry := tables.Pending{ID: rec.ID, From: q.From, Until: q.Until, Amount: q.Amount, Details: q.Details}
	if at >= 0 {
		entry = q.appliedTo(previous, now)
	}

	if entry.Amount != 0 {
		entries = append(entries, entry)
	}

	card.SetPoints(tables.CardLots(v), tables.PendingsOf(entries))

	if q.Now {
		card.Read(v)
		c.ledger.recordDuePoints(h, card, v)
	}
}

// appliedTo returns an existing entry after the change.
func (r *ChangePending) appliedTo(e tables.Pending, now int64) tables.Pending {
	e.Amount += r.Amount

	if r.Now {
		e.From = now
	}

	if len(r.Details) > 0 {
		e.Details = r.Details
	}

	if !journal.HasField(r.Details, journal.TagShared) {
		return e
	}

	// A shared entry loses its reference to an order.
	e.Details = journal.AppendDetail(nil, journal.TagEarned, journal.DetailOf(r.Details, journal.TagEarned))
	e.Details = journal.AppendDetail(e.Details, journal.TagShared, journal.DetailOf(r.Details, journal.TagShared))

	expiresLater := e.Until != 0 && (r.Until == 0 || r.Until > e.Until)
	if r.Amount > 0 && expiresLater {
		e.Until = r.Until
	}

	return e
}
