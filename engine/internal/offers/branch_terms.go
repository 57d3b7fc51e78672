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

// What a campaign says of branches: where its codes hold, and what each branch may give. Both need a branch, which older
// nodes cannot have: so they never meet either.

const (
	// campaignBranchesMax bounds the branches that a campaign names: a redemption looks through them.
	campaignBranchesMax = 1000
	// branchesNamedMax is how many of them a refusal names.
	branchesNamedMax = 10
)

// compileBranches returns the ids of the branches that a request names by ids or source ids.
func (e *Offers) compileBranches(c *core.Call, refs []string) (ids []string, err error) {
	if len(refs) > campaignBranchesMax {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "branch_ids", fmt.Sprintf("has more than %d entries", campaignBranchesMax))
	}
	v := e.core.Catalog.View()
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

// patchBranches is what a change says of them. Nothing is said where none stays none, so that older nodes can read it.
func (e *Offers) patchBranches(c *core.Call, m *catalog.Campaign, said wire.Opt[[]string]) (catalog.Patch[[]string], error) {
	ids, err := e.compileBranches(c, said.Value)
	return PatchOf(wire.Opt[[]string]{Value: ids, Set: said.Set && len(ids)+len(m.Branches) > 0, Null: len(ids) == 0}), err
}

// compileBranchLimit keeps the branch that a limit is for as its identifier.
func (e *Offers) compileBranchLimit(c *core.Call, path string, w *wire.CampaignLimit, l *catalog.Limit) error {
	v := e.core.Catalog.View()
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

// limitOfBranch is a limit with ScopePerBranch as it holds for one, or nil. One that names the branch takes the place of that
// for all, and goes on with its count. What is redeemed in no branch counts as one more, whose id is "" here, and NoBranch in a limit.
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

// findSpot finds where the caller is, in the catalog that the request is evaluated with.
func (ld *loader) findSpot() (err error) {
	ld.at, err = ld.E.core.SpotOf(ld.C, ld.View)
	ld.branch, _ = spotIDs(ld.View, ld.at)
	return err
}

// isElsewhere reports a code that does not hold where the caller is. A customer on her own page, and the check of a
// campaign, are nowhere yet. What a list brings back after a restore has happened.
func (ld *loader) isElsewhere(p *redeemable) bool {
	if p.campaign == nil || len(p.campaign.Branches) == 0 || ld.assume.Campaign != nil || ld.req.Past || ld.listed() != nil {
		return false
	}
	if shopper := core.AsShopper(ld.C); shopper != nil && shopper.Entered && ld.readOnly {
		return false
	}
	if ld.assume.AnyChannel {
		open, _ := ld.branchNames(p.campaign)
		return len(open) == 0
	}
	return !slices.Contains(p.campaign.Branches, ld.branch)
}

// branchNames are those of the open branches of a campaign, and of the closed ones.
func (in *input) branchNames(m *catalog.Campaign) (open, closed []string) {
	for _, id := range m.Branches {
		d, _ := in.View.DocumentByRef(m.Project, catalog.DocumentBranch, id)
		if branch := in.E.core.SpotContent(d); branch.Closed {
			closed = append(closed, branch.Name)
		} else {
			open = append(open, branch.Name)
		}
	}
	return open, closed
}

// whereItHolds names the open branches of a campaign.
func (in *input) whereItHolds(m *catalog.Campaign) string {
	names, _ := in.branchNames(m)
	if len(names) == 0 {
		return "This code is only valid at stores that are closed"
	}
	if len(names) > branchesNamedMax {
		names = append(names[:branchesNamedMax], "…")
	}
	return "This code is only valid at these stores: " + strings.Join(names, ", ")
}

// BranchBudgets lists the open branches in which the codes of a campaign hold, with what each has taken of its limits.
func (e *Offers) BranchBudgets(ctx context.Context, c core.Call, campaign string) (*wire.List[wire.BranchBudget], error) {
	m, err := e.FindCampaign(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v, g := e.core.Catalog.View(), e.core.Shards[0] // one shard has such limits
	if err := e.core.Current(ctx, &c, g.Log); err != nil {
		return nil, err
	}
	zone, out := e.ZoneOf(ProjectOf(&c, v), m), EmptyList[wire.BranchBudget](wire.ListData)
	e.passPeriods(ctx, &c, g, m, zone)
	add := func(id, name string) {
		row := wire.BranchBudget{BranchID: id, Branch: name, Limits: []wire.LimitUsage{}}
		for i := range m.Limits {
			if l := limitOfBranch(m.Limits, &m.Limits[i], id); l != nil && l.Scope == wire.ScopePerBranch {
				row.Limits = append(row.Limits, e.usageOf(m, LimitAt(l, g.State.Now(), zone), id))
			}
		}
		out.Data = append(out.Data, row)
	}
	v.EachDocument(m.Project, catalog.DocumentBranch, func(d *catalog.Document) {
		if branch := e.core.SpotContent(d); !branch.Closed && (len(m.Branches) == 0 || slices.Contains(m.Branches, d.ID)) {
			add(d.ID, branch.Name)
		}
	})
	if len(m.Branches) == 0 {
		add("", "")
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

// usageOf is how much of a limit is taken. subject is as in TakeOf.
func (e *Offers) usageOf(c *catalog.Campaign, l *limit, subject string) wire.LimitUsage {
	take := e.TakeOf(l, &shard.CodeView{Campaign: c.Ordinal}, subject)
	m := e.core.Shards[0].State.LookTakes(nil, c.Ordinal, []shard.Take{take}, coupon.ID{}, coupon.Hash{})[0]
	out := wire.LimitUsage{CampaignLimit: renderLimit(l.Limit), Used: m.Used, Locked: m.Reserved, UsedUp: isUsedUp(c, l.Measure, l.Most, m.Used)}
	out.AllReserved = !out.UsedUp && isUsedUp(c, l.Measure, l.Most, m.Used+m.Reserved)
	if l.within.Until != coupon.ForEver {
		out.Until = wire.Time(l.within.Until)
	}
	return out
}
