package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A gift card pays at most the balance that earlier requests left on the order. A shop that redeems
// the card again under a new key, after a failed payment and without a rollback, gets the first
// response. The card pays again only while its total fits the discounted order, as with
// installments.
//
// Earlier redemptions are read from the views, which include archived records. The command carries
// the journal position of that read, for the shard to verify.

// priorPayments holds the active redemptions of earlier requests on the order.
type priorPayments struct {
	pricing.Earlier

	checked      bool // the shard must verify that the amounts are current
	stackChecked bool // likewise, for the codes
	repeated     bool // the receipt is an earlier payment under another key

	intended *wire.Order // overrides the request's order unless nil

	orderRead bool
	order     *orderstate.ShopOrder // nil if it has no redemptions
}

// loadPriorPayments loads the order's earlier redemptions if they can affect the request.
func (ld *loader) loadPriorPayments(ctx context.Context) error {
	ld.paid = priorPayments{}
	if ld.req.Order == nil || wire.Unnamed(ld.req.Order.SourceID) {
		return nil
	}
	follows := ld.dependsOnPriorSteps()
	if !follows && (ld.quote || !ld.hasGiftCard()) {
		return nil
	}
	ld.paid.checked = !ld.quote
	o, err := ld.loadOrderRedemptions(ctx)
	ld.paid.order, ld.paid.orderRead = o, true
	if o == nil || err != nil {
		return err
	}
	ld.endSpeculation()

	return domain.WireError(ld.Call, ld.addPriorRequests(o, follows))
}

// addPriorRequests summarizes the order's requests and, if withSteps is set, loads their steps.
func (ld *loader) addPriorRequests(o *orderstate.ShopOrder, withSteps bool) error {
	bought, err := o.Purchase()
	if err != nil {
		return err
	}

	isVisible := ld.canSeeOrder(o)
	if isVisible && bought.IsFromRolledBack() {
		ld.paid.Amount, ld.paid.Initial = bought.GrossAmount, bought.GrossAmount
	}

	err = o.EachCode(func(red *journal.Record, back int64, active bool) error {
		if active && (isVisible || ld.codeFor(red) != nil) { // a card pays a hidden order only once, too
			ld.addPriorRedemption(bought.Ledger, red, back)
		}
		return nil
	})
	if err != nil || !isVisible {
		return err
	}

	if withSteps {
		ld.loadPriorSteps(o, bought.Ledger)
	}

	ld.paid.subtractReturned(bought.Ledger)
	ld.resolveIntendedOrder(o, &bought)

	return nil
}

func (p *priorPayments) subtractReturned(l *ledger.Ledger) {
	cost := l.ReturnedCost()
	p.Amount, p.Initial = max(p.Amount-l.ReturnedOfActive(), 0), max(p.Initial-cost, 0)
	if cost > 0 {
		p.FreeItems = nil
	}
}

func (in *requestState) hasGiftCard() bool {
	for i := range in.Codes {
		if in.Codes[i].IsGiftCard() {
			return true
		}
	}
	return false
}

// orderSourceID returns the source ID in a reused buffer.
func (ld *loader) orderSourceID() []byte {
	ld.buf.sourceID = append(ld.buf.sourceID[:0], ld.req.Order.SourceID...)
	return ld.buf.sourceID
}

// addPriorRedemption adds an active redemption, of which back was rolled back.
func (ld *loader) addPriorRedemption(l *ledger.Ledger, red *journal.Record, back int64) {
	own := ld.codeFor(red)
	if ld.quote && own != nil { // a quote prices its own codes again
		return
	}
	ld.addPriorAmount(l, red)
	if ld.isInOrderCurrency(red) {
		ld.paid.Taken += max(red.Applied+red.Money()-back, 0)
	}
	switch {
	case red.IsDiscount():
		if own == nil && ld.isInOrderCurrency(red) {
			ld.paid.Discount += max(red.Applied-back, 0)
		}
	case own == nil && red.Currency == ld.orderCurrency():
		ld.paid.OtherCards += max(red.Money()-back, 0)
	case own != nil && red.Money() > back:
		for i := range ld.paid.Cards {
			if c := &ld.paid.Cards[i]; c.Index == own.Index {
				c.Sum += red.Money() - back
				return
			}
		}
		ld.paid.Cards = append(ld.paid.Cards, pricing.PaidByCard{Index: own.Index, Sum: red.Money() - back, First: *red})
	}
}

// addPriorAmount adds red's order amount, and the free items that its code added.
func (ld *loader) addPriorAmount(l *ledger.Ledger, red *journal.Record) {
	if discountsItems := red.Applied > red.Discount; !discountsItems {
		ld.paid.Amount = max(ld.paid.Amount, red.Order)
		return
	}

	request, step := l.RequestOf(red.ID)
	ld.paid.Amount = max(ld.paid.Amount, request.Amount())

	for _, gift := range request.GiftsOf(step, red.ID) {
		ld.paid.Amount += gift.Cost
		ld.paid.FreeItems = append(ld.paid.FreeItems, gift)

		if ld.codeFor(red) != nil {
			ld.paid.Repriced += gift.Cost
		}
	}
}

// codeFor returns the request's code that red redeemed, or nil.
func (in *requestState) codeFor(red *journal.Record) *loadedCode {
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.Found && v.Slot == red.ID.Slot && v.Ordinal == red.Ordinal {
			return &in.Codes[i]
		}
	}
	return nil
}

// orderCurrency returns the order's currency. If it names none, that is the first gift card's or else
// the project's.
func (in *requestState) orderCurrency() uint16 {
	if own, err := money.ParseCurrency(in.orderCurrencyCode()); err == nil {
		return own.Numeric()
	}
	for i := range in.Codes {
		if v := &in.Codes[i].Look.View; v.IsGift && !v.InPoints() {
			return v.Currency
		}
	}
	return orderlines.HomeCurrency(in.Project).Numeric()
}

// isInOrderCurrency reports whether red's amounts are in the request's currency. Points pay in the
// project's.
func (in *requestState) isInOrderCurrency(red *journal.Record) bool {
	if red.PaysWithPoints() {
		return orderlines.HomeCurrency(in.Project).Numeric() == in.orderCurrency()
	}
	return red.Currency == in.orderCurrency()
}
