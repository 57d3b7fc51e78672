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
func (r *Redemption) spread() error {
	r.wanted, r.stacked = r.req.Redeemables, coupon.Hash{}
	for i := range r.wanted {
		if r.wanted[i].Object == wire.ObjectPromotionStack {
			return r.spreadStacks()
		}
	}
	return nil
}

func (r *Redemption) spreadStacks() error {
	var wanted []wire.Redeemable
	for i := range r.req.Redeemables {
		q := &r.req.Redeemables[i]
		if q.Object != wire.ObjectPromotionStack {
			wanted = append(wanted, *q)
			continue
		}
		if r.stacked.IsZero() {
			r.stacked = r.E.core.Secret.Hash(r.project.ID, coupon.DomainCode, []byte(q.ID))
		}
		d, _ := r.View.DocumentByRef(r.project.Ordinal, catalog.DocumentStack, q.ID)
		stack, ok := r.E.stacks.Of(d)
		if !ok {
			wanted = append(wanted, *q)
			continue
		}
		for _, id := range stack.Tiers {
			wanted = append(wanted, wire.Redeemable{Object: wire.ObjectPromotionTier, ID: id})
		}
	}
	if len(wanted) > wire.RedeemablesMax {
		return core.Field(r.C, wire.KeyInvalidPayload, "redeemables", fmt.Sprintf("has more than %d promotion tiers and vouchers, including those in stacks", wire.RedeemablesMax))
	}
	r.wanted = wanted
	return nil
}

// spreadAgain follows a stack that was changed since the last look.
func (r *Redemption) spreadAgain() error {
	if r.stacked.IsZero() {
		return nil
	}
	if err := r.findCodes(); err != nil {
		return err
	}
	r.queryCodes()
	return nil
}

// stackAnchor is what the key of a request with a stack belongs to.
func (r *Redemption) stackAnchor() anchor {
	a := r.E.anchorIn(r.group, r.stacked, r.id.Key)
	a.part = &r.Parts[0]
	return a
}

// several reports a request whose answer has a redemption that stands for all of them.
func (r *Redemption) several() bool {
	return len(r.Parts) > 1 || !r.stacked.IsZero() || r.replaces != nil || r.ofChange
}

// place names what of the request a code comes from.
func (r *Redemption) place(i int) string {
	if !r.stacked.IsZero() {
		return "redeemables"
	}
	return fmt.Sprintf("redeemables[%d]", i)
}
