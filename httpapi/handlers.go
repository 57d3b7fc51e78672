package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Generic handler helpers: each parses the request, calls one engine method and writes the result.

// handleBody decodes the body, calls the engine and writes the result.
func handleBody[Q, T any](x *exchange, call func(context.Context, engine.Call, *Q) (*T, error)) error {
	req, err := decode[Q, T](x)
	if err != nil {
		return err
	}
	return x.respond(call(x.ctx, x.call, req))
}

// pathRef returns the code or ID in the path, or "".
func (x *exchange) pathRef() (string, error) {
	if x.route.idName == "" {
		return x.codeParam()
	}
	return x.idParam()
}

func readOne[T any](x *exchange, read func(context.Context, engine.Call, string) (*T, error)) error {
	id, err := x.pathRef()
	if err != nil {
		return err
	}
	return x.respond(read(x.ctx, x.call, id))
}

// putOne updates the object in the path, or upserts from the body if the path has no ID.
func putOne[Q, T any](x *exchange, put func(context.Context, engine.Call, string, *Q) (*T, error)) error {
	id, err := x.pathRef()
	if err != nil {
		return err
	}
	return handleBody(x, func(ctx context.Context, c engine.Call, req *Q) (*T, error) { return put(ctx, c, id, req) })
}

func deleteOne(x *exchange, remove func(context.Context, engine.Call, string) error) error {
	id, err := x.pathRef()
	if err != nil {
		return err
	}
	return x.respondEmpty(remove(x.ctx, x.call, id))
}

// readWithin, putWithin and deleteWithin handle nested resources. param names the child's ID
// parameter.
func readWithin[T any](x *exchange, param string, read func(ctx context.Context, c engine.Call, within, id string) (*T, error)) error {
	id, err := x.pathParam(param)
	if err != nil {
		return err
	}
	return readOne(x, func(ctx context.Context, c engine.Call, within string) (*T, error) { return read(ctx, c, within, id) })
}

func putWithin[Q, T any](x *exchange, param string, put func(ctx context.Context, c engine.Call, within, id string, req *Q) (*T, error)) error {
	id, err := x.pathParam(param)
	if err != nil {
		return err
	}
	return putOne(x, func(ctx context.Context, c engine.Call, within string, req *Q) (*T, error) {
		return put(ctx, c, within, id, req)
	})
}

func deleteWithin(x *exchange, param string, remove func(ctx context.Context, c engine.Call, within, id string) error) error {
	id, err := x.pathParam(param)
	if err != nil {
		return err
	}
	return deleteOne(x, func(ctx context.Context, c engine.Call, within string) error { return remove(ctx, c, within, id) })
}

// handleQuery runs a query, unless parsing it failed, and writes the result.
func handleQuery[F, T any](x *exchange, q *query, filter F, call func(context.Context, engine.Call, F) (*T, error)) error {
	if q.err != nil {
		return q.err
	}
	return x.respond(call(x.ctx, x.call, filter))
}

func handleNestedQuery[F, T any](x *exchange, q *query, filter F, call func(context.Context, engine.Call, string, F) (*T, error)) error {
	id, err := x.pathRef()
	if err != nil {
		return err
	}
	return handleQuery(x, q, filter, func(ctx context.Context, c engine.Call, filter F) (*T, error) { return call(ctx, c, id, filter) })
}

func listAll[T any](x *exchange, list func(context.Context, engine.Call, queries.Page) (*wire.List[T], error)) error {
	q, page := x.catalogPage()
	return handleQuery(x, q, page, list)
}

func listWithin[T any](x *exchange, list func(context.Context, engine.Call, string, queries.Page) (*wire.List[T], error)) error {
	q, page := x.catalogPage()
	return handleNestedQuery(x, q, page, list)
}

func (x *exchange) catalogPage(orders ...string) (*query, queries.Page) {
	q := x.query()
	orders = append([]string{"updated_at", "name", "source_id", "price", "sku"}, orders...)
	return q, q.page(orders...).Between(q.instant("start_date"), q.instant("end_date"))
}
