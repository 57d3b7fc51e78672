package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// Currency returns the currency of the order record or its redemptions. Any other currency
// overrides home, which may be just the default.
func (o *ShopOrder) Currency(home string) (string, error) {
	currency := ""
	if o.Sale != nil {
		currency = domain.RecordCurrency(o.Sale)
	}
	for i := len(o.Redemptions) - 1; i >= 0 && (currency == "" || currency == home); i-- {
		own := domain.RecordCurrency(&o.Redemptions[i].Rec)
		if own == "" || own == currency {
			continue
		}
		if currency != "" {
			active, err := (&ShopOrder{Redemptions: o.Redemptions[i : i+1]}).IsRedeemed()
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

// SettleCurrency applies that currency to an order that was stored without one.
func (o *ShopOrder) SettleCurrency(p *catalog.Project) error {
	if o.Sale == nil {
		return nil
	}
	currency, err := o.Currency(p.Currency)
	if own, ok := money.ParseCurrency(currency); ok == nil {
		o.Sale.Currency = own.Numeric()
	}
	return err
}

// IsRedeemed reports whether the order has an active redemption.
func (o *ShopOrder) IsRedeemed() (is bool, err error) {
	if selection, err := o.Selection(); selection != nil || err != nil {
		return selection != nil, err
	}

	err = o.EachCode(func(_ *journal.Record, _ int64, active bool) error {
		is = is || active
		return nil
	})
	return is, err
}

// checkCurrencyChange rejects changing the currency of an order with active redemptions.
func (o *ShopOrder) checkCurrencyChange(c *core.Call, was, now string) error {
	if was == "" || was == now {
		return nil
	}
	redeemed, err := o.IsRedeemed()
	if err != nil {
		return domain.HistoryError(c, err)
	}
	if redeemed {
		return core.Declined(c, coupon.CurrencyMismatch, CurrencyFixedMessage(was))
	}
	return nil
}

func CurrencyFixedMessage(currency string) string {
	return "The order is in " + currency + ", and its currency cannot change while it has redemptions"
}
