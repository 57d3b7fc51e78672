package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// The adapters in this file turn a service method into a handler, so that a route which only calls
// a service needs no function of its own. "ID" stands for the code or the first ID in the path.

// handler serves an authorized request.
type handler = func(*exchange) error

func withoutInput[T any](method func(context.Context, engine.Call) (*T, error)) handler {
	return func(x *exchange) error { return x.respond(method(x.ctx, x.call)) }
}

func withBody[Q, T any](method func(context.Context, engine.Call, *Q) (*T, error)) handler {
	return func(x *exchange) error { return handleBody(x, method) }
}

func byID[T any](method func(context.Context, engine.Call, string) (*T, error)) handler {
	return func(x *exchange) error { return readOne(x, method) }
}

// byIDWithBody passes an empty ID if the path has none.
func byIDWithBody[Q, T any](method func(context.Context, engine.Call, string, *Q) (*T, error)) handler {
	return func(x *exchange) error { return putOne(x, method) }
}

func deleteByID(method func(context.Context, engine.Call, string) error) handler {
	return func(x *exchange) error { return deleteOne(x, method) }
}

func setEnabled[T any](method func(context.Context, engine.Call, string, bool) (*T, error), enabled bool) handler {
	return byID(func(ctx context.Context, c engine.Call, id string) (*T, error) {
		return method(ctx, c, id, enabled)
	})
}

// byChildID passes the parent's ID and the path parameter param.
func byChildID[T any](param string, method func(context.Context, engine.Call, string, string) (*T, error)) handler {
	return func(x *exchange) error { return readWithin(x, param, method) }
}

func byChildIDWithBody[Q, T any](param string, method func(context.Context, engine.Call, string, string, *Q) (*T, error)) handler {
	return func(x *exchange) error { return putWithin(x, param, method) }
}

func deleteByChildID(param string, method func(context.Context, engine.Call, string, string) error) handler {
	return func(x *exchange) error { return deleteWithin(x, param, method) }
}

func paged[T any](method func(context.Context, engine.Call, queries.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error { return listAll(x, method) }
}

func pagedByID[T any](method func(context.Context, engine.Call, string, queries.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error { return listWithin(x, method) }
}

func unpaged[T any](method func(context.Context, engine.Call) (*wire.List[T], error)) handler {
	return func(x *exchange) error {
		return wholeList(x, x.query(), func() (*wire.List[T], error) { return method(x.ctx, x.call) })
	}
}
