package lists

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A deleted gift card remains in past liability reports, so team members who can read those can
// still look it up. API keys cannot.

// findCodeOrDeletedCard is FindCode for a code's history lists.
func (svc *Service) findCodeOrDeletedCard(ctx context.Context, c *core.Call, ref string) (domain.CodeRef, *shard.Look, error) {
	switch r, l, err := svc.DeletedCard(c, ref); {
	case err != nil:
		return r, l, err
	case l != nil:
		return r, l, core.StillAllowed(c, svc.core.Catalog.View())
	}
	return svc.domain.FindCode(ctx, c, ref)
}

// DeletedCard looks up a deleted card by ID, since its code may have been reused. The result is nil
// unless the caller may read it.
func (svc *Service) DeletedCard(c *core.Call, id string) (domain.CodeRef, *shard.Look, error) {
	if !strings.HasPrefix(id, coupon.PrefixVoucher) {
		return domain.CodeRef{}, nil, nil
	}
	r, l := svc.domain.ResolveText(domain.ProjectOf(c, svc.core.Catalog.View()), id, nil), new(shard.Look)
	if err := r.Lookup(l); err != nil || !r.Query.ByPlace || !svc.CanReadDeleted(c, &l.View) {
		return domain.CodeRef{}, nil, domain.WireError(c, err)
	}
	return r, l, nil
}

func (svc *Service) CanReadDeleted(c *core.Call, v *tables.CodeView) bool {
	if c.Caller.Staff == 0 || !c.Caller.May(staff.Liability, staff.Read) {
		return false
	}
	known := v.CampaignCreatedIndex <= svc.core.Catalog.View().Index() // a campaign not yet replicated looks deleted
	return v.Found && v.Project == c.Caller.Project && v.IsGift && !v.InPoints() && known && svc.domain.IsDeleted(v)
}
