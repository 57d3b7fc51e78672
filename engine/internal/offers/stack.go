package offers

import (
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// A promotion stack stands for its tiers, which take its place in the request. It may change
// between an attempt and its retry. So the key of a request with a stack belongs to the name of
// the stack, whatever is in it.

// stackBody is the content of a promotion stack.
type stackBody struct {
	Name  string   `json:"name"`
	Tiers []string `json:"tiers"` // ids, at least stackTiersMin of them
}

// spread finds what is to be redeemed: what the request names, of stacks their tiers.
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

// stackAnchor is what the key of a request with a stack belongs to.
func (ld *loader) stackAnchor() anchor {
	a := ld.E.anchorIn(ld.group, ld.stacked, ld.id.Key)
	a.part = &ld.Codes[0]
	return a
}

// several reports a request whose answer has a redemption that stands for all of them.
func (in *input) several() bool {
	return len(in.Codes) > 1 || !in.stacked.IsZero() || in.replaces != nil
}

// place names what of the request a code comes from.
func (in *input) place(i int) string {
	if !in.stacked.IsZero() {
		return "redeemables"
	}
	return fmt.Sprintf("redeemables[%d]", i)
}
