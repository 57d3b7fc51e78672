package httpapi

import (
	"bytes"
	"encoding/json"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

const (
	contentJSON = "application/json; charset=utf-8"
	contentCSV  = "text/csv; charset=utf-8"
	contentSSE  = "text/event-stream; charset=utf-8"
)

type appender interface {
	AppendJSON(dst []byte) []byte
}

// minimalAppender is a response that supports Prefer: return=minimal.
type minimalAppender interface {
	appender
	AppendMinimal(dst []byte) []byte
}

// respond writes the result of an engine call.
func (x *exchange) respond(out any, err error) error {
	if err != nil {
		return err
	}
	x.setReplayedHeader(out)
	switch out := out.(type) {
	case appender:
		return x.write(out)
	case *wire.Accepted:
		x.http.SetStatusCode(fasthttp.StatusAccepted)
	case *wire.Export:
		x.resolveExportURL(out)
	}
	return x.json(out)
}

// setReplayedHeader flags a replay in a header. A client paying an order in two parts without
// idempotency keys could otherwise mistake it for a second success.
func (x *exchange) setReplayedHeader(out any) {
	if isReplayed(out) {
		x.http.Response.Header.Set("Idempotent-Replayed", "true")
	}
}

func isReplayed(out any) bool {
	switch out := out.(type) {
	case *wire.RedeemResponse:
		return out.Replayed()
	case *wire.Return:
		return out.Replayed
	case *wire.Rollback:
		return out.Replayed
	case *wire.RollbacksResponse:
		return out.Parent != nil && out.Parent.Replayed || out.Parent == nil && len(out.Rollbacks) > 0 && out.Rollbacks[0].Replayed
	case *wire.BalanceResponse:
		return out.Replayed
	case *wire.PointsChanged:
		return out.Replayed
	case *wire.Publication:
		return out.Replayed
	case *wire.Accepted:
		return out.Replayed
	}
	return false
}

// respondEmpty responds with 204 if err is nil.
func (x *exchange) respondEmpty(err error) error {
	if err != nil {
		return err
	}
	return x.noContent()
}

// write encodes a directly into the response buffer.
func (x *exchange) write(a appender) error {
	x.http.Response.Header.SetContentType(contentJSON)
	x.http.Response.SwapBody(a.AppendJSON(x.http.Response.SwapBody(nil)[:0]))
	return nil
}

// writePreferred is like write but honors Prefer: return=minimal.
func (x *exchange) writePreferred(a minimalAppender) error {
	if !x.minimal {
		return x.write(a)
	}
	return x.writeMinimal(a.AppendMinimal)
}

// pricedCart is the response to a validation or redemption.
type pricedCart interface {
	minimalAppender
	AppendMinimalWithOrder(dst []byte) []byte
}

// writeCart is writePreferred for a request that can expand its order.
func (x *exchange) writeCart(req *wire.RedeemRequest, out pricedCart) error {
	if x.minimal && req.Options.ExpandsOrder() {
		return x.writeMinimal(out.AppendMinimalWithOrder)
	}

	return x.writePreferred(out)
}

func (x *exchange) writeMinimal(appendTo func(dst []byte) []byte) error {
	h := &x.http.Response.Header
	h.SetContentType(contentJSON)
	h.Set("Preference-Applied", "return=minimal")
	x.http.Response.SwapBody(appendTo(x.http.Response.SwapBody(nil)[:0]))
	return nil
}

// json writes v without HTML escaping, so codes and names round-trip unchanged.
func (x *exchange) json(v any) error {
	body, err := encodeJSON(v)
	if err != nil {
		return err
	}
	x.http.Response.Header.SetContentType(contentJSON)
	x.http.Response.SetBodyRaw(body)
	return nil
}

func (x *exchange) noContent() error {
	x.http.SetStatusCode(fasthttp.StatusNoContent)
	return nil
}

func encodeJSON(v any) ([]byte, error) {
	if m, ok := v.(json.Marshaler); ok {
		return m.MarshalJSON() // the encoder would reparse the whole list
	}
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(out.Bytes(), []byte("\n")), nil
}
