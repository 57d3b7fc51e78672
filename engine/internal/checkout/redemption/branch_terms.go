package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A campaign can be restricted to stores and have per-store budgets.

// CampaignBranchesMax bounds a campaign's stores, which each redemption scans.
const CampaignBranchesMax = 1000

// LimitOfBranch returns a ScopePerBranch limit as it applies to one store, or nil. A store-specific
// limit overrides the general one and shares its counter. Redemptions outside any store count as
// one more store: "" here, NoBranch in a limit.
func LimitOfBranch(all []catalog.Limit, l *catalog.Limit, branch string) *catalog.Limit {
	branch = cmp.Or(branch, wire.NoBranch)
	replaces := func(own catalog.Limit) bool {
		return own.Scope == l.Scope && own.Identifier == branch && own.Period == l.Period && own.Measure == l.Measure
	}
	if l.Identifier != branch && (l.Identifier != "" || slices.ContainsFunc(all, replaces)) {
		return nil
	}
	counted := *l
	counted.Identifier = ""
	return &counted
}

// loadLocation resolves the caller's location in the loaded catalog version.
func (ld *loader) loadLocation() (err error) {
	ld.location, err = ld.Service.core.LocationOf(ld.Call, ld.View)
	ld.branch, _ = domain.LocationIDs(ld.View, ld.location)
	return err
}

// isWrongStore reports whether the code is invalid at the caller's store. Portal lookups and
// preflight checks have no location. Imported and reconciled redemptions have already happened.
func (ld *loader) isWrongStore(p *loadedCode) bool {
	if p.Campaign == nil || len(p.Campaign.Branches) == 0 || ld.assume.Campaign != nil || ld.req.Past || ld.reconciled() != nil {
		return false
	}
	if shopper := core.AsShopper(ld.Call); shopper != nil && shopper.InPortal && ld.readOnly {
		return false
	}
	if ld.assume.AnyChannel {
		open, _ := ld.Service.Declines.BranchNames(ld.View, p.Campaign)
		return len(open) == 0
	}
	return !slices.Contains(p.Campaign.Branches, ld.branch)
}

func (svc *Service) RenderLimitUsage(c *catalog.Campaign, l *offerterms.Limit, subject string) wire.LimitUsage {
	take := svc.domain.UsageFor(l, &tables.CodeView{Campaign: c.Ordinal}, subject)
	m := svc.core.Shards[0].State.LookTakes(nil, c.Ordinal, []shard.Take{take}, coupon.ID{}, coupon.Hash{})[0]
	out := wire.LimitUsage{CampaignLimit: render.Limit(l.Limit), Used: m.Used, Locked: m.Reserved, UsedUp: svc.IsUsedUp(c, l.Measure, l.Most, m.Used)}
	out.AllReserved = !out.UsedUp && svc.IsUsedUp(c, l.Measure, l.Most, m.Used+m.Reserved)
	if l.Within.Until != coupon.ForEver {
		out.From, out.Until = wire.Time(l.Within.From), wire.Time(l.Within.Until)
	}
	return out
}
