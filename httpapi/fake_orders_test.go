package httpapi

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func (f *fake) Orders(_ context.Context, c engine.Call, q engine.OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	return &wire.List[wire.OrderCalculated]{DataRef: wire.ListOrders}, f.saw(c, "Orders", fmt.Sprintf("%+v", q))
}
