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

// An order is in the currency that the request says, else in the one that is known of it, else in the project's. As long as
// something is redeemed on it, it keeps that.

// knownOrder is what a redemption knows of the currency of its order.
type knownOrder struct {
	currency string
	kept     coupon.Currency // as currency, where something is redeemed in it
	asked    bool            // the redemption rests on it
	held     bool            // it was read for all offers that are tried
	order    *ShopOrder      // nil where nothing is known of it
	lined    *wire.Order     // that of the request with the lines that the shop has written down: see withLinesOf
	// sellsCards: those lines have gift cards.
	sellsCards bool
}

// orderCurrencyNamed is the currency of the order of the request; "" for the project's.
func (r *Redemption) orderCurrencyNamed() string {
	return cmp.Or(r.req.Order.Currency, r.known.currency)
}

// orderSaid is the order that the request means, with its currency.
func (r *Redemption) orderSaid() *wire.Order {
	o := cmp.Or(r.paid.meant, r.known.lined, r.req.Order)
	if o == nil || o.Currency == r.orderCurrencyNamed() {
		return o
	}
	own := *o
	own.Currency = r.orderCurrencyNamed()
	return &own
}

// readKnownCurrency finds out in which currency the order of the request is known.
func (r *Redemption) readKnownCurrency(ctx context.Context) error {
	if r.known.held {
		return nil
	}
	r.known = knownOrder{}
	if r.replaces != nil || r.req.Order == nil {
		return nil
	}
	name, begun, err := r.orderNamed()
	if len(name) == 0 || err != nil || begun == nil && wire.Unnamed(r.req.Order.SourceID) {
		return err
	}
	if !r.Reads && !r.validates {
		if r.known.asked, err = r.E.sparesOrders(ctx); err != nil {
			return OrNil(r.C, err)
		}
	}
	o, err := r.E.orderWritten(ctx, r.C, r.project, name, begun)
	if o == nil || err != nil {
		return OrNil(r.C, err)
	}
	if !r.sees(o) {
		return r.keepUnseen(o)
	}
	r.known.order = o
	if r.known.currency, err = o.currency(r.project.Currency); err != nil {
		return HistoryError(r.C, err)
	}
	if r.known.lined, err = r.withLinesOf(o); err != nil {
		return HistoryError(r.C, err)
	}
	if r.req.Order.Currency == "" || r.listed() != nil {
		return nil
	}
	kept, err := o.isRedeemed()
	if err != nil {
		return HistoryError(r.C, err)
	}
	if kept {
		r.known.kept, _ = coupon.ParseCurrency(r.known.currency) // a record has only known ones
	}
	return nil
}

// keepUnseen is for who may not see the order: it is in the currency that the request says, and is not redeemed on in a second one.
func (r *Redemption) keepUnseen(o *ShopOrder) error {
	if r.validates {
		return nil
	}
	currency, err := o.currency(r.project.Currency)
	if err != nil {
		return HistoryError(r.C, err)
	}
	r.known.kept, _ = coupon.ParseCurrency(currency) // none where no record has an amount
	return nil
}

// orderWritten reads an order by its name; nil where nothing is known of it. Of most orders that is so, which costs nothing
// to find out.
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

// orderOfLate is an order as far as memory has it, for the time in which the lists are built. Orders are redeemed on soon
// after they were written down, and memory has a day.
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
			if g.State.Record(seq, &on.Rec) && on.Rec.Project == p.Ordinal && bytes.Equal(on.Rec.OrderName(), name) {
				add(on)
			}
		}
	}
	return o, o.settleCurrency(p)
}

// currency is what is known of it: what the shop said last, or what it is redeemed on in. home, the project's, may be there
// because nobody said anything: then another one counts.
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

// settleCurrency has the order be in that, where the shop has written it down without a word of its currency.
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

// isRedeemed reports whether a code or card stands that was redeemed on the order.
func (o *ShopOrder) isRedeemed() (is bool, err error) {
	err = o.EachCode(func(_ *shard.Record, _ int64, stands bool) error {
		is = is || stands
		return nil
	})
	return is, err
}

// currencyShown is the currency of the order of a record; "" where it had no amount.
func currencyShown(rec *shard.Record) string {
	if currency := coupon.Currency(rec.Currency).String(); currency != "" {
		return currency
	}
	return string(shard.DetailOf(rec.Details, shard.TagOrderCurrency)) // it was not the card's
}

// keepsCurrency refuses to put an order that is redeemed on into another currency: what was taken off it would be another
// amount.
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
