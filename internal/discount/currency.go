package discount

import (
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Money holds a discount's amounts in one currency. Only those of its kind are set.
type Money struct {
	Currency money.Currency

	AmountOff, FixedAmount, AmountLimit, AggregatedAmountLimit, BuyAmount int64
}

const currenciesMax = 16

// In returns the discount for an order's currency, or false if it has no amounts in it. Amounts
// without a currency are in home, the project's currency.
func (d *Discount) In(order, home money.Currency) (*Discount, bool) {
	switch {
	case d.Currency == money.NoCurrency:
		return d, order == home || !d.HasMoney() || d.freesShipping()
	case d.Currency == order:
		return d.converted(d.money(), home), true
	}
	for i := range d.Amounts {
		if d.Amounts[i].Currency == order {
			return d.converted(d.Amounts[i], home), true
		}
	}
	return nil, false
}

// converted is withAmounts for an order. The prices of gifts are in home, so in another currency a gift is
// worth the price of its line, or else nothing.
func (d *Discount) converted(m Money, home money.Currency) *Discount {
	single := d.withAmounts(m)
	if d.Kind != Unit || m.Currency == home {
		return single
	}

	single.Product, single.SKU = d.Product.unpriced(), d.SKU.unpriced()
	single.Units = slices.Clone(d.Units)

	for i := range single.Units {
		gift := &single.Units[i]
		gift.Product, gift.SKU = gift.Product.unpriced(), gift.SKU.unpriced()
	}

	return single
}

func (f *Ref) unpriced() Ref { return Ref{ID: f.ID, SourceID: f.SourceID, Name: f.Name} }

// HasMoney reports whether d has an amount or grants a priced item.
func (d *Discount) HasMoney() bool { return !d.traits().anyCurrency }

// freesShipping reports whether d waives the order's shipping, which works in any currency.
func (d *Discount) freesShipping() bool {
	return d.Kind == Unit && d.Effect == AddMissingItems && isShipping(d.UnitType)
}

// Currencies returns the discount's explicit currencies, comma-separated.
func (d *Discount) Currencies() string {
	if d.Currency == money.NoCurrency {
		return ""
	}
	names := []string{d.Currency.String()}
	for i := range d.Amounts {
		names = append(names, d.Amounts[i].Currency.String())
	}
	return strings.Join(names, ", ")
}

func (d *Discount) money() Money {
	return Money{d.Currency, d.AmountOff, d.FixedAmount, d.AmountLimit, d.AggregatedAmountLimit, d.Buy.Amount}
}

// withAmounts returns a copy of d with m's amounts and no currency. Records use this form, since the order
// has the currency.
func (d *Discount) withAmounts(m Money) *Discount {
	single := *d
	single.Currency, single.Amounts = money.NoCurrency, nil
	single.AmountOff, single.FixedAmount, single.AmountLimit, single.AggregatedAmountLimit = m.AmountOff, m.FixedAmount, m.AmountLimit, m.AggregatedAmountLimit
	single.Buy.Amount = m.BuyAmount
	return &single
}

// validateMoney checks Currency and that Amounts matches the discount's shape.
func (d *Discount) validateMoney() error {
	switch {
	case d.Currency == money.NoCurrency && len(d.Amounts) == 0:
		return nil
	case !d.HasMoney():
		return invalid("discount.currency", "is only for discounts with amounts: this one applies in every currency")
	case d.Currency == money.NoCurrency:
		return invalid("discount.currency", "is required with amounts")
	case len(d.Amounts) > currenciesMax:
		return invalid("discount.amounts", "has more than "+strconv.Itoa(currenciesMax)+" currencies")
	}
	for i := range d.Amounts {
		m, path := &d.Amounts[i], "discount.amounts["+strconv.Itoa(i)+"]"
		same := m.Currency == d.Currency
		for k := range i {
			same = same || d.Amounts[k].Currency == m.Currency
		}
		switch {
		case m.Currency == money.NoCurrency || m.Currency.String() == "":
			return invalid(path+".currency", "is not a currency code")
		case same:
			return invalid(path+".currency", "is listed twice")
		case (m.AmountLimit == 0) != (d.AmountLimit == 0) || (m.AggregatedAmountLimit == 0) != (d.AggregatedAmountLimit == 0):
			return invalid(path, "must have the same limits as the discount")
		case (m.BuyAmount == 0) != (d.Buy.Amount == 0) || !amountInRange(m.BuyAmount):
			return invalid(path+".buy_amount", "must be a positive amount if the discount has buy.amount, and otherwise absent")
		}
		if err := d.withAmounts(*m).validateNumbers(); err != nil {
			return invalid(path, strings.TrimPrefix(err.Error(), "discount."))
		}
	}
	return nil
}

// readMoney reads the currency of a request and the amounts in others.
func (d *Discount) readMoney(w *wire.Discount) error {
	if w.Currency != "" {
		var err error
		if d.Currency, err = money.ParseCurrency(w.Currency); err != nil {
			return invalid("discount.currency", "is "+err.Error())
		}
	}
	for i := range w.Amounts {
		a, path := &w.Amounts[i], "discount.amounts["+strconv.Itoa(i)+"]"
		currency, err := money.ParseCurrency(a.Currency)
		switch {
		case err != nil:
			return invalid(path+".currency", "is "+err.Error())
		case w.FixedAmount.Set && !a.FixedAmount.Set:
			return invalid(path+".fixed_amount", "is required: use 0 to make the items free")
		}
		d.Amounts = append(d.Amounts, Money{currency, a.AmountOff.Or(0), a.FixedAmount.Or(0), a.AmountLimit.Or(0), a.AggregatedAmountLimit.Or(0), a.BuyAmount.Or(0)})
	}
	return nil
}

// renderMoney is the inverse of readMoney.
func (d *Discount) renderMoney(out *wire.Discount) {
	out.Currency = d.Currency.String()
	for i := range d.Amounts {
		m := &d.Amounts[i]
		a := wire.DiscountAmounts{Currency: m.Currency.String(), AmountLimit: renderLimit(m.AmountLimit), AggregatedAmountLimit: renderLimit(m.AggregatedAmountLimit),
			BuyAmount: renderLimit(m.BuyAmount)}
		switch {
		case out.AmountOff.Set:
			a.AmountOff = wire.Some(m.AmountOff)
		case out.FixedAmount.Set:
			a.FixedAmount = wire.Some(m.FixedAmount)
		}
		out.Amounts = append(out.Amounts, a)
	}
}

// appendMoney appends the fields that format 3 adds.
func appendMoney(dst []byte, d *Discount) []byte {
	dst = appendNumber(appendNumber(dst, int64(d.Currency)), int64(len(d.Amounts)))
	for i := range d.Amounts {
		m := &d.Amounts[i]
		for _, n := range [...]int64{int64(m.Currency), m.AmountOff, m.FixedAmount, m.AmountLimit, m.AggregatedAmountLimit} {
			dst = appendNumber(dst, n)
		}
		if d.Buy.Amount != 0 {
			dst = appendNumber(dst, m.BuyAmount)
		}
	}
	return dst
}

func (r *reader) money(d *Discount) {
	d.Currency = r.currency()
	for n := r.count(); n > 0 && r.Ok(); n-- {
		m := Money{r.currency(), r.number(), r.number(), r.number(), r.number(), 0}
		if d.Buy.Amount != 0 {
			m.BuyAmount = r.number()
		}
		d.Amounts = append(d.Amounts, m)
	}
}

func (r *reader) currency() money.Currency {
	n := r.number()
	if n >= int64(money.Points) {
		r.Fail("no currency")
		return money.NoCurrency
	}
	return money.Currency(n)
}
