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
func (in *input) orderCurrencyNamed() string {
	return cmp.Or(in.req.Order.Currency, in.known.currency)
}

// orderSaid is the order that the request means, with its currency.
func (in *input) orderSaid() *wire.Order {
	o := cmp.Or(in.paid.meant, in.known.lined, in.req.Order)
	if o == nil || o.Currency == in.orderCurrencyNamed() {
		return o
	}
	own := *o
	own.Currency = in.orderCurrencyNamed()
	return &own
}

// readKnownCurrency finds out in which currency the order of the request is known.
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
		ld.known.kept, _ = coupon.ParseCurrency(ld.known.currency) // a record has only known ones
	}
	return nil
}

// keepUnseen is for who may not see the order: it is in the currency that the request says, and is not redeemed on in a second one.
func (ld *loader) keepUnseen(o *ShopOrder) error {
	if ld.quote {
		return nil
	}
	currency, err := o.currency(ld.project.Currency)
	if err != nil {
		return HistoryError(ld.C, err)
	}
	ld.known.kept, _ = coupon.ParseCurrency(currency) // none where no record has an amount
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
