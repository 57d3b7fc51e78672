package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// requestState is a request with the state that the loader has read for its latest attempt.
type requestState struct {
	Service *Service
	Call    *core.Call
	req     *wire.RedeemRequest
	assume  pricing.Assumptions
	// quote prices the request without charging for it. Codes that its order has already redeemed
	// are priced again instead of being treated as earlier payments.
	quote bool
	// explains marks a quote whose checks are the response.
	explains bool
	// paidQuote is set if the customer has already paid for a quote of the request.
	paidQuote *paidQuote

	View    catalog.View
	Project *catalog.Project
	rules   *selection.Policy
	partial bool // declined codes are omitted instead of failing the request
	// isRemainder marks the pricing of a declined validation without the codes that declined it.
	isRemainder bool
	Now         int64  // Unix milliseconds
	branch      string // the ID of the caller's store

	Codes   []loadedCode // in request order
	stackID coupon.Hash  // of the request's first promotion stack, if any

	Customer         customers.CustomerRef
	profile          *profileCache   // decrypted when a rule first needs it
	orderHistory     customerHistory // the customer's order history
	session          session
	openReservations int64          // the customer's other reservations
	fixedPrice       *pricing.Quote // the quote of the session that a redemption consumes, or nil

	orderSize  orderSize
	priorOrder storedOrderState // the stored order
	paid       priorPayments    // earlier redemptions on the order
	cancelled  bool             // the stored order is cancelled
	replaces   *Replacement     // the redemptions that an order change replaces, or nil
	late       *latePayment     // the checkout whose quote the request reports, or nil

	isEmptyReport bool // see setEmptyReport

	sales   []pricing.AppliedSale // precede the codes, which do not include them
	rulings pricing.Rulings       // see rulePriceLists

	speculation speculation
	workspace   pricing.Workspace
	search      *offerindex.Search // taken from the pool on first use
	automatic   automaticMode
}

// SimulatedTime returns the time at which a dry run is evaluated, or 0 for the present. A date means
// the start of that day.
func (in *requestState) SimulatedTime() int64 {
	if !in.req.Now.IsDay() {
		return int64(in.req.Now)
	}
	return int64(in.req.Now.In(in.Service.domain.ProjectZone(in.Call), false))
}
