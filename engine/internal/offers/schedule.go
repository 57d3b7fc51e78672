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

type scheduleCache struct {
	core.Decoded[catalog.Campaign, promo.Schedule]
}

// of returns a campaign's decoded schedule, or false if it is unreadable.
func (s *scheduleCache) of(c *catalog.Campaign) (*promo.Schedule, bool) {
	return s.Find(c, func() (promo.Schedule, error) {
		var w wire.Schedule
		if err := json.Unmarshal(c.Schedule, &w); err != nil {
			return promo.Schedule{}, err
		}
		return promo.ReadSchedule(&w)
	})
}

// window is a schedule whose intervals count from start.
type window struct {
	*promo.Schedule
	start int64
}

// addWindow adds a window and narrows the interval in which the open state is valid.
func (p *redeemable) addWindow(ld *loader, w window) {
	p.windows = append(p.windows, w)
	open, same := w.At(ld.Now, w.start, ld.zoneOf(p.campaign))
	p.closed, p.from, p.until = p.closed || !open, max(p.from, same.From), min(p.until, same.Until)
}

// loadTerms loads the code's own terms. Unreadable ones, from a newer version, fail closed.
func (p *redeemable) loadTerms(ld *loader) {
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
	p.addWindow(ld, window{terms.schedule, start})
}

// loadSchedule loads the campaign's schedule. An unreadable one, from a newer version, fails
// closed.
func (p *redeemable) loadSchedule(ld *loader) {
	if len(p.campaign.Schedule) == 0 {
		return
	}
	schedule, ok := ld.E.schedules.of(p.campaign)
	if p.closed = !ok; ok {
		p.addWindow(ld, window{schedule, scheduleStart(p.campaign)})
	}
}

// RenderSchedule decodes a stored schedule.
func RenderSchedule(text json.RawMessage) wire.Schedule {
	if len(text) == 0 {
		return wire.Schedule{}
	}
	var w wire.Schedule
	if json.Unmarshal(text, &w) != nil {
		return wire.Schedule{}
	}
	return w
}

// scheduleStart returns the origin of a campaign's intervals.
func scheduleStart(c *catalog.Campaign) int64 { return cmp.Or(c.Start, c.Created) }

// CompileSchedule validates and encodes a schedule.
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

func patchSchedule(c *core.Call, campaign *catalog.Campaign, req *wire.CampaignUpdate) (patch catalog.Patch[json.RawMessage], err error) {
	requested := wire.ScheduleUpdate{ValidityTimeframe: req.ValidityTimeframe, ValidityDayOfWeek: req.ValidityDayOfWeek, ValidityHours: req.ValidityHours}
	if !UpdatesSchedule(&requested) {
		return patch, nil
	}
	text, err := CompileSchedule(c, PatchedSchedule(RenderSchedule(campaign.Schedule), &requested))
	if text == nil {
		return catalog.Clear[json.RawMessage](), err
	}
	return catalog.Set(text), err
}

func UpdatesSchedule(req *wire.ScheduleUpdate) bool {
	return req.ValidityTimeframe.Set || req.ValidityDayOfWeek.Set || req.ValidityHours.Set
}

// PatchedSchedule applies a partial update to w.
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

// nextOpenDetails describes when the code is next active.
func (ev *Evaluation) nextOpenDetails(p *part) string {
	if len(p.windows) == 0 {
		return "" // the schedule is unreadable
	}
	switch at, never := ev.nextOpen(p, ev.Now); {
	case never:
		return "It will not be active again before it expires"
	case at != 0:
		return "It is active again at " + coupon.FormatInstant(at)
	}
	return ""
}

// nextOpen returns the first time at or after from when all windows are open, or 0.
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

// opensStepsMax bounds that search.
const opensStepsMax = 100
