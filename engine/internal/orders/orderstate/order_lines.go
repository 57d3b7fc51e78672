package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// When a stored order and a redemption disagree on its lines:
//
//   - Until payment the newer cart wins, since the customer may change it at checkout. A public
//     key's does not. An order that is reopened or undone awaits its payment again.
//   - A request without lines uses the stored ones if it has no amount either, or if gift cards
//     would otherwise be discounted.
//   - Sold items keep their price (AtPricesOf).

// StoredLines returns the lines and amount of an order written by the shop.
func (o *ShopOrder) StoredLines() (lines []wire.OrderItem, amount int64, err error) {
	lines, amount, err = o.sharedLines()

	return slices.Clone(lines), amount, err
}

// sharedLines is StoredLines for callers that do not modify the lines.
func (o *ShopOrder) sharedLines() (lines []wire.OrderItem, amount int64, err error) {
	if o.Sale != o.draft {
		lines, err = o.linesOfSale()
		return lines, o.Sale.Order, err
	}

	l, err := o.Ledger()
	if err != nil {
		return nil, 0, err
	}

	return l.Items, l.Amount, nil
}

// markDraft lets a later redemption replace the lines of an unpaid write. Orders that sell gift cards
// are exempt, because a shop may omit those when it redeems.
func (svc *Service) markDraft(p *catalog.Project, o *ShopOrder) error {
	if o.Sale == nil || !svc.mayReplaceLines(o) {
		return nil
	}

	if isUnpaid, err := svc.isWriteUnpaid(o); !isUnpaid || err != nil {
		return err
	}

	lines, err := o.linesOfSale()
	if err == nil && svc.CostOfCards(p, lines) == 0 {
		o.draft = o.Sale
	}

	return err
}

// isWriteUnpaid reports whether no payment binds the lines of the order's write: it was never settled, or it was
// reopened, or a rollback has refunded it. A guest's order is never settled, even if it is paid.
func (svc *Service) isWriteUnpaid(o *ShopOrder) (bool, error) {
	switch {
	case !o.Sale.Counted().Settled:
		return true, nil
	case !o.IsPaid():
		return !o.Sale.IsCancelled(), nil
	case len(o.Redemptions) < 2: // one to undo, and one to place the order again
		return false, nil
	}

	return svc.isUndoneSinceWrite(o)
}

// HasWrittenLines reports whether the lines of the order's ledger are those of the shop's write.
func (o *ShopOrder) HasWrittenLines(l *ledger.Ledger) bool {
	return l.Write != nil && len(l.Items) > 0 && len(l.Write.Items) > 0 && &l.Items[0] == &l.Write.Items[0]
}

func (o *ShopOrder) isRedeemedSinceWrite() bool {
	return len(o.Redemptions) > 0 && ledger.MomentOf(o.Sale).IsBefore(&o.Redemptions[len(o.Redemptions)-1].Rec)
}

func (svc *Service) CostOfCards(p *catalog.Project, lines []wire.OrderItem) (cost int64) {
	for i := range lines {
		if g := svc.domain.LineProduct(svc.core.Catalog.View(), p.Ordinal, &lines[i]); g.IsCard() {
			cost += ledger.OrderAmount(&wire.Order{Items: lines[i : i+1]})
		}
	}
	return cost
}

// WarnIgnoredRedeemables warns that an order write ignores redeemables. out may be nil.
func (svc *Service) WarnIgnoredRedeemables(req *wire.OrderPut, out *wire.OrderCalculated) *wire.OrderCalculated {
	if out != nil && req.HasRedeemables() {
		out.Notice = domain.JoinSentences(out.Notice, "The field redeemables is ignored here. POST /v1/redemptions redeems codes, and POST /v1/orders/{id}/changes changes those of an order.")
	}
	return out
}

// SlotOfKey returns the slot for a new unnamed object, where a retry finds its receipt.
func SlotOfKey(id core.Identity) uint16 { return uint16(id.Key.Hi % coupon.Slots) }
