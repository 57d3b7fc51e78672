package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// Most handlers are one line out of the functions below: they read what the path, the query and the body say,
// ask one method of the engine, and answer with what it returns.

// answered answers with what a method of the engine makes of the body.
func answered[Q, T any](x *exchange, ask func(context.Context, engine.Call, *Q) (*T, error)) error {
	req, err := decode[Q](x)
	if err != nil {
		return err
	}
	return x.answer(ask(x.ctx, x.call, req))
}

// named returns what the path names: a code, or the id of something else; "" where it names nothing.
func (x *exchange) named() (string, error) {
	if x.route.idName == "" {
		return x.codeParam()
	}
	return x.idParam()
}

// readOne answers with what the engine says of the object that the path names.
func readOne[T any](x *exchange, read func(context.Context, engine.Call, string) (*T, error)) error {
	id, err := x.named()
	if err != nil {
		return err
	}
	return x.answer(read(x.ctx, x.call, id))
}

// putOne changes the object that the path names. Where it names none, the body says which, or
// makes a new one.
func putOne[Q, T any](x *exchange, put func(context.Context, engine.Call, string, *Q) (*T, error)) error {
	id, err := x.named()
	if err != nil {
		return err
	}
	return answered(x, func(ctx context.Context, c engine.Call, req *Q) (*T, error) { return put(ctx, c, id, req) })
}

func deleteOne(x *exchange, remove func(context.Context, engine.Call, string) error) error {
	id, err := x.named()
	if err != nil {
		return err
	}
	return x.done(remove(x.ctx, x.call, id))
}

// readWithin, putWithin and deleteWithin are the same for an object below the one that the path names
// first. param has the id of the lower one.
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

// found answers with what the engine finds for a query, if all of it could be read.
func found[F, T any](x *exchange, q *query, find F, ask func(context.Context, engine.Call, F) (*T, error)) error {
	if q.err != nil {
		return q.err
	}
	return x.answer(ask(x.ctx, x.call, find))
}

// foundWithin is found for what belongs to the object that the path names.
func foundWithin[F, T any](x *exchange, q *query, find F, ask func(context.Context, engine.Call, string, F) (*T, error)) error {
	id, err := x.named()
	if err != nil {
		return err
	}
	return found(x, q, find, func(ctx context.Context, c engine.Call, find F) (*T, error) { return ask(ctx, c, id, find) })
}

// listAll answers with a page of a list.
func listAll[T any](x *exchange, list func(context.Context, engine.Call, engine.Page) (*wire.List[T], error)) error {
	q, page := x.catalogPage()
	return found(x, q, page, list)
}

// listWithin is listAll for what belongs to the object that the path names.
func listWithin[T any](x *exchange, list func(context.Context, engine.Call, string, engine.Page) (*wire.List[T], error)) error {
	q, page := x.catalogPage()
	return foundWithin(x, q, page, list)
}

func (x *exchange) catalogPage() (*query, engine.Page) {
	q := x.query()
	return q, q.page("updated_at", "name", "source_id", "price", "sku").Between(q.instant("start_date"), q.instant("end_date"))
}
