package retailer

import (
	"context"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// The shared code and the gift cards have a campaign each.
	codeCampaigns = 2
	// A card pays giftPayment at a time, so its balance outlasts the longest history.
	giftBalance, giftPayment = 5000, 100
)

// CodeTerms are the rule and budget of a built retailer's codes.
type CodeTerms struct {
	ruleID string
}

// Apply restricts a new campaign's codes to the retailer's orders, and gives it a budget.
func (t CodeTerms) Apply(req *wire.CampaignCreate) {
	limit := wire.CampaignLimit{Scope: wire.ScopePerCampaign}
	if req.CampaignType == wire.CampaignGiftVouchers {
		limit.GiftAmount = wire.Some[int64](budget)
	} else {
		limit.DiscountAmount = wire.Some[int64](budget)
	}

	req.Limits = []wire.CampaignLimit{limit}
	req.ValidationRules = []string{t.ruleID}
}

// SharedCode returns a code that any of the retailer's orders can use.
func (r *Retailer) SharedCode() string { return r.config.Prefix + "SAVE" }

// GiftCard returns the code of a gift card, from 0 to Size.GiftCards-1.
func (r *Retailer) GiftCard(number int) string { return r.name("GIFT-", number) }

func (b *builder) createCodes(ctx context.Context) (err error) {
	if b.codeTerms.ruleID, err = b.putRule(ctx, "codes", b.storeCondition()); err != nil {
		return err
	}

	shared, err := decode[wire.CampaignCreate](`{"name":"%sshared-code","campaign_type":"DISCOUNT_COUPONS","voucher":{"type":"DISCOUNT_VOUCHER",
		"discount":{"type":"PERCENT","percent_off":%d},"redemption":{"quantity":null}}}`, b.config.Prefix, shopload.CodePercent)
	if err != nil {
		return err
	}
	if err := b.createCodeCampaign(ctx, shared, 1, func(int) string { return b.SharedCode() }); err != nil {
		return err
	}

	cards, err := decode[wire.CampaignCreate](`{"name":"%sgift-cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER",
		"gift":{"amount":%d},"redemption":{"quantity":null}}}`, b.config.Prefix, giftBalance)
	if err != nil {
		return err
	}

	return b.createCodeCampaign(ctx, cards, b.size.GiftCards, b.GiftCard)
}

func (b *builder) createCodeCampaign(ctx context.Context, req *wire.CampaignCreate, count int, code func(int) string) error {
	b.codeTerms.Apply(req)
	if _, err := b.api.CreateCampaign(ctx, req); err != nil && !isDuplicate(err) {
		return err
	}

	return shopload.InParallel(count, func(i int) error {
		_, err := b.api.AddVoucher(ctx, req.Name, code(i), new(wire.GenerateRequest))
		if isDuplicate(err) {
			return nil
		}

		return err
	})
}
