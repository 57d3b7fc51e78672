package redemption

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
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
func (p *loadedCode) addWindow(ld *loader, w window) {
	p.windows = append(p.windows, w)
	open, same := w.At(ld.Now, w.start, ld.zoneOf(p.Campaign))
	p.closed, p.from, p.until = p.closed || !open, max(p.from, same.From), min(p.until, same.Until)
}

// loadTerms loads the code's own terms. Unreadable ones, from a newer version, fail closed.
func (p *loadedCode) loadTerms(ld *loader) {
	terms, readable := p.storedTerms(ld)
	p.terms, p.closed = terms, p.closed || !readable
	if terms == nil || terms.CompiledSchedule == nil {
		return
	}
	start := p.Look.View.Created
	if p.Look.View.Mask&shard.SpecFrom != 0 {
		start = p.Look.View.From
	}
	p.addWindow(ld, window{terms.CompiledSchedule, start})
}

// storedTerms returns the code's own terms, or nil.
func (p *loadedCode) storedTerms(ld *loader) (terms *offerterms.CompiledTerms, readable bool) {
	if p.indexed != nil {
		return p.indexed.Tier.Terms, true
	}

	d := ld.Service.render.TermsOf(ld.View, ld.Project, p.Look.View.Code)
	if d == nil {
		return nil, true
	}

	return ld.Service.domain.Terms.Of(d)
}

// loadSchedule loads the campaign's schedule. An unreadable one, from a newer version, fails
// closed.
func (p *loadedCode) loadSchedule(ld *loader) {
	if len(p.Campaign.Schedule) == 0 {
		return
	}
	schedule, ok := ld.Service.schedules.of(p.Campaign)
	if p.closed = !ok; ok {
		p.addWindow(ld, window{schedule, scheduleStart(p.Campaign)})
	}
}

// scheduleStart returns the origin of a campaign's intervals.
func scheduleStart(c *catalog.Campaign) int64 { return cmp.Or(c.Start, c.Created) }

// nextOpenDetails describes when the code is next active.
func (ev *Evaluation) nextOpenDetails(p *Part) string {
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
func (ev *Evaluation) nextOpen(p *Part, from int64) (at int64, never bool) {
	at, zone := from, ev.zoneOf(p.Campaign)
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
