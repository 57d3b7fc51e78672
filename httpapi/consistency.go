package httpapi

import (
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// headerDataAge reports the maximum age of a stale read, in milliseconds.
const headerDataAge = "X-Data-Age"

// consistency parses the consistency parameter. By default, reads on any node reflect all
// acknowledged writes.
func (x *exchange) consistency() error {
	args := x.http.QueryArgs()
	switch given := string(args.Peek("consistency")); given {
	case "", "strong":
		return nil
	case "stale":
	default:
		return rejectField(wire.KeyInvalidQueryParams, "consistency", "consistency has the unknown value "+strconv.Quote(given)+"; valid values: strong, stale")
	}
	age, known := x.server.engine.DataAge()
	if !known {
		return reject(wire.KeyUnavailable, "This node has not caught up with the cluster since it started, so its replication lag is unknown")
	}
	x.call.Stale = true
	x.http.Response.Header.Set(headerDataAge, strconv.FormatInt(age.Milliseconds(), 10))
	return nil
}
