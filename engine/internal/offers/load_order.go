package offers

import (
	"bytes"
	"cmp"
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// An order's currency comes from the request, else the stored order, else the project. It is fixed
// while the order has active redemptions.

// storedOrderState is the stored state of a request's order.
type storedOrderState struct {
	currency      string
	fixedCurrency coupon.Currency // set if the order has active redemptions
	checked       bool            // the shard must verify that this is current
	cached        bool            // already loaded; reuse it
	order         *ShopOrder      // nil if not stored
	withLines     *wire.Order     // the request's order with stored lines; see withStoredLines
	// sellsCards is set if the stored lines include gift cards.
	sellsCards bool
}

// orderCurrencyCode returns the order's currency, or "" for the project's.
func (in *input) orderCurrencyCode() string {
	return cmp.Or(in.req.Order.Currency, in.priorOrder.currency)
}

// effectiveOrder returns the request's order, completed from stored state.
func (in *input) effectiveOrder() *wire.Order {
	o := cmp.Or(in.paid.intended, in.priorOrder.withLines, in.req.Order)
	if o == nil || o.Currency == in.orderCurrencyCode() {
		return o
	}
	own := *o
	own.Currency = in.orderCurrencyCode()
	return &own
}

// loadStoredOrder loads the stored order with its currency and lines.
func (ld *loader) loadStoredOrder(ctx context.Context) error {
	if ld.priorOrder.cached {
		return nil
	}
	ld.priorOrder = storedOrderState{}
	if ld.req.Order == nil {
		return nil
	}
	name, begun, err := ld.resolveOrderName()
	if len(name) == 0 || err != nil || begun == nil && wire.Unnamed(ld.req.Order.SourceID) {
		return err
	}
	if !ld.readOnly && !ld.quote {
		if ld.priorOrder.checked, err = ld.E.ordersEnabled(ctx); err != nil {
			return WireError(ld.C, err)
		}
	}
	o, err := ld.E.loadOrderByName(ctx, ld.C, ld.project, name, begun)
	if o == nil || err != nil {
		return WireError(ld.C, err)
	}
	if !ld.canSeeOrder(o) {
		return ld.pinHiddenOrderCurrency(o)
	}
	ld.priorOrder.order = o
	if ld.priorOrder.currency, err = o.currency(ld.project.Currency); err != nil {
		return HistoryError(ld.C, err)
	}
	if ld.priorOrder.withLines, err = ld.withStoredLines(o); err != nil {
		return HistoryError(ld.C, err)
	}
	if ld.req.Order.Currency == "" || ld.reconciled() != nil {
		return nil
	}
	redeemed, err := o.isRedeemed()
	if err != nil {
		return HistoryError(ld.C, err)
	}
	if redeemed {
		ld.priorOrder.fixedCurrency, _ = coupon.ParseCurrency(ld.priorOrder.currency) // stored currencies are valid
	}
	return nil
}

// pinHiddenOrderCurrency prevents a caller that cannot see the order from redeeming on it in a second currency.
func (ld *loader) pinHiddenOrderCurrency(o *ShopOrder) error {
	if ld.quote {
		return nil
	}
	currency, err := o.currency(ld.project.Currency)
	if err != nil {
		return HistoryError(ld.C, err)
	}
	ld.priorOrder.fixedCurrency, _ = coupon.ParseCurrency(currency) // none if no record has an amount
	return nil
}

// loadOrderByName returns an order, or nil if it is not stored. That common case is cheap.
func (svc *Offers) loadOrderByName(ctx context.Context, c *core.Call, p *catalog.Project, name []byte, begun *RedeemedOn) (*ShopOrder, error) {
	some, err := svc.Views.HasOrder(p.Ordinal, name)
	for i, g := range svc.core.Shards {
		seq := max(g.State.Written(p.Ordinal, name), g.State.Paid(p.Ordinal, name))
		if known, _ := svc.Views.Watermark(i); known < seq && err == nil {
			if err = svc.awaitPaid(ctx, i, seq); err == nil {
				some, err = svc.Views.HasOrder(p.Ordinal, name)
			}
		}
	}
	if err == nil && !some && begun == nil {
		return nil, nil
	}
	if begun == nil {
		begun = new(RedeemedOn)
	}
	o := &ShopOrder{Name: name}
	if err == nil {
		err = svc.ReadRecords(c, p, o, begun)
	}
	if errors.Is(err, views.ErrNotReady) || errors.Is(err, context.DeadlineExceeded) || core.IsKey(err, wire.KeyUnavailable) {
		return svc.orderFromMemory(p, name, begun)
	}
	return o, err
}

// orderFromMemory is an order as far as the shard indexes it, for the time in which the lists are built. Orders are redeemed on soon
// after they were written down.
func (svc *Offers) orderFromMemory(p *catalog.Project, name []byte, begun *RedeemedOn) (*ShopOrder, error) {
	o := &ShopOrder{Name: name}
	add := func(on RedeemedOn) {
		switch on.Rec.Kind {
		case shard.KindSale:
			o.Sale = &on.Rec
		case shard.KindRedeem, shard.KindOrder:
			o.Redemptions = append(o.Redemptions, on)
		}
	}
	add(*begun)
	for _, g := range svc.core.Shards {
		for _, seq := range [...]uint64{g.State.Written(p.Ordinal, name), g.State.Paid(p.Ordinal, name)} {
			on := RedeemedOn{Group: g}
			found, err := storedRecord(g, seq, &on.Rec)
			if err != nil {
				return nil, err
			}
			if found && on.Rec.Project == p.Ordinal && bytes.Equal(on.Rec.OrderName(), name) {
				add(on)
			}
		}
	}
	return o, o.settleCurrency(p)
}

// currency returns the currency of the order record or its redemptions. Any other currency
// overrides home, which may be just the default.
func (o *ShopOrder) currency(home string) (string, error) {
	currency := ""
	if o.Sale != nil {
		currency = recordCurrency(o.Sale)
	}
	for i := len(o.Redemptions) - 1; i >= 0 && (currency == "" || currency == home); i-- {
		own := recordCurrency(&o.Redemptions[i].Rec)
		if own == "" || own == currency {
			continue
		}
		if currency != "" {
			active, err := (&ShopOrder{Redemptions: o.Redemptions[i : i+1]}).isRedeemed()
			if err != nil {
				return "", err
			}
			if !active {
				continue
			}
		}
		currency = own
	}
	return currency, nil
}

// settleCurrency applies that currency to an order that was stored without one.
func (o *ShopOrder) settleCurrency(p *catalog.Project) error {
	if o.Sale == nil {
		return nil
	}
	currency, err := o.currency(p.Currency)
	if own, ok := coupon.ParseCurrency(currency); ok == nil {
		o.Sale.Currency = own.Numeric()
	}
	return err
}

// isRedeemed reports whether the order has an active redemption.
func (o *ShopOrder) isRedeemed() (is bool, err error) {
	err = o.EachCode(func(_ *shard.Record, _ int64, active bool) error {
		is = is || active
		return nil
	})
	return is, err
}

// recordCurrency returns the currency of rec's order, or "" if it had no amount.
func recordCurrency(rec *shard.Record) string {
	if currency := coupon.Currency(rec.Currency).String(); currency != "" {
		return currency
	}
	return string(shard.DetailOf(rec.Details, shard.TagOrderCurrency)) // differs from the card's
}

// checkCurrencyChange rejects changing the currency of an order with active redemptions.
func (o *ShopOrder) checkCurrencyChange(c *core.Call, was, now string) error {
	if was == "" || was == now {
		return nil
	}
	redeemed, err := o.isRedeemed()
	if err != nil {
		return HistoryError(c, err)
	}
	if redeemed {
		return core.Declined(c, coupon.CurrencyMismatch, currencyFixedMessage(was))
	}
	return nil
}

func currencyFixedMessage(currency string) string {
	return "The order is in " + currency + ", and its currency cannot change while it has redemptions"
}
