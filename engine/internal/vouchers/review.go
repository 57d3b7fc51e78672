package vouchers

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) reviewVoucher(c *core.Call, campaignRef string, req *wire.VoucherCreate) *orders.Review {
	v := svc.orders.NewReview(c, req.IgnoredLimit)
	campaign, _ := svc.core.Catalog.View().CampaignByRef(c.Caller.Project, campaignRef)
	if domain.VoucherKind(campaign, req) == wire.VoucherDiscount { // a card holds money, whatever its dates
		v.Validity("", campaign, req.StartDate, req.ExpirationDate, &req.Schedule)
	}
	v.Discount("", req.Discount)
	return v
}

// reviewVoucherUpdate checks the dates only together with a new schedule: moving them is a
// legitimate way to end an offer. The same holds for campaigns and tiers.
func (svc *Service) reviewVoucherUpdate(c *core.Call, campaign *catalog.Campaign, now *wire.Voucher, req *wire.VoucherUpdate) *orders.Review {
	v := svc.orders.NewReview(c, req.IgnoredLimit)
	v.Rescheduled(campaign, patchedTime(now.StartDate, req.StartDate), patchedTime(now.ExpirationDate, req.ExpirationDate), now.Schedule, &req.ScheduleUpdate)
	return v
}

func patchedTime(now wire.Time, patch wire.Opt[wire.Time]) wire.Time {
	if patch.Set {
		return patch.Value
	}
	return now
}

func (svc *Service) ReviewCampaign(c *core.Call, req *wire.CampaignCreate) *orders.Review {
	v := svc.orders.NewReview(c, req.IgnoredLimit)
	v.Limits("", req.Limits)
	campaign, start, end := &catalog.Campaign{TimeZone: req.TimeZone}, req.StartDate, req.ExpirationDate
	svc.domain.ResolveDates(v.Project, campaign, &start, &end)
	v.Validity("", campaign, start, end, &req.Schedule)
	if req.Voucher != nil {
		v.Discount("voucher.", req.Voucher.Discount)
	}
	if req.Promotion != nil {
		campaign.Start, campaign.End = int64(start), int64(end)
		for i := range req.Promotion.Tiers {
			v.Tier(fmt.Sprintf("promotion.tiers[%d].", i), campaign, &req.Promotion.Tiers[i])
		}
	}
	return v
}

func (svc *Service) ReviewCampaignUpdate(c *core.Call, now *catalog.Campaign, req *wire.CampaignUpdate) *orders.Review {
	v := svc.orders.NewReview(c, req.IgnoredLimit)
	v.Limits("", req.Limits.Value)
	v.Rescheduled(&catalog.Campaign{TimeZone: req.TimeZone.Or(now.TimeZone)},
		patchedTime(wire.Time(now.Start), req.StartDate), patchedTime(wire.Time(now.End), req.ExpirationDate), domain.RenderSchedule(now.Schedule),
		&wire.ScheduleUpdate{ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours})
	return v
}

func (svc *Service) ReviewTierUpdate(c *core.Call, id string, now *offerterms.TierBody, req *wire.PromotionTierUpdate) *orders.Review {
	v, view := svc.orders.NewReview(c, req.IgnoredLimit), svc.core.Catalog.View()
	v.Limits("", req.Limits.Value)
	if d, ok := view.DocumentByRef(c.Caller.Project, catalog.DocumentTier, id); ok {
		v.Rescheduled(view.Campaign(d.Campaign),
			patchedTime(wire.Time(now.Start), req.StartDate), patchedTime(wire.Time(now.End), req.ExpirationDate), domain.RenderSchedule(now.Schedule),
			&wire.ScheduleUpdate{ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours})
	}
	return v
}

// ReviewGeneration reviews the terms that generated codes share.
func (svc *Service) ReviewGeneration(c *core.Call, campaign *catalog.Campaign, req *wire.GenerateRequest) error {
	v := svc.reviewVoucher(c, campaign.ID, &wire.VoucherCreate{StartDate: req.StartDate, ExpirationDate: req.ExpirationDate, IgnoredLimit: req.IgnoredLimit})
	return v.Err
}

// ReviewImportRow checks a row for an ignored limit. Its dates are not checked: an import also
// carries the history of codes that can no longer apply.
func (svc *Service) ReviewImportRow(c *core.Call, row *wire.VoucherImport) error {
	if row.IgnoredLimit == "" {
		return nil
	}
	return svc.orders.NewReview(c, row.IgnoredLimit).Err
}

// ReviewEarningRule reviews a new rule at path. It disregards the program's dates, so that a
// program that was ended early can be copied or imported with all its rules.
func (svc *Service) ReviewEarningRule(c *core.Call, path string, program *catalog.Campaign, req *wire.EarningRuleCreate) error {
	v := svc.orders.NewReview(c, req.IgnoredLimit)
	v.Validity(path, &catalog.Campaign{TimeZone: program.TimeZone}, req.StartDate, req.ExpirationDate, &req.Schedule)
	return v.Err
}

// ReviewEarningRuleUpdate is ReviewEarningRule for an update of the rule now.
func (svc *Service) ReviewEarningRuleUpdate(c *core.Call, program *catalog.Campaign, now *wire.EarningRule, req *wire.EarningRuleUpdate) error {
	v := svc.orders.NewReview(c, req.IgnoredLimit)
	v.Rescheduled(&catalog.Campaign{TimeZone: program.TimeZone},
		patchedTime(now.StartDate, req.StartDate), patchedTime(now.ExpirationDate, req.ExpirationDate), now.Schedule, &req.ScheduleUpdate)
	return v.Err
}

// ReviewRules checks the conditions of a validation rule. EncodeRule reports malformed ones.
func (svc *Service) ReviewRules(c *core.Call, text wire.Raw) *orders.Review {
	v := svc.orders.NewReview(c, "")
	if rules, err := discount.ReadRules(text, discount.Message{}); err == nil {
		if name := rules.Contradiction(); name != "" {
			v.Defect(wire.KeyInvalidValidationRules, "rules", "can never be met: correct the contradictory conditions on "+name)
		}
	}
	return v
}
