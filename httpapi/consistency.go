package httpapi

import (
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// headerDataAge says how old an answer may be that was allowed to be, in milliseconds.
const headerDataAge = "X-Data-Age"

// consistency reads whether an answer may be old. Unless a client says so, none is: whichever node
// is asked, it first makes sure that it has all that was acknowledged before.
func (x *exchange) consistency() error {
	args := x.http.QueryArgs()
	switch given := string(args.Peek("consistency")); given {
	case "", "strong":
		return nil
	case "stale":
	default:
		return refuseField(wire.KeyInvalidQueryParams, "consistency", "consistency has the unknown value "+strconv.Quote(given)+"; valid values: strong, stale")
	}
	age, known := x.server.engine.DataAge()
	if !known {
		return refuse(wire.KeyUnavailable, "This node has not caught up with the cluster since it started, so its replication lag is unknown")
	}
	x.call.Stale = true
	x.http.Response.Header.Set(headerDataAge, strconv.FormatInt(age.Milliseconds(), 10))
	return nil
}
