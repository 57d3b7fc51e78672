package offers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A campaign can be restricted to stores and have per-store budgets. Both require a store, which
// older nodes cannot have, so they never see either.

const (
	// campaignBranchesMax bounds a campaign's stores, which each redemption scans.
	campaignBranchesMax = 1000
	// branchesNamedMax bounds the stores listed in a decline.
	branchesNamedMax = 10
)

// compileBranches resolves store IDs and source IDs to IDs.
func (svc *Offers) compileBranches(c *core.Call, refs []string) (ids []string, err error) {
	if len(refs) > campaignBranchesMax {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "branch_ids", fmt.Sprintf("has more than %d entries", campaignBranchesMax))
	}
	v := svc.core.Catalog.View()
	for _, ref := range refs {
		d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentBranch, ref)
		if !ok {
			return nil, core.MissingRef(c, "branch", ref, "branch_ids")
		}
		if !slices.Contains(ids, d.ID) {
			ids = append(ids, d.ID)
		}
	}
	return ids, nil
}

// patchBranches returns the patch for a campaign's stores. It is unset if the list stays empty, so
// that older nodes can decode the command.
func (svc *Offers) patchBranches(c *core.Call, m *catalog.Campaign, requested wire.Opt[[]string]) (catalog.Patch[[]string], error) {
	ids, err := svc.compileBranches(c, requested.Value)
	return PatchOf(wire.Opt[[]string]{Value: ids, Set: requested.Set && len(ids)+len(m.Branches) > 0, Null: len(ids) == 0}), err
}

// compileBranchLimit stores a limit's store ID as its identifier.
func (svc *Offers) compileBranchLimit(c *core.Call, path string, w *wire.CampaignLimit, l *catalog.Limit) error {
	v := svc.core.Catalog.View()
	d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentBranch, w.BranchID)
	switch {
	case w.Scope != wire.ScopePerBranch && w.BranchID != "":
		return core.Field(c, wire.KeyInvalidCampaignParams, path+".branch_id", "is only allowed with "+wire.ScopePerBranch)
	case w.Scope == wire.ScopePerBranch && v.CountDocuments(c.Caller.Project, catalog.DocumentBranch) == 0:
		return core.Field(c, wire.KeyInvalidCampaignParams, path+".scope", "requires a store, but the project has none")
	case w.BranchID == wire.NoBranch:
		l.Identifier = wire.NoBranch
	case w.BranchID != "" && !ok:
		return core.MissingRef(c, "branch", w.BranchID, path+".branch_id")
	case ok:
		l.Identifier = d.ID
	}
	return nil
}

// limitOfBranch returns a ScopePerBranch limit as it applies to one store, or nil. A store-specific
// limit overrides the general one and shares its counter. Redemptions outside any store count as
// one more store: "" here, NoBranch in a limit.
func limitOfBranch(all []catalog.Limit, l *catalog.Limit, branch string) *catalog.Limit {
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
	ld.location, err = ld.E.core.LocationOf(ld.C, ld.View)
	ld.branch, _ = locationIDs(ld.View, ld.location)
	return err
}

// isWrongStore reports whether the code is invalid at the caller's store. Portal lookups and
// preflight checks have no location. Imported and reconciled redemptions have already happened.
func (ld *loader) isWrongStore(p *redeemable) bool {
	if p.campaign == nil || len(p.campaign.Branches) == 0 || ld.assume.Campaign != nil || ld.req.Past || ld.reconciled() != nil {
		return false
	}
	if shopper := core.AsShopper(ld.C); shopper != nil && shopper.InPortal && ld.readOnly {
		return false
	}
	if ld.assume.AnyChannel {
		open, _ := ld.branchNames(p.campaign)
		return len(open) == 0
	}
	return !slices.Contains(p.campaign.Branches, ld.branch)
}

func (in *input) branchNames(m *catalog.Campaign) (open, closed []string) {
	for _, id := range m.Branches {
		d, _ := in.View.DocumentByRef(m.Project, catalog.DocumentBranch, id)
		if branch := in.E.core.LocationContent(d); branch.Closed {
			closed = append(closed, branch.Name)
		} else {
			open = append(open, branch.Name)
		}
	}
	return open, closed
}

func (in *input) validStoresMessage(m *catalog.Campaign) string {
	names, _ := in.branchNames(m)
	if len(names) == 0 {
		return "This code is only valid at stores that are closed"
	}
	if len(names) > branchesNamedMax {
		names = append(names[:branchesNamedMax], "…")
	}
	return "This code is only valid at these stores: " + strings.Join(names, ", ")
}

// BranchBudgets lists the open stores where a campaign is valid, with each store's limit usage.
func (svc *Offers) BranchBudgets(ctx context.Context, c core.Call, campaign string) (*wire.List[wire.BranchBudget], error) {
	m, err := svc.FindCampaign(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v, g := svc.core.Catalog.View(), svc.core.Shards[0] // these limits require a single shard
	if err := svc.core.AwaitReadIndex(ctx, &c, g.Log); err != nil {
		return nil, err
	}
	zone, out := svc.ZoneOf(ProjectOf(&c, v), m), EmptyList[wire.BranchBudget](wire.ListData)
	svc.advancePeriods(ctx, &c, g, m, zone)
	add := func(id, name string) {
		row := wire.BranchBudget{BranchID: id, Branch: name, Limits: []wire.LimitUsage{}}
		for i := range m.Limits {
			if l := limitOfBranch(m.Limits, &m.Limits[i], id); l != nil && l.Scope == wire.ScopePerBranch {
				row.Limits = append(row.Limits, svc.renderLimitUsage(m, LimitAt(l, g.State.Now(), zone), id))
			}
		}
		out.Data = append(out.Data, row)
	}
	v.EachDocument(m.Project, catalog.DocumentBranch, func(d *catalog.Document) {
		if branch := svc.core.LocationContent(d); !branch.Closed && (len(m.Branches) == 0 || slices.Contains(m.Branches, d.ID)) {
			add(d.ID, branch.Name)
		}
	})
	if len(m.Branches) == 0 {
		add("", "")
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

func (svc *Offers) renderLimitUsage(c *catalog.Campaign, l *limit, subject string) wire.LimitUsage {
	take := svc.UsageFor(l, &shard.CodeView{Campaign: c.Ordinal}, subject)
	m := svc.core.Shards[0].State.LookTakes(nil, c.Ordinal, []shard.Take{take}, coupon.ID{}, coupon.Hash{})[0]
	out := wire.LimitUsage{CampaignLimit: renderLimit(l.Limit), Used: m.Used, Locked: m.Reserved, UsedUp: isUsedUp(c, l.Measure, l.Most, m.Used)}
	out.AllReserved = !out.UsedUp && isUsedUp(c, l.Measure, l.Most, m.Used+m.Reserved)
	if l.within.Until != coupon.ForEver {
		out.Until = wire.Time(l.within.Until)
	}
	return out
}
