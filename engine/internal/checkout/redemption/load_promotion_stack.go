package redemption

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// expandRedeemables lists the requested redeemables, with stacks expanded.
func (ld *loader) expandRedeemables() error {
	ld.requested, ld.stackID = ld.req.Redeemables, coupon.Hash{}
	for i := range ld.requested {
		if ld.requested[i].Object == wire.ObjectPromotionStack {
			return ld.expandStacks()
		}
	}
	return nil
}

func (ld *loader) expandStacks() error {
	var wanted []wire.Redeemable
	for i := range ld.req.Redeemables {
		q := &ld.req.Redeemables[i]
		if q.Object != wire.ObjectPromotionStack {
			wanted = append(wanted, *q)
			continue
		}
		if ld.stackID.IsZero() {
			ld.stackID = ld.Service.core.Secret.Hash(ld.Project.ID, coupon.DomainCode, []byte(q.ID))
		}
		d, _ := ld.View.DocumentByRef(ld.Project.Ordinal, catalog.DocumentStack, q.ID)
		stack, ok := ld.Service.domain.Stacks.Of(d)
		if !ok {
			wanted = append(wanted, *q)
			continue
		}
		for _, id := range stack.Tiers {
			wanted = append(wanted, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: id})
		}
	}
	if len(wanted) > wire.RedeemablesMax {
		return core.Field(ld.Call, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("has more than %d promotion tiers and vouchers, including those in stacks", wire.RedeemablesMax))
	}
	ld.requested = wanted
	return nil
}

func (ld *loader) stackAnchor() anchor {
	a := ld.Service.anchorIn(ld.Group, ld.stackID, ld.id.Key)
	a.part = &ld.Codes[0]
	return a
}

// isStacked reports whether the response has a parent redemption.
func (in *requestState) isStacked() bool {
	namesSeveral := len(in.Codes) > 1 || !in.stackID.IsZero()
	describesOrder := in.replaces != nil || in.isKeyedByOrder() || in.isEmptyReport

	return namesSeveral || describesOrder
}
