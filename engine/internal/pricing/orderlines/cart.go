package orderlines

import (
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Cart is a request's order in the form that package discount evaluates. It is reused, so nothing in it may
// outlive the request.
type Cart struct {
	HasOrder     bool
	Order        discount.Order
	Currency     money.Currency  // of the order
	Undiscounted discount.Result // the order without any code

	homeCode string         // cache key of home
	Home     money.Currency // the project's, cached across requests
}

func (c *Cart) Fill(p *catalog.Project, o *wire.Order) {
	c.HasOrder = o != nil
	c.Order = discount.Order{Items: c.Order.Items[:0]} // a card's currency may differ from the project's
	c.Currency = c.ProjectCurrency(p)
	if o == nil {
		return
	}
	if o.Currency != "" {
		var err error
		if c.Currency, err = money.ParseCurrency(o.Currency); err != nil {
			c.Currency = UnknownCurrency
		}
	}
	c.Order.Currency, c.Order.Coin = c.Currency, c.Currency.Coin()
	c.Order.Amount, c.Order.HasAmount = o.Amount.Get()
	c.Order.Items = AppendItems(c.Order.Items, o.Items)
	for i := range c.Order.Items {
		c.Order.Items[i].Role = RoleOf(p, &c.Order.Items[i])
	}
}

func (c *Cart) OrNil() *discount.Order {
	if !c.HasOrder {
		return nil
	}
	return &c.Order
}

// IsForeign reports whether the order's currency differs from the project's, which discounts use.
func (c *Cart) IsForeign() bool { return c.HasOrder && c.Currency != c.Home }

func (c *Cart) ProjectCurrency(p *catalog.Project) money.Currency {
	if c.homeCode != p.Currency {
		c.Home = HomeCurrency(p)
		c.homeCode = p.Currency
	}
	return c.Home
}

// UnknownCurrency represents a code that is not in ISO 4217. It matches no card, no project and not
// NoCurrency.
const UnknownCurrency = money.Currency(math.MaxUint16)

// ToItem converts a line for evaluation.
func ToItem(w *wire.OrderItem) (it discount.Item) {
	fillItem(&it, w)
	return it
}

// AppendItems appends the ToItem of each line.
func AppendItems(dst []discount.Item, lines []wire.OrderItem) []discount.Item {
	start := len(dst)
	dst = slices.Grow(dst, len(lines))[:start+len(lines)]
	clear(dst[start:])

	for i := range lines {
		fillItem(&dst[start+i], &lines[i])
	}

	return dst
}

// Cost returns a line's amount, or else its price times its quantity.
func Cost(w *wire.OrderItem) int64 {
	if w.Amount.Set && !w.Amount.Null {
		return w.Amount.Value
	}

	price, _ := productindex.PriceOf(w)
	if price < 0 || w.Measure != 0 {
		return ToItem(w).Amount
	}

	cost, _ := money.MulAmount(price, w.Quantity.Or(1))

	return cost
}

func fillItem(it *discount.Item, w *wire.OrderItem) {
	it.ProductID, it.SKUID = productindex.IDsOf(w)
	it.SourceID = w.SourceID
	it.Quantity = w.Quantity.Or(1)
	it.Amount, it.HasAmount = w.Amount.Get()
	it.Price, it.HasPrice = productindex.PriceOf(w)

	if w.Measure != 0 || it.Price < 0 {
		fillAmount(it, w)
	}
}

// fillAmount gives a measured or negative line its amount. One that is out of range makes the order invalid.
func fillAmount(it *discount.Item, w *wire.OrderItem) {
	amount, ok := money.MulAmount(-it.Price, it.Quantity)
	amount = -amount

	if w.IsMeasured() {
		it.Quantity, it.Measure = 1, int32(min(w.Measure, wire.MeasureMax))
		amount, ok = w.Measure.Times(it.Price)
	} else if it.Price >= 0 {
		return
	}

	if !ok {
		amount = math.MaxInt64
	}

	if it.HasPrice && !it.HasAmount {
		it.Amount, it.HasAmount = amount, true
	}

	// A negative price of no units is an empty line.
	if it.Amount == 0 {
		it.Price = max(it.Price, 0)
	}
}

// HomeCurrency returns the project's currency.
func HomeCurrency(p *catalog.Project) money.Currency {
	currency, _ := money.ParseCurrency(p.Currency) // the catalog stores only valid ones
	return currency
}

// RoleOf classifies a line by the project's shipping and fee lists.
func RoleOf(p *catalog.Project, it *discount.Item) discount.Role {
	if len(p.Shipping)+len(p.Fees) == 0 {
		return discount.RoleGoods
	}

	names := func(list []string) bool {
		return slices.ContainsFunc(list, func(name string) bool { return name == it.ProductID || name == it.SKUID || name == it.SourceID })
	}
	switch {
	case names(p.Shipping):
		return discount.RoleShipping
	case names(p.Fees):
		return discount.RoleFee
	}
	return discount.RoleGoods
}
