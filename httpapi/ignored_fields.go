package httpapi

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/dryrun"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// headerIgnoredFields names the fields of a request that were accepted without effect.
	headerIgnoredFields   = "X-Scrip-Ignored-Fields"
	ignoredFieldsBytesMax = 256
)

// noResponse is the response type of a request that cannot contain an earlier response.
type noResponse struct{}

// decode reads a body whose type has no decoder of its own. The body may repeat fields of Response.
func decode[Request, Response any](x *exchange) (*Request, error) {
	return decodeJSON[Request, Response](x, x.body)
}

// decodeJSON is decode for a part of the request other than its body.
func decodeJSON[Request, Response any](x *exchange, text []byte) (*Request, error) {
	req := new(Request)

	ignored, err := wire.DecodeRequest[Response](text, req)
	if err != nil {
		return nil, err
	}

	if invalid := x.checkIgnored(req, ignored); invalid != nil {
		return nil, invalid
	}

	return req, nil
}

// withoutFields checks the body of a route that reads none of it. Voucherify accepts any body there.
func withoutFields(next handler) handler {
	return func(x *exchange) error {
		if _, err := decode[struct{}, noResponse](x); err != nil && !x.followsVoucherify() {
			return err
		}

		return next(x)
	}
}

// selfDecoding is a request type with a decoder of its own.
type selfDecoding interface{ IgnoredFields() []wire.IgnoredField }

// checkDecoded returns the error of a request's decoder, or else that of checkIgnored.
func (x *exchange) checkDecoded(req selfDecoding, err error) error {
	if err != nil {
		return err
	}

	if invalid := x.checkIgnored(req, req.IgnoredFields()); invalid != nil {
		return invalid
	}

	return nil
}

// checkIgnored rejects the first of a request's unknown fields that is not tolerated. It lists all others
// for the response header.
func (x *exchange) checkIgnored(req any, fields []wire.IgnoredField) *wire.FieldError {
	for _, field := range fields {
		if dryrun.IsName([]byte(field.Path)) {
			continue // see checkDryRun
		}

		isTolerated := field.IsKnown || x.toleratesOwnFields(req) && field.Resembles() == ""
		if !isTolerated {
			return field.Reject()
		}

		x.ignoredFields = withIgnoredField(x.ignoredFields, field.Path)
	}

	return nil
}

// toleratesOwnFields reports whether a request may have fields of the caller's own.
func (x *exchange) toleratesOwnFields(req any) bool {
	sale, ok := req.(interface{ FollowsPayment() bool })

	return ok && sale.FollowsPayment() || x.followsVoucherify()
}

func (x *exchange) followsVoucherify() bool {
	return x.server.engine.Domain.WhoseDefaults(x.call) == wire.DefaultsVoucherify
}

// checkIgnoredInBatch applies checkIgnored to each item, which fails on its own.
func (x *exchange) checkIgnoredInBatch(items []wire.BatchItem) {
	for i := range items {
		if item := &items[i]; item.Invalid == nil {
			item.Invalid = x.checkIgnored(item, item.IgnoredFields())
		}
	}
}

// withIgnoredField adds a path to the header's value, unless it is listed or does not fit.
func withIgnoredField(list, path string) string {
	const separator = ", "

	name := escapeFieldPath(path)
	if slices.Contains(strings.Split(list, separator), name) {
		return list
	}

	if list != "" {
		name = separator + name
	}

	if len(list)+len(name) > ignoredFieldsBytesMax {
		return list
	}

	return list + name
}

// escapeFieldPath percent-encodes everything but letters, digits and the punctuation of a path.
func escapeFieldPath(path string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.[]"

	escaped := make([]byte, 0, len(path))

	for _, c := range []byte(path) {
		if strings.IndexByte(plain, c) >= 0 {
			escaped = append(escaped, c)
		} else {
			escaped = fmt.Appendf(escaped, "%%%02X", c)
		}
	}

	return string(escaped)
}
