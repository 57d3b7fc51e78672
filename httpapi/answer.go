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

// appender is an answer with an encoder of its own.
type appender interface {
	AppendJSON(dst []byte) []byte
}

// minimalAppender is an answer that knows Prefer: return=minimal.
type minimalAppender interface {
	appender
	AppendMinimal(dst []byte) []byte
}

// answer answers with what a method of the engine returned.
func (x *exchange) answer(out any, err error) error {
	if err != nil {
		return err
	}
	x.tellReplayed(out)
	switch out := out.(type) {
	case appender:
		return x.write(out)
	case *wire.Accepted: // a job does the work
		x.http.SetStatusCode(fasthttp.StatusAccepted)
	case *wire.Export:
		x.locate(out)
	}
	return x.json(out)
}

// tellReplayed says in a header, too, that nothing was done now: who pays an order in two parts without keys
// would take the second answer for another success.
func (x *exchange) tellReplayed(out any) {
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

// done answers 204, if a method of the engine did what was asked.
func (x *exchange) done(err error) error {
	if err != nil {
		return err
	}
	return x.noContent()
}

// write answers 200 into the response's own buffer, without a copy.
func (x *exchange) write(a appender) error {
	x.http.Response.Header.SetContentType(contentJSON)
	x.http.Response.SwapBody(a.AppendJSON(x.http.Response.SwapBody(nil)[:0]))
	return nil
}

// writePreferred is write for the answers that have a minimal form.
func (x *exchange) writePreferred(a minimalAppender) error {
	if !x.minimal {
		return x.write(a)
	}
	h := &x.http.Response.Header
	h.SetContentType(contentJSON)
	h.Set("Preference-Applied", "return=minimal")
	x.http.Response.SwapBody(a.AppendMinimal(x.http.Response.SwapBody(nil)[:0]))
	return nil
}

// json answers 200 with a type that has no encoder of its own. HTML is not escaped, so codes
// and names come back as they were sent.
func (x *exchange) json(v any) error {
	body, err := encodeJSON(v)
	if err != nil {
		return err
	}
	x.http.Response.Header.SetContentType(contentJSON)
	x.http.Response.SetBodyRaw(body)
	return nil
}

// noContent answers 204.
func (x *exchange) noContent() error {
	x.http.SetStatusCode(fasthttp.StatusNoContent)
	return nil
}

func encodeJSON(v any) ([]byte, error) {
	if m, ok := v.(json.Marshaler); ok {
		return m.MarshalJSON() // a list: the encoder would parse all of it again
	}
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(out.Bytes(), []byte("\n")), nil
}
