package offers

import (
	"cmp"
	"fmt"
	"reflect"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// review finds defects in a well-formed request: an offer that can never apply, or a limit that
// would be ignored. From evaluation 3 on a defect rejects the request. Older projects have always
// accepted such requests, and get a notice instead.
type review struct {
	e       *Offers
	c       *core.Call
	project *catalog.Project

	err     error    // the first defect, if the project rejects defects
	notices []string // for the response
}

// newReview starts a review. ignoredLimit is the request's field of that name.
func (svc *Offers) newReview(c *core.Call, ignoredLimit string) *review {
	v := &review{e: svc, c: c, project: ProjectOf(c, svc.core.Catalog.View())}
	if ignoredLimit != "" {
		v.defect(wire.KeyNotSupported, ignoredLimit, "is not supported and has no effect: remove it, or move it to metadata")
	}
	return v
}

func (v *review) defect(key, field, message string) {
	if EvaluationOf(v.project) < wire.Evaluation3 {
		v.notices = append(v.notices, field+" "+message+".")
	} else if v.err == nil {
		v.err = core.Field(v.c, key, field, message)
	}
}

// discount adds a notice for a per-item cap that is easily mistaken for a cap on the order.
func (v *review) discount(d *wire.Discount) {
	if d == nil || d.AmountLimit.Value == 0 || d.AggregatedAmountLimit.Value > 0 || d.AggregatedQuantityLimit.Value == 1 {
		return
	}
	if len(d.ApplicableTo) > 0 || d.Effect != "" && d.Effect != wire.EffectApplyToOrder {
		v.notices = append(v.notices, "amount_limit caps each item separately. Set aggregated_amount_limit to cap the whole discount.")
	}
}

// validity checks that an offer is open at some time within its own dates and its campaign's, which
// may be nil. An offer that has merely expired is accepted, because migrations create those.
func (v *review) validity(path string, campaign *catalog.Campaign, start, end wire.Time, w *wire.Schedule) {
	if campaign == nil {
		campaign = new(catalog.Campaign)
	}
	v.e.ResolveDates(v.project, campaign, &start, &end)
	from, until := max(int64(start), campaign.Start), cmp.Or(int64(end), campaign.End)
	if campaign.End != 0 {
		until = min(until, campaign.End)
	}
	const outside = "is outside the dates of the campaign, so the offer can never apply"
	switch {
	case end != 0 && end <= start: // rejected when the offer is compiled
	case campaign.End != 0 && int64(start) >= campaign.End:
		v.defect(wire.KeyInvalidPayload, path+"start_date", outside)
	case end != 0 && int64(end) <= campaign.Start:
		v.defect(wire.KeyInvalidPayload, path+"expiration_date", outside)
	case !w.Empty():
		v.schedule(path, campaign, from, until, w)
	}
}

// schedule checks that the weekdays and hours include a time in [from, until). Zero is unbounded.
func (v *review) schedule(path string, campaign *catalog.Campaign, from, until int64, w *wire.Schedule) {
	schedule, err := promo.ReadSchedule(w)
	if err != nil {
		return // rejected when the offer is compiled
	}
	weekly := promo.Schedule{Days: schedule.Days, Hours: schedule.Hours}
	if at, opens := weekly.Opens(from, from, v.e.ZoneOf(v.project, campaign)); opens && (until == 0 || at < until) {
		return
	}
	field := "validity_day_of_week"
	if len(schedule.Hours) > 0 {
		field = "validity_hours"
	}
	v.defect(wire.KeyInvalidPayload, path+field, "includes no time on a valid day, so the offer can never apply")
}

func (v *review) tier(path string, campaign *catalog.Campaign, req *wire.PromotionTierCreate) {
	v.validity(path, campaign, req.StartDate, req.ExpirationDate, &req.Schedule)
	if req.Action != nil {
		v.discount(req.Action.Discount)
	}
}

func (svc *Offers) reviewVoucher(c *core.Call, campaignRef string, req *wire.VoucherCreate) *review {
	v := svc.newReview(c, req.IgnoredLimit)
	campaign, _ := svc.core.Catalog.View().CampaignByRef(c.Caller.Project, campaignRef)
	if VoucherKind(campaign, req) == wire.VoucherDiscount { // a card holds money, whatever its dates
		v.validity("", campaign, req.StartDate, req.ExpirationDate, &req.Schedule)
	}
	v.discount(req.Discount)
	return v
}

// reviewVoucherUpdate checks the dates only together with a new schedule: moving them is a
// legitimate way to end an offer. The same holds for campaigns and tiers.
func (svc *Offers) reviewVoucherUpdate(c *core.Call, campaign *catalog.Campaign, now *wire.Voucher, req *wire.VoucherUpdate) *review {
	v := svc.newReview(c, req.IgnoredLimit)
	v.rescheduled(campaign, patchedTime(now.StartDate, req.StartDate), patchedTime(now.ExpirationDate, req.ExpirationDate), now.Schedule, &req.ScheduleUpdate)
	v.discount(req.Discount)
	return v
}

func (v *review) rescheduled(campaign *catalog.Campaign, start, end wire.Time, now wire.Schedule, patch *wire.ScheduleUpdate) {
	if next := PatchedSchedule(now, patch); !reflect.DeepEqual(*next, now) && !next.Empty() {
		v.validity("", campaign, start, end, next)
	}
}

func patchedTime(now wire.Time, patch wire.Opt[wire.Time]) wire.Time {
	if patch.Set {
		return patch.Value
	}
	return now
}

func (svc *Offers) reviewCampaign(c *core.Call, req *wire.CampaignCreate) *review {
	v := svc.newReview(c, req.IgnoredLimit)
	campaign, start, end := &catalog.Campaign{TimeZone: req.TimeZone}, req.StartDate, req.ExpirationDate
	svc.ResolveDates(v.project, campaign, &start, &end)
	v.validity("", campaign, start, end, &req.Schedule)
	if req.Voucher != nil {
		v.discount(req.Voucher.Discount)
	}
	if req.Promotion != nil {
		campaign.Start, campaign.End = int64(start), int64(end)
		for i := range req.Promotion.Tiers {
			v.tier(fmt.Sprintf("promotion.tiers[%d].", i), campaign, &req.Promotion.Tiers[i])
		}
	}
	return v
}

func (svc *Offers) reviewCampaignUpdate(c *core.Call, now *catalog.Campaign, req *wire.CampaignUpdate) *review {
	v := svc.newReview(c, req.IgnoredLimit)
	v.rescheduled(&catalog.Campaign{TimeZone: req.TimeZone.Or(now.TimeZone)},
		patchedTime(wire.Time(now.Start), req.StartDate), patchedTime(wire.Time(now.End), req.ExpirationDate), RenderSchedule(now.Schedule),
		&wire.ScheduleUpdate{ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours})
	if req.Voucher != nil {
		v.discount(req.Voucher.Discount)
	}
	return v
}

func (svc *Offers) reviewTierUpdate(c *core.Call, id string, now *tierBody, req *wire.PromotionTierUpdate) *review {
	v, view := svc.newReview(c, req.IgnoredLimit), svc.core.Catalog.View()
	if d, ok := view.DocumentByRef(c.Caller.Project, catalog.DocumentTier, id); ok {
		v.rescheduled(view.Campaign(d.Campaign),
			patchedTime(wire.Time(now.Start), req.StartDate), patchedTime(wire.Time(now.End), req.ExpirationDate), RenderSchedule(now.Schedule),
			&wire.ScheduleUpdate{ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours})
	}
	if req.Action != nil {
		v.discount(req.Action.Discount)
	}
	return v
}

// ReviewGeneration reviews the terms that generated codes share.
func (svc *Offers) ReviewGeneration(c *core.Call, campaign *catalog.Campaign, req *wire.GenerateRequest) (notices []string, err error) {
	v := svc.reviewVoucher(c, campaign.ID, &wire.VoucherCreate{StartDate: req.StartDate, ExpirationDate: req.ExpirationDate, IgnoredLimit: req.IgnoredLimit})
	return v.notices, v.err
}

// ReviewImportRow checks a row for an ignored limit. Its dates are not checked: an import also
// carries the history of codes that can no longer apply.
func (svc *Offers) ReviewImportRow(c *core.Call, row *wire.VoucherImport) error {
	if row.IgnoredLimit == "" {
		return nil
	}
	return svc.newReview(c, row.IgnoredLimit).err
}

// ReviewEarningRule reviews a new rule at path. It disregards the program's dates, so that a
// program that was ended early can be copied or imported with all its rules.
func (svc *Offers) ReviewEarningRule(c *core.Call, path string, program *catalog.Campaign, req *wire.EarningRuleCreate) (notices []string, err error) {
	v := svc.newReview(c, req.IgnoredLimit)
	v.validity(path, &catalog.Campaign{TimeZone: program.TimeZone}, req.StartDate, req.ExpirationDate, &req.Schedule)
	return v.notices, v.err
}

// ReviewEarningRuleUpdate is ReviewEarningRule for an update of the rule now.
func (svc *Offers) ReviewEarningRuleUpdate(c *core.Call, program *catalog.Campaign, now *wire.EarningRule, req *wire.EarningRuleUpdate) (notices []string, err error) {
	v := svc.newReview(c, req.IgnoredLimit)
	v.rescheduled(&catalog.Campaign{TimeZone: program.TimeZone},
		patchedTime(now.StartDate, req.StartDate), patchedTime(now.ExpirationDate, req.ExpirationDate), now.Schedule, &req.ScheduleUpdate)
	return v.notices, v.err
}

// reviewRules checks the conditions of a validation rule. EncodeRule reports malformed ones.
func (svc *Offers) reviewRules(c *core.Call, text wire.Raw) *review {
	v := svc.newReview(c, "")
	if rules, err := promo.ReadRules(text, promo.Message{}); err == nil {
		if name := rules.Contradiction(); name != "" {
			v.defect(wire.KeyInvalidValidationRules, "rules", "can never be met: correct the contradictory conditions on "+name)
		}
	}
	return v
}

// annotate adds the notices to a successful response.
func (v *review) annotate(out *wire.Voucher, err error) (*wire.Voucher, error) {
	if err == nil {
		out.Notices = append(out.Notices, v.notices...)
	}
	return out, err
}
