package campaigns

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// compileBranches resolves store IDs and source IDs to IDs.
func (svc *Service) compileBranches(c *core.Call, refs []string) (ids []string, err error) {
	if len(refs) > redemption.CampaignBranchesMax {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "branch_ids", fmt.Sprintf("has more than %d entries", redemption.CampaignBranchesMax))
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

// patchBranches returns the patch for a campaign's stores. It is unset if the list stays empty.
func (svc *Service) patchBranches(c *core.Call, m *catalog.Campaign, requested wire.Opt[[]string]) (catalog.Patch[[]string], error) {
	ids, err := svc.compileBranches(c, requested.Value)
	return domain.PatchOf(wire.Opt[[]string]{Value: ids, Set: requested.Set && len(ids)+len(m.Branches) > 0, Null: len(ids) == 0}), err
}

// compileBranchLimit stores a limit's store ID as its identifier.
func (svc *Service) compileBranchLimit(c *core.Call, path string, w *wire.CampaignLimit, l *catalog.Limit) error {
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

// BranchBudgets lists the open stores where a campaign is valid, with each store's limit usage.
func (svc *Service) BranchBudgets(ctx context.Context, c core.Call, campaign string) (*wire.List[wire.BranchBudget], error) {
	m, err := svc.domain.FindCampaign(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	v, g := svc.core.Catalog.View(), svc.core.Shards[0] // these limits require a single shard
	zone, out := svc.domain.ZoneOf(domain.ProjectOf(&c, v), m), lists.EmptyList[wire.BranchBudget](wire.ListData)
	svc.redemption.AdvancePeriods(ctx, &c, g, m, zone)
	add := func(id, name string) {
		row := wire.BranchBudget{BranchID: id, Branch: name, Limits: []wire.LimitUsage{}}
		for i := range m.Limits {
			if l := redemption.LimitOfBranch(m.Limits, &m.Limits[i], id); l != nil && l.Scope == wire.ScopePerBranch {
				row.Limits = append(row.Limits, svc.redemption.RenderLimitUsage(m, offerterms.LimitAt(l, g.State.Now(), zone), id))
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
