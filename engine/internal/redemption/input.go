package redemption

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/wire"
)

// Input is everything that the evaluator reads. The loader fills it for each attempt.
type Input struct {
	Service *Service // for the caches of decoded catalog objects
	Call    *core.Call
	req     *wire.RedeemRequest
	assume  Assumptions
	// quote prices the request without charging for it. Codes that its order has already redeemed
	// are priced again instead of being treated as earlier payments.
	quote bool

	View    catalog.View
	Project *catalog.Project
	rules   *wire.StackingRules
	partial bool   // declined codes are omitted instead of failing the request
	Now     int64  // Unix milliseconds
	branch  string // the ID of the caller's store

	Codes   []loadedCode // in request order
	stackID coupon.Hash  // of the request's first promotion stack, if any

	Customer         customers.CustomerRef
	profile          *profileCache   // decrypted when a rule first needs it
	orderHistory     customerHistory // the customer's order history
	session          session
	openReservations int64       // the customer's other reservations
	fixedPrice       *priceQuote // the quote of the session that a redemption consumes, or nil

	orderBytes int              // size of the request's order as JSON
	priorOrder storedOrderState // the stored order
	paid       priorPayments    // earlier redemptions on the order
	cancelled  bool             // the stored order is cancelled
	replaces   *Replacement     // the redemptions that an order change replaces, or nil

	sales []appliedSale // precede the codes, which do not include them

	speculation speculation
	carts       cartState
	automatic   automaticMode
}

// Assumptions replace facts that a hypothetical request does not have. Real redemptions use the
// zero value.
type Assumptions struct {
	AnyOrder    bool              // conditions on the order are met
	AnyCustomer bool              // conditions on the customer are met
	NewCustomer bool              // with AnyCustomer: the limits of the request's customer still apply
	AnyChannel  bool              // conditions on the store, device and API key are met
	Simulation  bool              // draft campaigns are active, and declines are not logged
	Campaign    *catalog.Campaign // replaces the stored campaign with the same ordinal
	FirstOrder  wire.Opt[bool]    // whether this is the customer's first order
}

// SimulatedTime returns the time at which a dry run is evaluated, or 0 for the present. A date means
// the start of that day.
func (in *Input) SimulatedTime() int64 {
	if !in.req.Now.IsDay() {
		return int64(in.req.Now)
	}
	return int64(in.req.Now.In(in.Service.domain.QueryZone(in.Call), false))
}
