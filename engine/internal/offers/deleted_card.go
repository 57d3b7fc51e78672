package offers

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
)

// A deleted gift card stays in what was owed on the days before. People who read that can trace it. For keys it is gone.

// findTraced is FindCode for lists of what has happened to a code.
func (e *Offers) findTraced(ctx context.Context, c *core.Call, ref string) (codeRef, *shard.Look, error) {
	if r, l := e.deletedCard(c, ref); l != nil {
		return r, l, core.StillAllowed(c, e.core.Catalog.View())
	}
	return e.FindCode(ctx, c, ref)
}

// deletedCard looks for one by its id: its text may be another card's by now. The look is nil if there is none that the caller traces.
func (e *Offers) deletedCard(c *core.Call, id string) (codeRef, *shard.Look) {
	if !strings.HasPrefix(id, coupon.PrefixVoucher) {
		return codeRef{}, nil
	}
	r, l := e.ResolveText(ProjectOf(c, e.core.Catalog.View()), id, nil), new(shard.Look)
	if r.Look(l); !r.Query.ByPlace || !e.tracesDeleted(c, &l.View) {
		return codeRef{}, nil
	}
	return r, l
}

// tracesDeleted reports a deleted gift card that the caller may still read about.
func (e *Offers) tracesDeleted(c *core.Call, v *shard.CodeView) bool {
	if c.Caller.Staff == 0 || !c.Caller.May(staff.Liability, staff.Read) {
		return false
	}
	known := v.CampaignCreatedIndex <= e.core.Catalog.View().Index() // a campaign that is still on its way looks like a deleted one
	return v.Found && v.Project == c.Caller.Project && v.IsGift && !v.InPoints() && known && e.Gone(v)
}
