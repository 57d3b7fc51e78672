package orderstate

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// This file computes the amounts due for a change and links old redemption IDs to new ones. Shops
// store the old IDs, so rollbacks and returns follow these links.

// AmountsDue are the amounts that the customer and their gift cards owe after a change. Negative values
// are refunds.
type AmountsDue struct {
	Difference, Credits int64
	Back                int64 // the part caused by earlier rollbacks
	Spent               int64 // the part of Difference spent from removed gift cards; stored as journal.TagSpent
	Unsettled           int64 // Spent of a change before format 9, whose Difference lacks it
	Uncaptured          int64 // left to later captures; not part of TagDue

	Refund wire.Opt[int64] // of a paid order; stored as journal.TagRefund
}

func (d AmountsDue) Fill(out *wire.RedeemResponse) {
	out.DifferenceDue, out.CreditsDue = wire.Some(d.Difference), wire.Some(d.Credits)
	out.RefundAmount = d.Refund
	if d.Back > 0 {
		out.RolledBackDue = wire.Some(d.Back)
	}
	out.SpentCardAmount = SpentAmount(d.Spent)
	if d.Spent+d.Unsettled > 0 {
		out.SpentOfCards = wire.Some(d.Unsettled)
	}
}

// Including returns the amounts due for removed gift cards from which a total amount has been spent.
func (d AmountsDue) Including(spent int64) AmountsDue {
	if more := spent - d.Spent - d.Unsettled; more > 0 {
		d.Difference, d.Spent = d.Difference+more, d.Spent+more
		d.Refund.Value = max(d.Refund.Value-more, 0)
	}

	return d
}

func (d AmountsDue) Append(details []byte) []byte {
	b := binary.AppendVarint(binary.AppendVarint(nil, d.Difference), d.Credits)
	details = journal.AppendDetail(details, journal.TagDue, binary.AppendVarint(binary.AppendVarint(b, d.Back), d.Unsettled))

	return journal.AppendSpent(details, d.Spent)
}

func DuesOf(rec *journal.Record) (d AmountsDue, ok bool) {
	b := journal.DetailOf(rec.Details, journal.TagDue)
	difference, n := binary.Varint(b)
	if n <= 0 {
		return d, false
	}
	credits, m := binary.Varint(b[n:])
	if m <= 0 {
		return d, false
	}
	back, k := binary.Varint(b[n+m:])
	unsettled, _ := binary.Varint(b[n+m+max(k, 0):])
	return AmountsDue{Difference: difference, Credits: credits, Back: back, Spent: rec.Spent(), Unsettled: unsettled, Refund: RefundOf(rec)}, true
}

// IsChange reports whether rec was written by an order change.
func IsChange(rec *journal.Record) bool {
	_, due := DuesOf(rec)
	return due || rec.IsChanged()
}

func NextReplacement(g *core.ShardGroup, id coupon.ID, followOrder bool) (next coupon.ID, err error) {
	var red, back journal.Record
	if ok, err := domain.Event(g, id, &red); !ok {
		return next, err
	}
	whole := red.Kind == journal.KindOrder
	if whole {
		codes := red.Members()
		if len(codes) == 0 {
			return next, nil
		}
		for _, code := range codes { // all active children were replaced together
			if ok, err := domain.Event(g, code, &red); !ok {
				return next, errors.Join(node.ErrHistory, err)
			}
			if by, err := replacedBy(g, &red, &back); err != nil || by.By != (coupon.ID{}) {
				return by.By, err
			}
		}
		return next, nil
	}
	if red.Kind != journal.KindRedeem {
		return next, nil
	}
	by, err := replacedBy(g, &red, &back)
	switch {
	case !followOrder || by.Next != (coupon.ID{}) || err != nil:
		return by.Next, err
	case by.By == (coupon.ID{}) && back.Flags&journal.RecordEnd != 0 && red.Flags&journal.RecordChild != 0:
		return NextReplacement(g, red.Ref, true) // rolled back alone; follow its siblings
	}
	return by.By, nil
}

