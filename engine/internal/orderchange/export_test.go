package orderchange

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// BeginChange reads the order as ChangeOrder does, and finds no receipt for the request. finish does the rest.
func (svc *Service) BeginChange(ctx context.Context, c core.Call, ref string, req *wire.OrderChange) (finish func(*wire.RedeemResponse) error, err error) {
	x, err := svc.begin(ctx, &c, ref, req)
	return func(out *wire.RedeemResponse) error {
		if done, err := x.runFresh(ctx, out); done || err != nil {
			return err
		}
		return svc.ChangeOrder(ctx, c, ref, req, out)
	}, err
}
