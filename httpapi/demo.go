package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// demoService controls the sample shop's flash sale.
type demoService interface {
	Status(ctx context.Context, c engine.Call) (*wire.Demo, error)
	Start(ctx context.Context, c engine.Call) (*wire.Demo, error)
}

func demoRoutes() []route {
	return []route{
		{method: get, path: "/v1/demo", name: "demo.get", access: accessRead, area: staff.Offers, data: dataNone, priority: priorityNormal, barrier: barrierInHandler, body: bodyNone, handle: getDemo},
		{method: post, path: "/v1/demo/flash-sale", name: "demo.flash_sale", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalBlocks, priority: priorityNormal, body: bodyNone, handle: startDemoSale},
	}
}

// getDemo handles GET /v1/demo.
func getDemo(x *exchange) error {
	if x.server.demo == nil {
		return x.json(&wire.Demo{Object: "demo"})
	}

	return x.afterBarrier(func(x *exchange) error { return x.respond(x.server.demo.Status(x.ctx, x.call)) })
}

// startDemoSale handles POST /v1/demo/flash-sale.
func startDemoSale(x *exchange) error {
	if x.server.demo == nil {
		return reject(wire.KeyNotFound, "The sample sale requires scrip serve --demo")
	}
	return x.respond(x.server.demo.Start(x.ctx, x.call))
}
