package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The adapters in this file turn an engine method into a handler, so that a route which only calls
// the engine needs no function of its own. "ID" stands for the code or the first ID in the path.

// handler serves an authorized request.
type handler = func(*exchange) error

func withoutInput[T any](method func(Engine, context.Context, engine.Call) (*T, error)) handler {
	return func(x *exchange) error { return x.respond(method(x.server.engine, x.ctx, x.call)) }
}

func withBody[Q, T any](method func(Engine, context.Context, engine.Call, *Q) (*T, error)) handler {
	return func(x *exchange) error { return handleBody(x, bind1(x, method)) }
}

func byID[T any](method func(Engine, context.Context, engine.Call, string) (*T, error)) handler {
	return func(x *exchange) error { return readOne(x, bind1(x, method)) }
}

// byIDWithBody passes an empty ID if the path has none.
func byIDWithBody[Q, T any](method func(Engine, context.Context, engine.Call, string, *Q) (*T, error)) handler {
	return func(x *exchange) error { return putOne(x, bind2(x, method)) }
}

func deleteByID(method func(Engine, context.Context, engine.Call, string) error) handler {
	return func(x *exchange) error {
		return deleteOne(x, func(ctx context.Context, c engine.Call, id string) error {
			return method(x.server.engine, ctx, c, id)
		})
	}
}

func setEnabled[T any](method func(Engine, context.Context, engine.Call, string, bool) (*T, error), enabled bool) handler {
	return byID(func(e Engine, ctx context.Context, c engine.Call, id string) (*T, error) {
		return method(e, ctx, c, id, enabled)
	})
}

// byChildID passes the parent's ID and the path parameter param.
func byChildID[T any](param string, method func(Engine, context.Context, engine.Call, string, string) (*T, error)) handler {
	return func(x *exchange) error { return readWithin(x, param, bind2(x, method)) }
}

func byChildIDWithBody[Q, T any](param string, method func(Engine, context.Context, engine.Call, string, string, *Q) (*T, error)) handler {
	return func(x *exchange) error {
		return putWithin(x, param, func(ctx context.Context, c engine.Call, parent, id string, req *Q) (*T, error) {
			return method(x.server.engine, ctx, c, parent, id, req)
		})
	}
}

func deleteByChildID(param string, method func(Engine, context.Context, engine.Call, string, string) error) handler {
	return func(x *exchange) error {
		return deleteWithin(x, param, func(ctx context.Context, c engine.Call, parent, id string) error {
			return method(x.server.engine, ctx, c, parent, id)
		})
	}
}

func paged[T any](method func(Engine, context.Context, engine.Call, engine.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error { return listAll(x, bind1(x, method)) }
}

func pagedByID[T any](method func(Engine, context.Context, engine.Call, string, engine.Page) (*wire.List[T], error)) handler {
	return func(x *exchange) error { return listWithin(x, bind2(x, method)) }
}

func unpaged[T any](method func(Engine, context.Context, engine.Call) (*wire.List[T], error)) handler {
	return func(x *exchange) error {
		return wholeList(x, x.query(), func() (*wire.List[T], error) { return method(x.server.engine, x.ctx, x.call) })
	}
}

// bind1 binds a method with one argument after the call to the server's engine.
func bind1[A, R any](x *exchange, method func(Engine, context.Context, engine.Call, A) (R, error)) func(context.Context, engine.Call, A) (R, error) {
	return func(ctx context.Context, c engine.Call, a A) (R, error) { return method(x.server.engine, ctx, c, a) }
}

// bind2 is bind1 for two arguments.
func bind2[A, B, R any](x *exchange, method func(Engine, context.Context, engine.Call, A, B) (R, error)) func(context.Context, engine.Call, A, B) (R, error) {
	return func(ctx context.Context, c engine.Call, a A, b B) (R, error) {
		return method(x.server.engine, ctx, c, a, b)
	}
}
