package retailer

import (
	"context"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// budget is charged by every sale and never runs out. It is in minor units.
	budget = 100_000_000_000
	// storeKey is the key of Config.Store in an order's metadata.
	storeKey = "bench_store"

	// The spend ladder, the first-order discount and free shipping have a campaign each.
	orderCampaigns = 3
)

// tier is the JSON of a discount, and the ID of its rule, if any.
type tier struct {
	discount, ruleID string
}

// promotion is an automatic campaign.
type promotion struct {
	name    string
	tiers   []tier
	expires wire.Time // 0 for a permanent offer
	isSale  bool
}

// promotionName has the form that shopload.Shop.HasForeignPromotion recognizes.
func (r *Retailer) promotionName(suffix string) string {
	return r.config.Prefix + "promotion-" + suffix
}

func (p *promotion) request() (*wire.CampaignCreate, error) {
	tiers := make([]string, len(p.tiers))
	for i, t := range p.tiers {
		rules := ""
		if t.ruleID != "" {
			rules = fmt.Sprintf(`,"validation_rules":[%q]`, t.ruleID)
		}
		tiers[i] = fmt.Sprintf(`{"name":"%s/%d","action":{"discount":%s}%s}`, p.name, i+1, t.discount, rules)
	}

	req, err := decode[wire.CampaignCreate](`{"name":%q,"campaign_type":"PROMOTION","automatic":true,
		"limits":[{"scope":"per_campaign","discount_amount":%d}],"promotion":{"tiers":[%s]}}`, p.name, int64(budget), strings.Join(tiers, ","))
	req.ExpirationDate = p.expires

	if p.isSale {
		req.Sale = wire.Some(true)
	}

	return req, err
}

// createPromotion sends the rules with the tiers, so that the server never enables one without its rule.
func (b *builder) createPromotion(ctx context.Context, p *promotion) error {
	req, err := p.request()
	if err != nil {
		return err
	}

	if _, err = b.api.CreateCampaign(ctx, req); isDuplicate(err) {
		err = b.resumePromotion(ctx, req)
	}
	if err != nil {
		return fmt.Errorf("campaign %s: %w", p.name, err)
	}

	return nil
}

// resumePromotion renews an existing campaign, or replaces it if the server stopped before it had
// enabled all of its tiers.
func (b *builder) resumePromotion(ctx context.Context, req *wire.CampaignCreate) error {
	tiers, err := b.api.CampaignTiers(ctx, req.Name)
	if err != nil {
		return err
	}

	complete := len(tiers.Data) == len(req.Promotion.Tiers)
	for i := range tiers.Data {
		complete = complete && tiers.Data[i].Active
	}

	if complete && req.ExpirationDate == 0 {
		return nil
	}
	if complete {
		var renewal wire.CampaignUpdate
		renewal.ExpirationDate = wire.Some(req.ExpirationDate)
		_, err := b.api.UpdateCampaign(ctx, req.Name, &renewal)

		return err
	}

	if _, err := b.api.DeleteCampaign(ctx, req.Name); err != nil {
		return err
	}
	_, err = b.api.CreateCampaign(ctx, req)

	return err
}

// putRule creates or updates a rule that requires all of its conditions, and returns its ID.
func (b *builder) putRule(ctx context.Context, suffix string, conditions ...string) (string, error) {
	var members, keys []string
	for i, condition := range conditions {
		members = append(members, fmt.Sprintf(`"%d":%s`, i+1, condition))
		keys = append(keys, fmt.Sprint(i+1))
	}

	name := b.config.Prefix + suffix
	body := fmt.Sprintf(`{"name":%q,"rules":{%s,"logic":%q}}`, name, strings.Join(members, ","), strings.Join(keys, " and "))

	if id, exists := b.existing.rules[name]; exists { // Config.Store may have changed
		update, err := decode[wire.ValidationRuleUpdate]("%s", body)
		if err == nil {
			_, err = b.api.UpdateValidationRule(ctx, id, update)
		}

		return id, err
	}

	rule, err := send(ctx, b.api.CreateValidationRule, "%s", body)
	if err != nil {
		return "", err
	}

	return rule.ID, nil
}

// storeCondition keeps an offer off real orders.
func (r *Retailer) storeCondition() string {
	return fmt.Sprintf(`{"name":"order.metadata","property":%q,"conditions":{"$is":[%q]}}`, storeKey, r.config.Store)
}

func minimumSpend(amount int) string {
	return fmt.Sprintf(`{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}`, amount)
}

// createOrderOffers creates one campaign at a time, since the oldest applies first.
func (b *builder) createOrderOffers(ctx context.Context) error {
	type terms struct{ discount, condition string }

	for _, offer := range [orderCampaigns]struct {
		name  string
		tiers []terms
	}{
		{"ladder", []terms{
			{`{"type":"AMOUNT","amount_off":500}`, minimumSpend(10_000)},
			{`{"type":"AMOUNT","amount_off":1500}`, minimumSpend(20_000)},
			{`{"type":"AMOUNT","amount_off":3000}`, minimumSpend(30_000)},
		}},
		{"first-order", []terms{
			{`{"type":"PERCENT","percent_off":5}`, `{"name":"customer.first_order","conditions":{"$is":[true]}}`},
		}},
		{"shipping", []terms{
			{`{"type":"UNIT","unit_off":1,"unit_type":"` + discount.ShippingUnit + `","effect":"ADD_MISSING_ITEMS"}`, minimumSpend(15_000)},
		}},
	} {
		p := promotion{name: b.promotionName(offer.name)}
		for i, t := range offer.tiers {
			ruleID, err := b.putRule(ctx, fmt.Sprintf("%s-%d", offer.name, i+1), b.storeCondition(), t.condition)
			if err != nil {
				return err
			}
			p.tiers = append(p.tiers, tier{discount: t.discount, ruleID: ruleID})
		}

		if err := b.createPromotion(ctx, &p); err != nil {
			return err
		}
	}

	return nil
}

func segmentName(prefix string) string { return prefix + "members" }

func (b *builder) createSegment(ctx context.Context) error {
	name := segmentName(b.config.Prefix)

	segment, err := send(ctx, b.api.CreateSegment,
		`{"name":%q,"type":"auto-update","filter":{"email":{"conditions":{"$ends_with":[%q]}}}}`, name, memberDomain)
	if isDuplicate(err) {
		segment, err = b.api.Segment(ctx, name)
	}
	if err != nil {
		return err
	}
	b.segmentID = segment.ID

	return nil
}

func (b *builder) createMemberPrices(ctx context.Context) error {
	const percent = 28 // above every weekly sale

	ruleID, err := b.putRule(ctx, "members", fmt.Sprintf(`{"name":"customer.segment","conditions":{"$is":[%q]}}`, b.segmentID))
	if err != nil {
		return err
	}

	categories := b.random(streamMemberPrices, 0).Perm(b.size.Categories)

	return shopload.InParallel(b.size.MemberPrices, func(i int) error {
		return b.createPromotion(ctx, &promotion{
			name:   b.promotionName(fmt.Sprintf("members-%d", i+1)),
			tiers:  []tier{{discount: percentOff(percent, b.collectionTarget(categories[i])), ruleID: ruleID}},
			isSale: b.config.SalePrices,
		})
	})
}

func (b *builder) collectionTarget(number int) string {
	return fmt.Sprintf(`{"object":"products_collection","id":%q}`, b.collectionIDs[number])
}

func percentOff(percent int, targets string) string {
	return fmt.Sprintf(`{"type":"PERCENT","percent_off":%d,"effect":"APPLY_TO_ITEMS","applicable_to":[%s]}`, percent, targets)
}
