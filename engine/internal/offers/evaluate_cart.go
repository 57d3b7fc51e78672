package offers

import (
	"context"
	"math"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// cart is a request's order in the form that promo evaluates. It is reused, so nothing in it may
// outlive the request.
type cart struct {
	hasOrder     bool
	order        promo.Order
	currency     coupon.Currency // of the order
	undiscounted promo.Result    // the order without any code

	homeCode string          // cache key of home
	home     coupon.Currency // the project's, cached across requests
}

func (c *cart) fill(p *catalog.Project, o *wire.Order) {
	c.hasOrder = o != nil
	c.order = promo.Order{Items: c.order.Items[:0]} // a card's currency may differ from the project's
	c.currency = c.projectCurrency(p)
	if o == nil {
		return
	}
	if o.Currency != "" {
		var err error
		if c.currency, err = coupon.ParseCurrency(o.Currency); err != nil {
			c.currency = unknownCurrency
		}
	}
	c.order.Currency, c.order.Coin, c.order.CardsInCoins = c.currency, c.currency.Coin(), EvaluationOf(p) >= wire.EvaluationOfGoods
	c.order.Amount, c.order.HasAmount = o.Amount.Get()
	for i := range o.Items {
		it := toItem(&o.Items[i])
		it.Role = roleOf(p, &it)
		c.order.Items = append(c.order.Items, it)
	}
}

func (c *cart) orNil() *promo.Order {
	if !c.hasOrder {
		return nil
	}
	return &c.order
}

// isForeign reports whether the order's currency differs from the project's, which discounts use.
func (c *cart) isForeign() bool { return c.hasOrder && c.currency != c.home }

func (c *cart) projectCurrency(p *catalog.Project) coupon.Currency {
	if c.homeCode != p.Currency {
		c.home = homeCurrency(p)
		c.homeCode = p.Currency
	}
	return c.home
}

// orderHeader renders an order without amounts and lines.
func (c *cart) orderHeader(o *wire.Order) wire.OrderCalculated {
	return wire.OrderCalculated{ID: o.ID, SourceID: o.SourceID, Status: o.Status, Currency: c.currency.String(),
		Metadata: MetadataOr(o.Metadata), Object: "order"}
}

// unknownCurrency represents a code that is not in ISO 4217. It matches no card, no project and not
// NoCurrency.
const unknownCurrency = coupon.Currency(math.MaxUint16)

func toItem(w *wire.OrderItem) promo.Item {
	it := promo.Item{ProductID: w.ProductID, SKUID: w.SKUID, SourceID: w.SourceID, Quantity: w.Quantity.Or(1)}
	if it.ProductID == "" {
		it.ProductID = w.Product.ID
	}
	if it.SKUID == "" {
		it.SKUID = w.SKU.ID
	}
	for _, p := range [...]wire.Opt[int64]{w.Price, w.SKU.Price, w.Product.Price} {
		if v, ok := p.Get(); ok {
			it.Price, it.HasPrice = v, true
			break
		}
	}
	it.Amount, it.HasAmount = w.Amount.Get()
	return it
}

// PriceOrder prices an order from the catalog without applying codes or storing it.
func (svc *Offers) PriceOrder(ctx context.Context, c core.Call, order *wire.Order) (*wire.OrderCalculated, error) {
	q, err := svc.NewQualifier(ctx, &c, &wire.RedeemRequest{Order: order}, Assumptions{})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	ev := newEvaluation(&q.input)
	defer ev.release()
	if ev.price() != coupon.OK {
		return nil, core.Declined(&c, ev.priced, "The order needs an amount, or items with prices")
	}
	out, err := ev.steps().RenderFinal()
	return out, WireError(&c, err)
}

// homeCurrency returns the project's currency.
func homeCurrency(p *catalog.Project) coupon.Currency {
	currency, _ := coupon.ParseCurrency(p.Currency) // the catalog stores only valid ones
	return currency
}