func replacedBy(g *core.ShardGroup, red, back *journal.Record) (by journal.Replaced, err error) {
	if found, err := domain.NewestRollback(g, red, back); !found {
		return by, err
	}
	by, _ = back.Replaced()
	return by, nil
}

// ParentID returns the ID of red's parent, or its own if it has none.
func ParentID(red *journal.Record) coupon.ID {
	if red.Flags&journal.RecordChild != 0 {
		return red.Ref
	}
	return red.ID
}

// WasChanged reports whether an order change replaced the order's redemptions.
func (o *ShopOrder) WasChanged() bool {
	isChange := func(on RedeemedOn) bool { return IsChange(&on.Rec) }

	return o.Sale != nil && o.Sale.IsChanged() || slices.ContainsFunc(o.Redemptions, isChange)
}

// ReplacementsMax bounds the chain of changes that is followed.
const ReplacementsMax = 1 << 12

// CurrentRedemption returns the redemption that currently replaces id. The chain ends where its code left the
// order.
func CurrentRedemption(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	return followReplacements(g, id, false)
}

// CurrentRequest is CurrentRedemption for a whole request. A change gives a parent to a redemption that had none,
// and the result is then that parent.
func CurrentRequest(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	var red, back journal.Record
	if found, err := domain.Event(g, id, &red); !found {
		return id, err
	}

	if red.Kind != journal.KindRedeem || ParentID(&red) != id {
		return CurrentRedemption(g, id)
	}

	replaced, err := replacedBy(g, &red, &back)
	if err != nil || replaced.By == (coupon.ID{}) {
		return id, err
	}

	return CurrentRedemption(g, replaced.By)
}

// CurrentSale is like CurrentRedemption, but follows the order even after the code left it.
func CurrentSale(g *core.ShardGroup, id coupon.ID) (coupon.ID, error) {
	return followReplacements(g, id, true)
}

func followReplacements(g *core.ShardGroup, id coupon.ID, followOrder bool) (coupon.ID, error) {
	for range ReplacementsMax {
		next, err := NextReplacement(g, id, followOrder)
		if err != nil || next == (coupon.ID{}) {
			return id, err
		}
		id = next
	}
	return id, nil
}

// OriginalRedemption returns the original redemption that red descends from, and its time.
func OriginalRedemption(g *core.ShardGroup, red *journal.Record) (id coupon.ID, since int64, err error) {
	id, since = red.ID, red.Stamp
	for from := red.GoesOnFrom(); from != (coupon.ID{}); {
		var rec journal.Record
		if ok, err := domain.Event(g, from, &rec); !ok {
			return id, since, errors.Join(node.ErrHistory, err)
		}
		id, since, from = rec.ID, rec.Stamp, rec.GoesOnFrom()
	}
	return id, since, nil
}

// BeforeChange returns an order whose ledger is the one that a change found. l is the present ledger.
func (svc *Service) BeforeChange(c *core.Call, p *catalog.Project, o *ShopOrder, l *ledger.Ledger, change *journal.Record) (*ShopOrder, error) {
	start := ledger.MomentOf(change)

	for i := range l.Requests { // the change's rollbacks precede its own record
		for _, redemption := range l.Requests[i].Redemptions {
			if redemption.ReplacedBy == change.ID && redemption.EndedAt.Compare(start) < 0 {
				start = redemption.EndedAt
			}
		}
	}

	write, err := svc.WriteAsOf(c, o, start.Previous())
	if err != nil {
		return nil, err
	}

	before := svc.OrderAsOf(o, write, start.Previous())

	return before, domain.WireError(c, svc.markDraft(p, before))
}

// CheckRevision rejects a request that names an order's version, unless that is still current.
func (o *ShopOrder) CheckRevision(c *core.Call, named string) error {
	if named == "" {
		return nil
	}

	l, err := o.Ledger()
	if err != nil {
		return domain.HistoryError(c, err)
	}

	if named != l.Revision() {
		return core.Field(c, wire.KeyOutdatedCopy, "order_version", "is outdated, so nothing was changed. Read the order again")
	}

	return nil
}
