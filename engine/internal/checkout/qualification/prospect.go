package qualification

import (
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Prospect reports a code's purchase requirements and any decline reason that is independent of
// cart and store. id is a code's ID, or a campaign's for a code it could issue. Customer checks are
// skipped if customer is "".
func (svc *Service) Prospect(ctx context.Context, c core.Call, id, customer string) (*wire.ExplainedRedeemable, error) {
	req := new(wire.RedeemRequest)
	if customer != "" {
		req.Customer = &wire.Customer{ID: customer}
	}
	q, err := svc.NewQualifier(ctx, &c, req, pricing.Assumptions{AnyOrder: true, AnyChannel: true, AnyCustomer: customer == ""})
	if err != nil {
		return nil, err
	}
	defer q.Release()
	for _, area := range []staff.Area{staff.Try, staff.Customers} {
		if !c.Caller.May(area, staff.Read) && (area == staff.Try || customer != "") {
			return nil, core.Fail(&c, wire.KeyForbidden, "The API key requires the scope "+area.String())
		}
	}
	offer, ok := q.offerByID(id)
	if ok {
		if _, err := q.Try(ctx, &offer); err != nil {
			return nil, err
		}
	}
	if !ok || !q.Last.Verdicts[0].Exists {
		return nil, core.Missing(&c, offer.Object(), id)
	}
	all := q.Last.ExplainCode(&q.Last.Verdicts[0])
	out := &wire.ExplainedRedeemable{Code: id, Checks: q.obstacles(all.Checks), Terms: all.Terms}
	if out.Valid = len(out.Checks) == 0; !out.Valid {
		out.Key = out.Checks[0].Key
	}
	return out, nil
}

// offerByID accepts no code text, so it cannot be used for guessing.
func (q Qualifier) offerByID(id string) (Offer, bool) {
	if _, ok := q.svc.core.Secret.ParseID(coupon.PrefixVoucher, id); ok {
		return Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectVoucher, ID: id}}, Ref: q.svc.domain.ResolveText(q.Project, id, nil)}, true
	}
	if c, ok := q.View.CampaignByRef(q.Project.Ordinal, id); ok && !offerterms.IsPromotion(c) {
		return q.svc.offerOf(c), true
	}
	return Offer{requested: [1]wire.Redeemable{{Object: wire.ObjectCampaign}}}, false
}

// obstacles returns the failed checks, except those due to omitted input.
func (q Qualifier) obstacles(checks []wire.ExplainCheck) []wire.ExplainCheck {
	holds := false // the enclosing rule passed, although a branch of an "or" may fail
	return slices.DeleteFunc(checks, func(c wire.ExplainCheck) bool {
		passed, known := c.Passed.Get()
		if strings.HasPrefix(c.Name, declines.RuleCheckPrefix) {
			holds = passed
		}
		unsaid := c.Key == wire.KeyMissingOrder || c.Key == wire.KeyMissingAmount ||
			q.assume.AnyCustomer && (c.Key == wire.KeyMissingCustomer || c.Name == coupon.NotTheHolder.String())
		return passed || !known || unsaid || c.Need != nil && holds
	})
}
