package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// markReduced adds journal.TagReduced to a payment that may lower its customer's total. An order that was
// redeemed on for 100.00 and is paid for 60.00 lowers it by 40.00, which the sale alone does not show.
func (svc *Service) markReduced(p *catalog.Project, sale *shard.Sale, was *ShopOrder) error {
	wasSettled := was.Sale != nil && was.Sale.Counted().Settled
	settles := sale.Count > 0 && sale.Customer != (coupon.ID{}) && !wasSettled

	if !settles {
		return nil
	}

	counted := sale.Amount
	if sale.Currency != new(orderlines.Cart).ProjectCurrency(p).Numeric() {
		counted = 0
	}

	redeemed, err := was.largestRedeemedAmount()
	if err == nil && counted < redeemed {
		sale.Details = journal.AppendDetail(sale.Details, journal.TagReduced, []byte{1})
	}

	return err
}

// largestRedeemedAmount returns an upper bound on the amount with which the order counts while unpaid.
func (o *ShopOrder) largestRedeemedAmount() (largest int64, err error) {
	for i := range o.Redemptions {
		members, err := o.Redemptions[i].members()
		if err != nil {
			return 0, err
		}

		if len(members) > 0 {
			largest = max(largest, members[0].SummedOrder())
		}
	}

	return largest, nil
}
