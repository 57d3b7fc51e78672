package offers

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
)

// A deleted gift card remains in past liability reports, so team members who can read those can
// still look it up. API keys cannot.

// findTraced is FindCode for a code's history lists.
func (e *Offers) findTraced(ctx context.Context, c *core.Call, ref string) (codeRef, *shard.Look, error) {
	if r, l := e.deletedCard(c, ref); l != nil {
		return r, l, core.StillAllowed(c, e.core.Catalog.View())
	}
	return e.FindCode(ctx, c, ref)
}

// deletedCard looks up a deleted card by ID, since its code may have been reused. The result is nil
// unless the caller may read it.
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

func (e *Offers) tracesDeleted(c *core.Call, v *shard.CodeView) bool {
	if c.Caller.Staff == 0 || !c.Caller.May(staff.Liability, staff.Read) {
		return false
	}
	known := v.CampaignCreatedIndex <= e.core.Catalog.View().Index() // a campaign not yet replicated looks deleted
	return v.Found && v.Project == c.Caller.Project && v.IsGift && !v.InPoints() && known && e.Gone(v)
}
