package offers

import (
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// A promotion stack expands to its tiers. These may change before a retry, so the idempotency key
// is anchored to the stack's ID.

type stackBody struct {
	Name  string   `json:"name"`
	Tiers []string `json:"tiers"` // at least stackTiersMin IDs
}

// spread lists the requested redeemables, with stacks expanded.
func (ld *loader) spread() error {
	ld.wanted, ld.stacked = ld.req.Redeemables, coupon.Hash{}
	for i := range ld.wanted {
		if ld.wanted[i].Object == wire.ObjectPromotionStack {
			return ld.spreadStacks()
		}
	}
	return nil
}

func (ld *loader) spreadStacks() error {
	var wanted []wire.Redeemable
	for i := range ld.req.Redeemables {
		q := &ld.req.Redeemables[i]
		if q.Object != wire.ObjectPromotionStack {
			wanted = append(wanted, *q)
			continue
		}
		if ld.stacked.IsZero() {
			ld.stacked = ld.E.core.Secret.Hash(ld.project.ID, coupon.DomainCode, []byte(q.ID))
		}
		d, _ := ld.View.DocumentByRef(ld.project.Ordinal, catalog.DocumentStack, q.ID)
		stack, ok := ld.E.stacks.Of(d)
		if !ok {
			wanted = append(wanted, *q)
			continue
		}
		for _, id := range stack.Tiers {
			wanted = append(wanted, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: id})
		}
	}
	if len(wanted) > wire.RedeemablesMax {
		return core.Field(ld.C, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("has more than %d promotion tiers and vouchers, including those in stacks", wire.RedeemablesMax))
	}
	ld.wanted = wanted
	return nil
}

func (ld *loader) stackAnchor() anchor {
	a := ld.E.anchorIn(ld.group, ld.stacked, ld.id.Key)
	a.part = &ld.Codes[0]
	return a
}

// several reports whether the response has a parent redemption.
func (in *input) several() bool {
	return len(in.Codes) > 1 || !in.stacked.IsZero() || in.replaces != nil
}

// place returns the request field of the i-th code.
func (in *input) place(i int) string {
	if !in.stacked.IsZero() {
		return "redeemables"
	}
	return fmt.Sprintf("redeemables[%d]", i)
}
