package campaigns

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// monthsMax bounds duration_in_months to a century.
const monthsMax = 1200

// compileTerms validates a campaign's limits and reservation settings. It rejects measures that
// codes of voucherType never consume.
func (svc *Service) compileTerms(c *core.Call, voucherType string, t *wire.CampaignTerms) ([]catalog.Limit, error) {
	if err := svc.domain.CheckZone(c, wire.KeyInvalidCampaignParams, "time_zone", t.TimeZone); err != nil {
		return nil, err
	}
	if seconds, ok := t.SessionTTLMax.Get(); ok && (seconds < 1 || seconds > coupon.SessionSecondsMax) {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "session_ttl_max",
			fmt.Sprintf("must be from 1 to %d seconds", coupon.SessionSecondsMax))
	}
	if len(t.Limits) > catalog.LimitsMax {
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "limits", fmt.Sprintf("has more than %d limits", catalog.LimitsMax))
	}
	var out []catalog.Limit
	for i := range t.Limits {
		path := fmt.Sprintf("limits[%d]", i)
		l, err := svc.compileLimit(c, voucherType, path, &t.Limits[i])
		if err != nil {
			return nil, err
		}
		same := func(other catalog.Limit) bool { return slices.Equal(other.AppendIdentity(nil), l.AppendIdentity(nil)) }
		if j := slices.IndexFunc(out, same); j >= 0 {
			return nil, core.Field(c, wire.KeyInvalidCampaignParams, path, fmt.Sprintf("conflicts with limits[%d], which sets the same limit to a different value", j))
		}
		out = append(out, l)
	}
	return out, nil
}

func (svc *Service) compileLimit(c *core.Call, voucherType, path string, w *wire.CampaignLimit) (catalog.Limit, error) {
	out := catalog.Limit{Scope: w.Scope, Identifier: w.Identifier, Period: w.Period}
	bad := func(field, details string) (catalog.Limit, error) {
		return out, core.Field(c, wire.KeyInvalidCampaignParams, path+field, details)
	}
	for _, m := range render.LimitMeasures(w) {
		switch maximum, ok := m.Most.Get(); {
		case !ok:
		case out.Measure != "" && domain.Measures[out.Measure] < journal.MeasureUnits && domain.Measures[m.Name] >= journal.MeasureUnits:
			// Ignored, as by v1.2.0. Review.Limits reports it.
		case out.Measure != "":
			return bad("."+m.Name, "is a second measure; use a separate limit for each")
		case maximum < 1 || maximum > money.AmountMax:
			return bad("."+m.Name, "must be at least 1")
		default:
			out.Measure, out.Most = m.Name, maximum
		}
	}
	switch {
	case w.Scope == "":
		return bad(".scope", "is required")
	case w.Scope == wire.ScopePerIdentifier && w.Identifier == "":
		return bad(".identifier", "is required: the identifier to count by")
	case w.Scope != wire.ScopePerIdentifier && w.Identifier != "":
		return bad(".identifier", "is only allowed with "+wire.ScopePerIdentifier)
	case out.Measure == "":
		return bad("", "must have one of redemptions, discount_amount, gift_amount, order_amount, units, customers and duration_in_months")
	case out.Measure == wire.MeasureGiftAmount && voucherType != wire.VoucherGift,
		out.Measure == wire.MeasureDiscountAmount && voucherType != wire.VoucherDiscount,
		domain.Measures[out.Measure] >= journal.MeasureUnits && voucherType != wire.VoucherDiscount,
		out.Measure == wire.MeasureOrderAmount && voucherType == wire.VoucherLoyalty:
		return bad("."+out.Measure, "does not apply to codes of type "+voucherType)
	case out.Measure == wire.MeasureCustomers && w.Scope != wire.ScopePerCampaign && w.Scope != wire.ScopePerCode:
		return bad(".scope", "must be per_campaign or per_code to count customers")
	case out.Measure == wire.MeasureMonths && w.Scope != wire.ScopePerCustomerPerCampaign && w.Scope != wire.ScopePerCustomerPerCode:
		return bad(".scope", "must be per_customer_per_campaign or per_customer_per_code for a duration")
	case out.Measure == wire.MeasureMonths && out.Most > monthsMax:
		return bad("."+out.Measure, fmt.Sprintf("must be from 1 to %d", monthsMax))
	case (out.Measure == wire.MeasureCustomers || out.Measure == wire.MeasureMonths) && w.Period != "":
		return bad(".period", "is not allowed with customers or duration_in_months, which never reset")
	}
	if err := svc.compileBranchLimit(c, path, w, &out); err != nil {
		return out, err
	}
	return out, nil
}
