package campaigns

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// compilePromotion validates a new PROMOTION campaign. Its tiers are checked up front, because they
// are written after it.
func (svc *Service) compilePromotion(c *core.Call, req *wire.CampaignCreate) (*catalog.VoucherSpec, error) {
	switch {
	case req.Voucher != nil:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "voucher", "is not allowed in a promotion, which uses tiers")
	case req.VouchersCount.Or(0) != 0:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "vouchers_count", "is not allowed in a promotion, which has no vouchers")
	case req.Type != "" && req.Type != wire.CampaignStatic:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "type", "must be "+wire.CampaignStatic+" for a promotion")
	}
	if req.Promotion != nil {
		if len(req.Promotion.Tiers) > tiersMax {
			return nil, core.Field(c, wire.KeyInvalidCampaignParams, "promotion.tiers", fmt.Sprintf("has more than %d tiers", tiersMax))
		}
		for i := range req.Promotion.Tiers {
			t, err := svc.compileTier(c, &req.Promotion.Tiers[i])
			if err == nil {
				err = checkTierBytes(c, t)
			}
			if err != nil {
				return nil, FieldWithin(err, fmt.Sprintf("promotion.tiers[%d].", i))
			}
		}
	}
	return &catalog.VoucherSpec{Type: wire.VoucherDiscount, Quantity: catalog.Unlimited}, nil
}

// checkTierBytes rejects a tier that would exceed the document size limit.
func checkTierBytes(c *core.Call, t *offerterms.TierBody) error {
	longest := *t
	longest.Off, longest.Hierarchy = true, max(t.Hierarchy, tiersMax)
	text, err := json.Marshal(&longest)
	if err != nil {
		return core.AsWire(c, err)
	}
	return core.CheckBytes(c, redemption.TierKind.Invalid, "", len(text), catalog.RawBytesMax)
}

// checkFirstTiers checks the initial tiers' rules and count before anything is written.
func (svc *Service) checkFirstTiers(ctx context.Context, c *core.Call, planned *catalog.Campaign, req *wire.CampaignCreate) error {
	if req.Promotion == nil || len(req.Promotion.Tiers) == 0 {
		return nil
	}
	for i := range req.Promotion.Tiers {
		if _, err := svc.ruleOfNewTier(ctx, c, req.Promotion.Tiers[i].ValidationRules); err != nil {
			return FieldWithin(err, fmt.Sprintf("promotion.tiers[%d].", i))
		}
	}
	return svc.checkTierCapacity(c, planned, 0, req.Promotion.Tiers...)
}

// FieldWithin prefixes an error's field with path.
func FieldWithin(err error, path string) error {
	if e, ok := err.(*wire.Error); ok && e.Field != "" {
		if strings.HasPrefix(e.Details, e.Field+" ") {
			e.Details = path + e.Details
		}
		e.Field = path + e.Field
	}
	return err
}

// checkPromotionLimits leaves capacity for the limits of tiers, which also apply.
func checkPromotionLimits(c *core.Call, n int) error {
	if n > promotionLimitsMax {
		return core.Field(c, wire.KeyInvalidCampaignParams, "limits", fmt.Sprintf("A promotion can have at most %d limits, plus %d per tier",
			promotionLimitsMax, tierLimitsMax))
	}
	return nil
}

// createInitialTiers creates a new campaign's tiers, each with its own idempotency key so that a retry
// resumes.
func (svc *Service) createInitialTiers(ctx context.Context, c *core.Call, campaign *catalog.Campaign, req *wire.CampaignCreate) error {
	if req.Promotion == nil {
		return nil
	}
	for i := range req.Promotion.Tiers {
		call := *c
		if c.Key != "" { // otherwise there is no retry
			call.Key = "\x00tier\x00" + strconv.Itoa(i) + "\x00" + campaign.ID
		}
		if _, err := svc.createTier(ctx, &call, campaign, initialTier(req, i)); err != nil {
			return err
		}
	}
	return nil
}

// initialTier returns a copy of a new campaign's i-th tier. Its position is its default hierarchy.
func initialTier(req *wire.CampaignCreate, i int) *wire.PromotionTierCreate {
	tier := req.Promotion.Tiers[i]
	if !tier.Hierarchy.Set {
		tier.Hierarchy = wire.Some(int64(i + 1))
	}

	return &tier
}

// resolveTierDates converts the calendar dates of a new campaign's tiers to instants.
func (svc *Service) resolveTierDates(p *catalog.Project, req *wire.CampaignCreate) {
	if req.Promotion == nil {
		return
	}

	for i := range req.Promotion.Tiers {
		t := &req.Promotion.Tiers[i]
		svc.domain.ResolveDates(p, &catalog.Campaign{TimeZone: req.TimeZone}, &t.StartDate, &t.ExpirationDate)
	}
}
