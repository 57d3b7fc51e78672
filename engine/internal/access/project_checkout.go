package access

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// patchDefaults applies a change of defaults to body and p. An unchanged value is omitted: clients
// echo it.
//
// Defaults that enable a refund setting write it, so that no later stage needs to know them. Leaving
// those defaults keeps the setting.
func patchDefaults(p *catalog.Project, input string, body *catalog.UpdateProject) {
	if input == "" || input == domain.DefaultsName(p) {
		return
	}

	before := domain.DefaultsOf(p)

	p.Defaults, body.Defaults = domain.StoredDefaults(input), catalog.Set(input)
	if p.Defaults == "" {
		body.Defaults = catalog.Clear[string]()
	}

	after := domain.DefaultsOf(p)

	if after.NoEffect != before.NoEffect {
		body.Stacking.NoEffect = catalog.Set(after.NoEffect)
	}

	if after.Repricing != "" {
		body.Repricing = catalog.Set(after.Repricing)
	}

	if after.CancelRollsBack {
		body.CancelRollsBack = catalog.Set(true)
	}
}

// patchCheckout adds the settings of reservations and refunds to body. It follows patchDefaults, whose
// values it overrides.
func patchCheckout(c *core.Call, p *catalog.Project, req *wire.ProjectUpdate, body *catalog.UpdateProject) (err error) {
	defaults := domain.DefaultsOf(p)

	if req.CancelRollsBack.Set || req.CancelRollsBack.Null {
		body.CancelRollsBack = catalog.Set(req.CancelRollsBack.Or(defaults.CancelRollsBack))
	}

	if req.Repricing.Set || req.Repricing.Null {
		body.Repricing, err = patchRepricing(c, p, req.Repricing.Or(cmp.Or(defaults.Repricing, wire.RepricingFresh)))
		if err != nil {
			return err
		}
	}

	if req.PriceLists.Set || req.PriceLists.Null {
		body.NewestPriceList, err = patchPriceLists(c, p, req.PriceLists.Or(wire.PriceListsLowest))
		if err != nil {
			return err
		}
	}

	if req.SessionTTLMax.Set || req.SessionTTLMax.Null {
		body.SessionSeconds, err = patchSessionSeconds(c, p, req.SessionTTLMax.Or(coupon.SessionSecondsDefault))
	}

	return err
}

// patchRepricing omits an unchanged value, like patchDefaults.
func patchRepricing(c *core.Call, p *catalog.Project, value string) (patch catalog.Patch[string], err error) {
	switch value {
	case repricingOf(p):
		return patch, nil
	case wire.RepricingFresh:
		return catalog.Clear[string](), nil
	case wire.RepricingAsSold:
		return catalog.Set(value), nil
	}

	return patch, core.Field(c, wire.KeyInvalidPayload, "repricing", "must be fresh or as_sold")
}

func repricingOf(p *catalog.Project) string { return cmp.Or(p.Repricing, wire.RepricingFresh) }

// patchPriceLists omits an unchanged value, like patchDefaults.
func patchPriceLists(c *core.Call, p *catalog.Project, value string) (patch catalog.Patch[bool], err error) {
	switch value {
	case domain.PriceListsOf(p):
		return patch, nil
	case wire.PriceListsLowest, wire.PriceListsNewest:
		return catalog.Set(value == wire.PriceListsNewest), nil
	}

	return patch, core.Field(c, wire.KeyInvalidPayload, "price_lists", "must be lowest or newest")
}

// patchSessionSeconds omits an unchanged value, like patchDefaults.
func patchSessionSeconds(c *core.Call, p *catalog.Project, seconds int64) (patch catalog.Patch[int64], err error) {
	switch {
	case seconds < 1 || seconds > coupon.SessionSecondsMax:
		return patch, core.Field(c, wire.KeyInvalidPayload, "session_ttl_max", fmt.Sprintf("must be from 1 to %d seconds", coupon.SessionSecondsMax))
	case seconds == domain.SessionSecondsOf(p):
		return patch, nil
	}

	return catalog.Set(seconds), nil
}
