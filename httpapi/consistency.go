package httpapi

import (
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// headerDataAge reports the estimated age of a stale read, in milliseconds.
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
	age, known := x.server.calls.dataAge()
	if !known {
		return reject(wire.KeyUnavailable, "This node has not caught up with the cluster since it started, so its replication lag is unknown")
	}
	x.useLocalState(age)
	return nil
}

// validationConsistency applies consistency=stale to a validation without a session. Call it after
// scheduling, so that the age includes the time in the queue and the fast path keeps the header.
//
// Earlier releases ignored the parameter on validations, so it never causes an error: an unknown
// value or an unknown age yields a consistent result.
func (x *exchange) validationConsistency(req *wire.RedeemRequest) {
	if req.Session != nil || !x.requestsStale() {
		return
	}

	if age, known := x.server.calls.dataAge(); known {
		x.useLocalState(age)
	}
}

func (x *exchange) requestsStale() bool {
	if x.fast != nil {
		return x.route.staleQuery
	}

	return string(x.http.QueryArgs().Peek("consistency")) == "stale"
}

func (x *exchange) useLocalState(age time.Duration) {
	x.call.Stale = true
	x.http.Response.Header.Set(headerDataAge, strconv.FormatInt(age.Milliseconds(), 10))
}
