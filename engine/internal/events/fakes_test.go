package events

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// fakeAccess has no keys and drops notifications, unless a test sets its functions.
type fakeAccess struct {
	notify func(ctx context.Context, template, page string, values map[string]string)
	actsAs func(project uint32, key string) (core.Caller, bool)
}

func (f *fakeAccess) NotifyAdmins(ctx context.Context, _ uint32, template, page string, values map[string]string) {
	if f.notify != nil {
		f.notify(ctx, template, page, values)
	}
}

func (f *fakeAccess) ActsAs(project uint32, key string) (core.Caller, bool) {
	if f.actsAs == nil {
		return core.Caller{}, false
	}
	return f.actsAs(project, key)
}

// noLoyalty has no referrals or cards.
type noLoyalty struct{}

func (noLoyalty) ReferredBy(context.Context, *core.Call, *wire.CustomEvent, coupon.ID) (*journal.Referred, error) {
	return nil, nil
}

func (noLoyalty) CardNamed(context.Context, *core.Call, *wire.CustomEvent, coupon.ID) (*journal.CodePlace, error) {
	return nil, nil
}
