package views

import (
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// excess books the discounts that an order has without a redemption (shard.Excess). They count only in the
// sums over time. As with redemptions, an order change corrects the discount, and any other record refunds it.
func (p *projector) excess(rec *journal.Record) error {
	for _, excess := range shard.ExcessOf(rec.Details) {
		if excess.CostChange == 0 {
			continue
		}

		change := Bucket{DiscountBack: -excess.CostChange}
		if rec.Kind == journal.KindOrder {
			change = Bucket{Discount: excess.CostChange}
		}

		for _, s := range [...]scope{projectScope(rec.Project), campaignScope(rec.Project, excess.Campaign)} {
			if err := p.minute(s, rec.Stamp, func(m *Bucket) { m.add(&change) }); err != nil {
				return err
			}
		}
	}

	return nil
}
