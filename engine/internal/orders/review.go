package orders

import (
	"cmp"
	"fmt"
	"reflect"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Review finds defects in a well-formed request: an offer that can never apply, or a limit that
// would be ignored. A defect rejects the request.
type Review struct {
	e       *Service
	c       *core.Call
	Project *catalog.Project

	Err error // the first defect
}

// NewReview starts a review. ignoredLimit is the request's field of that name.
func (svc *Service) NewReview(c *core.Call, ignoredLimit string) *Review {
	v := &Review{e: svc, c: c, Project: domain.ProjectOf(c, svc.core.Catalog.View())}
	if ignoredLimit != "" {
		v.Defect(wire.KeyNotSupported, ignoredLimit, "is not supported and has no effect: remove it, or move it to metadata")
	}
	return v
}

func (v *Review) Defect(key, field, message string) {
	if v.Err == nil {
		v.Err = core.Field(v.c, key, field, message)
	}
}

// Discount checks the discount of a new offer, which may be nil.
func (v *Review) Discount(path string, d *wire.Discount) {
	if v.Err == nil {
		v.Err = v.e.domain.CheckTotalCap(v.c, d, path)
	}
}

// Limits reports a measure of format 4 that shares its entry with an older one.
func (v *Review) Limits(path string, limits []wire.CampaignLimit) {
	for i := range limits {
		older := false
		for _, m := range render.LimitMeasures(&limits[i]) {
			switch _, set := m.Most.Get(); {
			case set && domain.Measures[m.Name] < journal.MeasureUnits:
				older = true
			case set && older:
				v.Defect(wire.KeyNotSupported, fmt.Sprintf("%slimits[%d].%s", path, i, m.Name), "has no effect next to another measure: use a separate limit for each")
			}
		}
	}
}

// Validity checks that an offer is open at some time within its own dates and its campaign's, which
// may be nil. An offer that has merely expired is accepted, because migrations create those.
func (v *Review) Validity(path string, campaign *catalog.Campaign, start, end wire.Time, w *wire.Schedule) {
	if campaign == nil {
		campaign = new(catalog.Campaign)
	}
	v.e.domain.ResolveDates(v.Project, campaign, &start, &end)
	from, until := max(int64(start), campaign.Start), cmp.Or(int64(end), campaign.End)
	if campaign.End != 0 {
		until = min(until, campaign.End)
	}
	const outside = "is outside the dates of the campaign, so the offer can never apply"
	switch {
	case end != 0 && end <= start: // rejected when the offer is compiled
	case campaign.End != 0 && int64(start) >= campaign.End:
		v.Defect(wire.KeyInvalidPayload, path+"start_date", outside)
	case end != 0 && int64(end) <= campaign.Start:
		v.Defect(wire.KeyInvalidPayload, path+"expiration_date", outside)
	case !w.Empty():
		v.schedule(path, campaign, from, until, w)
	}
}

// schedule checks that the weekdays and hours include a time in [from, until). Zero is unbounded.
func (v *Review) schedule(path string, campaign *catalog.Campaign, from, until int64, w *wire.Schedule) {
	schedule, err := discount.ReadSchedule(w)
	if err != nil {
		return // rejected when the offer is compiled
	}
	weekly := discount.Schedule{Days: schedule.Days, Hours: schedule.Hours}
	if at, opens := weekly.Opens(from, from, v.e.domain.ZoneOf(v.Project, campaign)); opens && (until == 0 || at < until) {
		return
	}
	field := "validity_day_of_week"
	if len(schedule.Hours) > 0 {
		field = "validity_hours"
	}
	v.Defect(wire.KeyInvalidPayload, path+field, "includes no time on a valid day, so the offer can never apply")
}

func (v *Review) Tier(path string, campaign *catalog.Campaign, req *wire.PromotionTierCreate) {
	v.Limits(path, req.Limits)
	v.Validity(path, campaign, req.StartDate, req.ExpirationDate, &req.Schedule)
	if req.Action != nil {
		v.Discount(path+"action.", req.Action.Discount)
	}
}

func (v *Review) Rescheduled(campaign *catalog.Campaign, start, end wire.Time, now wire.Schedule, patch *wire.ScheduleUpdate) {
	if next := domain.PatchedSchedule(now, patch); !reflect.DeepEqual(*next, now) && !next.Empty() {
		v.Validity("", campaign, start, end, next)
	}
}
