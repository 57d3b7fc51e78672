package redemption

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

type scheduleCache struct {
	core.Decoded[catalog.Campaign, discount.Schedule]
}

// of returns a campaign's decoded schedule, or false if it is unreadable.
func (s *scheduleCache) of(c *catalog.Campaign) (*discount.Schedule, bool) {
	return s.Find(c, func() (discount.Schedule, error) {
		var w wire.Schedule
		if err := json.Unmarshal(c.Schedule, &w); err != nil {
			return discount.Schedule{}, err
		}
		return discount.ReadSchedule(&w)
	})
}

// addWindow adds a window and narrows the interval in which the open state is valid.
func (p *loadedCode) addWindow(ld *loader, w pricing.Window) {
	p.Windows = append(p.Windows, w)
	open, same := w.At(ld.Now, w.Origin, ld.zoneOf(p.Campaign))
	p.Closed, p.From, p.Until = p.Closed || !open, max(p.From, same.From), min(p.Until, same.Until)
}

// loadTerms loads the code's own terms. Unreadable ones, from a newer version, fail closed.
func (p *loadedCode) loadTerms(ld *loader) {
	terms, readable := p.storedTerms(ld)
	p.Terms, p.Closed = terms, p.Closed || !readable
	if terms == nil || terms.CompiledSchedule == nil {
		return
	}
	start := p.Look.View.Created
	if p.Look.View.Mask&tables.SpecFrom != 0 {
		start = p.Look.View.From
	}
	p.addWindow(ld, pricing.Window{Schedule: terms.CompiledSchedule, Origin: start})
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
	if p.Closed = !ok; ok {
		p.addWindow(ld, pricing.Window{Schedule: schedule, Origin: scheduleStart(p.Campaign)})
	}
}

// scheduleStart returns the origin of a campaign's intervals.
func scheduleStart(c *catalog.Campaign) int64 { return cmp.Or(c.Start, c.Created) }
