package domain

import (
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A start or expiration date without a time covers the whole day in the campaign's or project's
// time zone. In projects without WholeDays, both mean midnight UTC.

// resolveDates converts dates to instants.
func resolveDates(p *catalog.Project, zone *time.Location, start, end *wire.Time) {
	wholeDays := p.WholeDays
	if !wholeDays {
		zone = time.UTC
	}
	*start, *end = start.In(zone, false), end.In(zone, wholeDays)
}

// ResolveDates is resolveDates for a campaign's code. campaign is nil for a standalone code.
func (svc *Service) ResolveDates(p *catalog.Project, campaign *catalog.Campaign, start, end *wire.Time) {
	if !start.IsDay() && !end.IsDay() {
		return
	}
	if campaign == nil {
		campaign = &catalog.Campaign{}
	}
	resolveDates(p, svc.ZoneOf(p, campaign), start, end)
}
