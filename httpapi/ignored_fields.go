package httpapi

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/dryrun"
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
	req := new(Request)

	ignored, err := wire.DecodeRequest[Response](x.body, req)
	if err != nil {
		return nil, err
	}

	if invalid := x.checkIgnored(ignored); invalid != nil {
		return nil, invalid
	}

	return req, nil
}

// withoutFields checks the body of a route that reads none of it. Only a strict project needs valid JSON.
func withoutFields(next handler) handler {
	return func(x *exchange) error {
		if _, err := decode[struct{}, noResponse](x); err != nil && x.rejectsUnknownFields() {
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

	if invalid := x.checkIgnored(req.IgnoredFields()); invalid != nil {
		return invalid
	}

	return nil
}

// checkIgnored rejects the first of a request's unknown fields if the project is strict. It lists
// all others for the response header.
func (x *exchange) checkIgnored(fields []wire.IgnoredField) *wire.FieldError {
	for _, field := range fields {
		if field.Path == dryrun.Name {
			continue // see checkDryRun
		}

		if !field.IsKnown && x.rejectsUnknownFields() {
			return field.Reject()
		}

		x.ignoredFields = withIgnoredField(x.ignoredFields, field.Path)
	}

	return nil
}

func (x *exchange) rejectsUnknownFields() bool {
	return x.server.engine.Defaults(x.call) == wire.Defaults202701
}

// checkIgnoredInBatch applies checkIgnored to each item, which fails on its own.
func (x *exchange) checkIgnoredInBatch(items []wire.BatchItem) {
	for i := range items {
		if item := &items[i]; item.Invalid == nil {
			item.Invalid = x.checkIgnored(item.IgnoredFields())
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
