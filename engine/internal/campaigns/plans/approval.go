package plans

import (
	"cmp"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// checkApproval rejects a stored plan that is outdated, or needs an approval that the call lacks.
func (svc *Service) checkApproval(c *core.Call, v catalog.View, plan *catalog.Document, h *header, changes []catalog.PromotionChange) error {
	review, err := svc.review(c, v, changes, h.RaisesPrice)
	if err != nil {
		return err
	}

	kept, err := v.KeptRows(plan)
	if err != nil {
		return core.AsWire(c, err)
	}

	if basisWithKept(v, review.Basis, kept) != h.Basis {
		return errOutdated(c)
	}

	// Once approved, the stored plan is applied, whichever call created it.
	if c.Ask != nil {
		c.Ask.Again = core.Repeat{Route: "POST /v1/promotion-plans/{planId}/apply", Params: map[string]string{"planId": plan.ID}}
	}

	return svc.vouchers.CheckApproval(c, &core.PendingChange{Basis: h.Basis, RequestSubject: wire.RequestSubject{
		Kind:  review.Kind,
		About: wire.RequestAbout{Type: wire.ObjectPromotionPlan, ID: plan.ID, Name: cmp.Or(h.Job.File.Name, "Promotion plan")},
		Changes: []wire.RequestChange{
			vouchers.ChangeTo("new_promotions", h.Counts.New),
			vouchers.ChangeTo("changed_promotions", h.Counts.Changed),
			vouchers.ChangeTo("ended_promotions", h.Counts.Ended),
		},
	}})
}

// freshness caches IsStale for one view, because waiting requests are polled.
type freshness struct {
	mu      sync.Mutex
	index   uint64
	isStale bool
}

// IsStale reports whether a plan can no longer be applied as it was previewed.
func (svc *Service) IsStale(v catalog.View, project uint32, id string) bool {
	plan, found := findPlan(v, project, id)
	if !found || isApplied(plan) {
		return true
	}

	cached, _ := svc.freshness.Find(plan, func() (freshness, error) { return freshness{}, nil })

	cached.mu.Lock()
	defer cached.mu.Unlock()

	if cached.index != v.Index() {
		cached.index, cached.isStale = v.Index(), !svc.hasBasis(v, plan)
	}

	return cached.isStale
}

// hasBasis reports whether a plan is readable, and the state that it depends on is unchanged.
func (svc *Service) hasBasis(v catalog.View, plan *catalog.Document) bool {
	h, changes, err := readChanges(v, plan)
	if err != nil {
		return false
	}

	review, err := svc.campaigns.ReviewPlan(v, catalog.Releases{}, changes)
	kept, keptErr := v.KeptRows(plan)

	return err == nil && keptErr == nil && basisWithKept(v, review.Basis, kept) == h.Basis
}
