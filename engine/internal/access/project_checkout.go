package access

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// patchDefaults applies a change of defaults to body and p. An unchanged value is omitted: clients
// echo it.
func (e *Service) patchDefaults(ctx context.Context, c *core.Call, p *catalog.Project, name string, body *catalog.UpdateProject) error {
	if name == "" || name == domain.DefaultsName(p) {
		return nil
	}

	if err := e.admitDefaults(ctx, c, name); err != nil {
		return err
	}

	p.Defaults, body.Defaults = name, catalog.Set(name)
	body.Stacking.NoEffect = catalog.Set(domain.DefaultsOf(p).NoEffect)

	return nil
}

// admitDefaults checks the defaults that a project is about to get.
func (e *Service) admitDefaults(ctx context.Context, c *core.Call, name string) error {
	switch name {
	case wire.DefaultsScrip:
		return removedValue(c, "defaults", wire.Defaults202701+" or "+wire.DefaultsVoucherify)
	case wire.DefaultsVoucherify:
		if err := e.core.Require(ctx, feature.VoucherifyDefaults); err != nil {
			return core.Replication(c, err)
		}
	}

	return nil
}

// patchSessionSeconds omits an unchanged value, like patchDefaults.
func patchSessionSeconds(c *core.Call, p *catalog.Project, requested wire.Opt[int64]) (patch catalog.Patch[int64], err error) {
	switch seconds := requested.Or(coupon.SessionSecondsDefault); {
	case !requested.Set && !requested.Null, seconds == domain.SessionSecondsOf(p):
		return patch, nil
	case seconds < 1 || seconds > coupon.SessionSecondsMax:
		return patch, core.Field(c, wire.KeyInvalidPayload, "session_ttl_max", fmt.Sprintf("must be from 1 to %d seconds", coupon.SessionSecondsMax))
	default:
		return catalog.Set(seconds), nil
	}
}
