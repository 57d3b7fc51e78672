package test

import (
	"context"
	"reflect"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/events/automation"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

// Engine is an engine.Engine with its components exposed, so that tests can inspect state and
// drive background work.
type Engine struct {
	*engine.Engine
	cfg *Config

	base          *bootstrap.Base
	core          *core.Core
	node          *node.Node
	domain        *domain.Service
	customers     *customers.Service
	orderState    *orderstate.Service
	redemption    *redemption.Service
	qualification *qualification.Service
	orders        *orders.Service
	vouchers      *vouchers.Service
	campaigns     *campaigns.Service
	reports       *reports.Service
	publications  *publications.Service
	loyalty       *loyalty.Loyalty
	bulk          *bulk.Bulk
	access        *access.Service
	events        *events.Events
	automation    *automation.Service
}

// Open is engine.Open for an Engine.
func Open(cfg Config) (*Engine, error) {
	e, err := engine.Open(cfg)
	if err != nil {
		return nil, err
	}
	return &Engine{
		Engine:        e,
		cfg:           privateField[Config](e, "cfg"),
		base:          *privateField[*bootstrap.Base](e, "base"),
		core:          *privateField[*core.Core](e, "core"),
		node:          *privateField[*node.Node](e, "node"),
		domain:        *privateField[*domain.Service](e, "domain"),
		customers:     *privateField[*customers.Service](e, "customers"),
		orderState:    *privateField[*orderstate.Service](e, "orderState"),
		redemption:    *privateField[*redemption.Service](e, "redemption"),
		qualification: *privateField[*qualification.Service](e, "qualification"),
		orders:        *privateField[*orders.Service](e, "orders"),
		vouchers:      *privateField[*vouchers.Service](e, "vouchers"),
		campaigns:     *privateField[*campaigns.Service](e, "campaigns"),
		reports:       *privateField[*reports.Service](e, "reports"),
		publications:  *privateField[*publications.Service](e, "publications"),
		loyalty:       *privateField[*loyalty.Loyalty](e, "loyalty"),
		bulk:          *privateField[*bulk.Bulk](e, "bulk"),
		access:        *privateField[*access.Service](e, "access"),
		events:        *privateField[*events.Events](e, "events"),
		automation:    *privateField[*automation.Service](e, "automation"),
	}, nil
}

// Status returns the node's status.
func (e *Engine) Status() opsapi.Status { return e.Services().Status() }

// afterBarrier returns a service's method enclosed in a request, as a route would call it. The method
// must take a context first, and return an error last.
func afterBarrier[F any](node *core.Core, method F) F {
	fn := reflect.ValueOf(method)

	return reflect.MakeFunc(fn.Type(), func(args []reflect.Value) (results []reflect.Value) {
		var call Call
		if len(args) > 1 {
			call, _ = reflect.TypeAssert[Call](args[1])
		}

		ctx, err := node.BeginRequest(args[0].Interface().(context.Context), &call)
		if err == nil {
			args[0] = reflect.ValueOf(ctx)
			results = fn.Call(args)
			err, _ = reflect.TypeAssert[error](results[len(results)-1])
			err = node.EndRequest(ctx, &call, err)
		}

		for i := len(results); i < fn.Type().NumOut(); i++ {
			results = append(results, reflect.Zero(fn.Type().Out(i)))
		}
		results[len(results)-1] = reflect.ValueOf(&err).Elem()

		return results
	}).Interface().(F)
}

// nodeConfig returns the node settings, some of which only tests set.
func nodeConfig(c *Config) *node.Config { return privateField[node.Config](c, "node") }

// disableQueueTimeout keeps a busy machine from rejecting queued commands.
func disableQueueTimeout(c *Config) { *privateField[time.Duration](c, "queueAge") = time.Hour }

// privateField returns the address of an unexported field of *owner, and panics if its name or type
// is wrong. It keeps test hooks out of the public API.
func privateField[T any](owner any, name string) *T {
	f := reflect.ValueOf(owner).Elem().FieldByName(name)
	return reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Interface().(*T)
}
