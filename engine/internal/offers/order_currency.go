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

// knownOrder is the stored state of a request's order.
type knownOrder struct {
	currency string
	kept     coupon.Currency // set if the order has active redemptions
	asked    bool            // the shard must verify that this is current
	held     bool            // already loaded; reuse it
	order    *ShopOrder      // nil if not stored
	lined    *wire.Order     // the request's order with stored lines; see withLinesOf
	// sellsCards is set if the stored lines include gift cards.
	sellsCards bool
}

// orderCurrencyNamed returns the order's currency, or "" for the project's.
func (in *input) orderCurrencyNamed() string {
	return cmp.Or(in.req.Order.Currency, in.known.currency)
}

// orderSaid returns the request's order, completed from stored state.
func (in *input) orderSaid() *wire.Order {
	o := cmp.Or(in.paid.meant, in.known.lined, in.req.Order)
	if o == nil || o.Currency == in.orderCurrencyNamed() {
		return o
	}
	own := *o
	own.Currency = in.orderCurrencyNamed()
	return &own
}

// readKnownCurrency loads the stored order with its currency and lines.
func (ld *loader) readKnownCurrency(ctx context.Context) error {
	if ld.known.held {
		return nil
	}
	ld.known = knownOrder{}
	if ld.req.Order == nil {
		return nil
	}
	name, begun, err := ld.orderNamed()
	if len(name) == 0 || err != nil || begun == nil && wire.Unnamed(ld.req.Order.SourceID) {
		return err
	}
	if !ld.readOnly && !ld.quote {
		if ld.known.asked, err = ld.E.sparesOrders(ctx); err != nil {
			return OrNil(ld.C, err)
		}
	}
	o, err := ld.E.orderWritten(ctx, ld.C, ld.project, name, begun)
	if o == nil || err != nil {
		return OrNil(ld.C, err)
	}
	if !ld.sees(o) {
		return ld.keepUnseen(o)
	}
	ld.known.order = o
	if ld.known.currency, err = o.currency(ld.project.Currency); err != nil {
		return HistoryError(ld.C, err)
	}
	if ld.known.lined, err = ld.withLinesOf(o); err != nil {
		return HistoryError(ld.C, err)
	}
	if ld.req.Order.Currency == "" || ld.listed() != nil {
		return nil
	}
	kept, err := o.isRedeemed()
	if err != nil {
		return HistoryError(ld.C, err)
	}
	if kept {
		ld.known.kept, _ = coupon.ParseCurrency(ld.known.currency) // stored currencies are valid
	}
	return nil
}

// keepUnseen prevents a caller that cannot see the order from redeeming on it in a second currency.
func (ld *loader) keepUnseen(o *ShopOrder) error {
	if ld.quote {
		return nil
	}
	currency, err := o.currency(ld.project.Currency)
	if err != nil {
		return HistoryError(ld.C, err)
	}
	ld.known.kept, _ = coupon.ParseCurrency(currency) // none if no record has an amount
	return nil
}

// orderWritten returns an order, or nil if it is not stored. That common case is cheap.
func (e *Offers) orderWritten(ctx context.Context, c *core.Call, p *catalog.Project, name []byte, begun *RedeemedOn) (*ShopOrder, error) {
	some, err := e.Views.HasOrder(p.Ordinal, name)
	for i, g := range e.core.Shards {
		seq := max(g.State.Written(p.Ordinal, name), g.State.Paid(p.Ordinal, name))
		if known, _ := e.Views.Watermark(i); known < seq && err == nil {
			if err = e.awaitPaid(ctx, i, seq); err == nil {
				some, err = e.Views.HasOrder(p.Ordinal, name)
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
		err = e.ReadRecords(c, p, o, begun)
	}
	if errors.Is(err, views.ErrNotReady) || errors.Is(err, context.DeadlineExceeded) || core.IsKey(err, wire.KeyUnavailable) {
		return e.orderOfLate(p, name, begun)
	}
	return o, err
}

// orderOfLate is an order as far as the shard indexes it, for the time in which the lists are built. Orders are redeemed on soon
// after they were written down.
func (e *Offers) orderOfLate(p *catalog.Project, name []byte, begun *RedeemedOn) (*ShopOrder, error) {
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
	for _, g := range e.core.Shards {
		for _, seq := range [...]uint64{g.State.Written(p.Ordinal, name), g.State.Paid(p.Ordinal, name)} {
			on := RedeemedOn{G: g}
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
	said := ""
	if o.Sale != nil {
		said = currencyShown(o.Sale)
	}
	for i := len(o.Redemptions) - 1; i >= 0 && (said == "" || said == home); i-- {
		own := currencyShown(&o.Redemptions[i].Rec)
		if own == "" || own == said {
			continue
		}
		if said != "" {
			stands, err := (&ShopOrder{Redemptions: o.Redemptions[i : i+1]}).isRedeemed()
			if err != nil {
				return "", err
			}
			if !stands {
				continue
			}
		}
		said = own
	}
	return said, nil
}

// settleCurrency applies that currency to an order that was stored without one.
func (o *ShopOrder) settleCurrency(p *catalog.Project) error {
	if o.Sale == nil {
		return nil
	}
	said, err := o.currency(p.Currency)
	if own, ok := coupon.ParseCurrency(said); ok == nil {
		o.Sale.Currency = own.Numeric()
	}
	return err
}

// isRedeemed reports whether the order has an active redemption.
func (o *ShopOrder) isRedeemed() (is bool, err error) {
	err = o.EachCode(func(_ *shard.Record, _ int64, stands bool) error {
		is = is || stands
		return nil
	})
	return is, err
}

// currencyShown returns the currency of rec's order, or "" if it had no amount.
func currencyShown(rec *shard.Record) string {
	if currency := coupon.Currency(rec.Currency).String(); currency != "" {
		return currency
	}
	return string(shard.DetailOf(rec.Details, shard.TagOrderCurrency)) // differs from the card's
}

// keepsCurrency rejects changing the currency of an order with active redemptions.
func (o *ShopOrder) keepsCurrency(c *core.Call, was, now string) error {
	if was == "" || was == now {
		return nil
	}
	redeemed, err := o.isRedeemed()
	if err != nil {
		return HistoryError(c, err)
	}
	if redeemed {
		return core.Refused(c, coupon.CurrencyMismatch, keepsCurrency(was))
	}
	return nil
}

func keepsCurrency(currency string) string {
	return "The order is in " + currency + ", and its currency cannot change while it has redemptions"
}
