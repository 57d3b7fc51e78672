package offers

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// scheduleCache keeps the schedules of campaigns as they are evaluated.
type scheduleCache struct {
	core.Decoded[catalog.Campaign, promo.Schedule]
}

// of returns the schedule of a campaign that has one. False: it cannot be read.
func (s *scheduleCache) of(c *catalog.Campaign) (*promo.Schedule, bool) {
	return s.Find(c, func() (promo.Schedule, error) {
		var w wire.Schedule
		if err := json.Unmarshal(c.Schedule, &w); err != nil {
			return promo.Schedule{}, err
		}
		return promo.ReadSchedule(&w)
	})
}

// window is when something is open. Its intervals begin to count at start.
type window struct {
	*promo.Schedule
	start int64
}

// follow finds out whether a window is open, and how long that stays so. All must be.
func (p *redeemable) follow(ld *loader, w window) {
	p.windows = append(p.windows, w)
	open, same := w.At(ld.Now, w.start, ld.zoneOf(p.campaign))
	p.closed, p.from, p.until = p.closed || !open, max(p.from, same.From), min(p.until, same.Until)
}

// followTerms finds what the code says for itself beside its campaign. Terms that cannot be read,
// since a later version wrote them, open nothing.
func (p *redeemable) followTerms(ld *loader) {
	p.terms = nil
	d := ld.E.TermsOf(ld.View, ld.project, p.Look.View.Code)
	if d == nil {
		return
	}
	terms, ok := ld.E.terms.of(d)
	if p.closed = p.closed || !ok; !ok {
		return
	}
	if p.terms = terms; terms.schedule == nil {
		return
	}
	start := p.Look.View.Created
	if p.Look.View.Mask&shard.SpecFrom != 0 {
		start = p.Look.View.From
	}
	p.follow(ld, window{terms.schedule, start})
}

// followSchedule finds out whether the campaign is open, and how long that stays so. One
// that cannot be read, since a later version wrote it, opens nothing.
func (p *redeemable) followSchedule(ld *loader) {
	if len(p.campaign.Schedule) == 0 {
		return
	}
	schedule, ok := ld.E.schedules.of(p.campaign)
	if p.closed = !ok; ok {
		p.follow(ld, window{schedule, scheduleStart(p.campaign)})
	}
}

// ScheduleShown is a schedule in the words of the API.
func ScheduleShown(text json.RawMessage) wire.Schedule {
	if len(text) == 0 {
		return wire.Schedule{}
	}
	var w wire.Schedule
	if json.Unmarshal(text, &w) != nil {
		return wire.Schedule{}
	}
	return w
}

// scheduleStart is when the intervals of a campaign begin to count.
func scheduleStart(c *catalog.Campaign) int64 { return cmp.Or(c.Start, c.Created) }

// CompileSchedule checks a schedule and brings it into the catalog's form.
func CompileSchedule(c *core.Call, w *wire.Schedule) (json.RawMessage, error) {
	if w.Empty() {
		return nil, nil
	}
	if _, err := promo.ReadSchedule(w); err != nil {
		return nil, core.AsWire(c, err)
	}
	text, err := json.Marshal(w)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return text, nil
}

// patchSchedule changes the parts of a schedule that the request names.
func patchSchedule(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) (patch catalog.Patch[json.RawMessage], err error) {
	said := wire.ScheduleUpdate{ValidityTimeframe: req.ValidityTimeframe, ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours}
	if !SaysSchedule(&said) {
		return patch, nil
	}
	text, err := CompileSchedule(c, PatchedSchedule(ScheduleShown(campaign.Schedule), &said))
	if text == nil {
		return catalog.Clear[json.RawMessage](), err
	}
	return catalog.Set(text), err
}

func SaysSchedule(req *wire.ScheduleUpdate) bool {
	return req.ValidityTimeframe.Set || req.ValidityDayOfWeek.Set || req.ValidityHours.Set
}

// PatchedSchedule is a schedule with the parts that an update names.
func PatchedSchedule(w wire.Schedule, req *wire.ScheduleUpdate) *wire.Schedule {
	if frame := &req.ValidityTimeframe; frame.Set {
		if w.ValidityTimeframe = &frame.Value; frame.Null {
			w.ValidityTimeframe = nil
		}
	}
	if req.ValidityDayOfWeek.Set {
		w.ValidityDayOfWeek = req.ValidityDayOfWeek.Value
	}
	if hours := &req.ValidityHours; hours.Set {
		if w.ValidityHours = &hours.Value; hours.Null {
			w.ValidityHours = nil
		}
	}
	return &w
}

// opensAgain says when all windows of a code are open next.
func (ev *Evaluation) opensAgain(p *part) string {
	if len(p.windows) == 0 {
		return "" // what it says of that cannot be read
	}
	switch at, never := ev.nextOpen(p, ev.Now); {
	case never:
		return "It will not be active again before it expires"
	case at != 0:
		return "It is active again at " + coupon.FormatInstant(at)
	}
	return ""
}

// nextOpen is the first instant, from one on, at which all windows of a code are open; 0 where none was found.
func (ev *Evaluation) nextOpen(p *part, from int64) (at int64, never bool) {
	at, zone := from, ev.zoneOf(p.campaign)
	for range opensStepsMax {
		next := at
		for _, w := range p.windows {
			later, ok := w.Opens(next, w.start, zone)
			if !ok || later >= min(p.facts.CampaignUntil, p.Look.View.Until) {
				return 0, true
			}
			next = later
		}
		if next == at {
			return at, false
		}
		at = next
	}
	return 0, false
}

// opensStepsMax bounds the search for an instant at which several windows are open.
const opensStepsMax = 100
