package retailer

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// ProductionCampaigns is the number of campaigns that the production shop adds to Size.Campaigns.
	ProductionCampaigns = 2

	amountPerPoint = 100
	loyalSpend     = 100_000 // about four orders
)

// ErrProjectInUse protects a real shop from the settings of the production shop.
var ErrProjectInUse = errors.New("the production shop enrolls every buyer in a loyalty program; " +
	"use a project without campaigns and orders")

// LoyaltyProgram returns the name of the production shop's program.
func (r *Retailer) LoyaltyProgram() string { return r.config.Prefix + "club" }

// Points returns what a paid total earns in the production shop.
func Points(total int64) int64 { return total / amountPerPoint }

// claimProject checks that the project is unused.
func (b *builder) claimProject(ctx context.Context) error {
	campaigns, err := b.api.Campaigns(ctx, client.CampaignQuery{})
	if err != nil {
		return err
	}

	orders, err := b.api.Orders(ctx, client.OrderQuery{})
	if err != nil {
		return err
	}

	if len(campaigns.Data)+len(orders.Data) > 0 {
		return ErrProjectInUse
	}

	return nil
}

func (b *builder) createSpendOffer(ctx context.Context) error {
	hasSpent := fmt.Sprintf(`{"name":"customer.orders.amount","conditions":{"$more_than":[%d]}}`, loyalSpend)

	ruleID, err := b.putRule(ctx, "loyal", b.storeCondition(), hasSpent)
	if err != nil {
		return err
	}

	return b.createPromotion(ctx, &promotion{
		name:  b.promotionName("loyal"),
		tiers: []tier{{discount: `{"type":"PERCENT","percent_off":3}`, ruleID: ruleID}},
	})
}

// createLoyaltyProgram runs after the history, so that only visits earn points.
func (b *builder) createLoyaltyProgram(ctx context.Context) error {
	_, err := send(ctx, b.api.CreateLoyaltyProgram, `{"name":%q,"type":"AUTO_UPDATE","join_once":true,"auto_join":true,
		"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`, b.LoyaltyProgram())
	if err != nil {
		return err
	}

	rules, err := decode[[]wire.EarningRuleCreate](`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT",
		"order":{"total_amount":{"every":%d,"points":1}}}}]`, amountPerPoint)
	if err != nil {
		return err
	}
	_, err = b.api.CreateEarningRules(ctx, b.LoyaltyProgram(), *rules)

	return err
}

// lineDescription returns the JSON members that the production shop adds to a line, with a leading comma.
func (r *Retailer) lineDescription(position, number int) string {
	if !r.config.Production {
		return ""
	}

	p := r.product(number)

	return fmt.Sprintf(`,"product":{"name":"Product %d"},"metadata":{"line_id":"line-%d-%d","category":%q,"brand":%q}`,
		number, position, number, r.collectionName(p.category), r.collectionName(p.brand))
}
