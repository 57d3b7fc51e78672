package declines

import (
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// branchesNamedMax bounds the stores listed in a decline.
const branchesNamedMax = 10

// BranchNames returns the names of the stores to which a campaign is restricted.
func (svc *Service) BranchNames(v catalog.View, m *catalog.Campaign) (open, closed []string) {
	for _, id := range m.Branches {
		d, _ := v.DocumentByRef(m.Project, catalog.DocumentBranch, id)
		if branch := svc.core.LocationContent(d); branch.Closed {
			closed = append(closed, branch.Name)
		} else {
			open = append(open, branch.Name)
		}
	}
	return open, closed
}

func (d Describer) validStoresMessage(m *catalog.Campaign) string {
	names, _ := d.svc.BranchNames(d.in.View, m)
	if len(names) == 0 {
		return "This code is only valid at stores that are closed"
	}
	if len(names) > branchesNamedMax {
		names = append(names[:branchesNamedMax], "…")
	}
	return "This code is only valid at these stores: " + strings.Join(names, ", ")
}

// nextOpenDetails describes when the code is next active.
func (d Describer) nextOpenDetails(p *pricing.Verdict) string {
	if len(p.Windows) == 0 {
		return "" // the schedule is unreadable
	}
	switch at, never := d.nextOpen(p, d.in.Now); {
	case never:
		return "It will not be active again before it expires"
	case at != 0:
		return "It is active again at " + coupon.FormatInstant(at)
	}
	return ""
}

// nextOpen returns the first time at or after from when all windows are open, or 0.
func (d Describer) nextOpen(p *pricing.Verdict, from int64) (at int64, never bool) {
	at, zone := from, d.in.ZoneOf(p.Campaign)
	for range opensStepsMax {
		next := at
		for _, w := range p.Windows {
			later, ok := w.Opens(next, w.Origin, zone)
			if !ok || later >= min(p.Facts.CampaignUntil, p.Look.View.Until) {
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
