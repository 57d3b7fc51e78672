package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Result is a priced order, with a verdict for each offer. It refers to the offers and the order of
// its input.
type Result struct {
	resultState

	Cart     Cart
	Verdicts []Verdict  // parallel to Input.Offers
	Sequence []*Verdict // those that the response lists, in order of application
	Applied  []*Verdict // those of them that apply

	limiter  limiter
	memory   selectionBuffers
	termsBuf termsBuffers
	buf      struct{ binding, outline []byte }
}

// resultState holds the fields of a Result that are zeroed on release.
type resultState struct {
	Input Input
	ws    *Workspace

	SessionLimit      *shard.Check // set if the customer has too many reservations
	OmittedPromotions int          // see selection.Result.Omitted
	SaleTerms         []byte       // the encoded saleterms.Record of the request, if it has one

	FollowsQuote bool         // the result and its terms are those of the session's quote
	brokenQuote  *Verdict     // an offer of that quote that is now declined
	report       *reportMatch // set if a reported sale matches a quote

	hasContestedRows bool // rows of several price lists share a line
}

// Unpriced returns the input's order, completed from the catalog, before any offer. The caller must
// release it.
func Unpriced(in *Input, ws *Workspace) *Result {
	r, isReused := ws.Pool.results.Get().(*Result)
	if !isReused {
		r = new(Result)
	}

	r.Input, r.ws, r.limiter.cart = *in, ws, &r.Cart
	if in.Earlier == nil {
		r.Input.Earlier = new(Earlier)
	}

	r.Verdicts = slices.Grow(r.Verdicts, len(in.Offers))[:len(in.Offers)]
	for i, offer := range in.Offers {
		r.Verdicts[i].copyFrom(offer)
		r.Verdicts[i].stageCache.cart = &r.Cart
	}

	r.Cart.load(&r.Input, ws)

	return r
}

// Release invalidates r.
func (r *Result) Release() {
	if len(r.Verdicts) > PooledCodesMax || cap(r.termsBuf.encoded) > PooledBytesMax {
		return
	}

	for i := range r.Verdicts {
		r.Verdicts[i].reset()
	}

	r.Cart.reset()
	r.memory.reset()
	r.Verdicts, r.Sequence, r.Applied = r.Verdicts[:0], r.Sequence[:0], r.Applied[:0]

	pool := r.ws.Pool
	r.resultState = resultState{}
	pool.results.Put(r)
}

// RemoveOffers returns the cart to its state before the request's offers and Input.Sales.
func (r *Result) RemoveOffers() {
	r.Input.Sales = nil
	r.Cart.Fill(r.Input.Project, r.Cart.Completed)
	r.Cart.isStarted = false
	r.Cart.restart(nil)
}

// Applies reports whether a redemption of the request would succeed.
func (r *Result) Applies() bool {
	check, _ := r.Declined()
	return check == nil
}

// TotalDiscount returns the total discount, excluding gift card payments.
func (r *Result) TotalDiscount() (sum int64) {
	for _, p := range r.Applied {
		sum += p.Use.Applied
	}
	return sum
}

// Declined returns the check and code that decline the whole request, or nil. A lock by another
// session has the lowest priority, so that callers do not wait for a request that cannot succeed
// (P6).
func (r *Result) Declined() (*shard.Check, *Verdict) {
	if r.Input.isReport() {
		mayRedeemNothing := r.Input.Change != nil || r.IsEmptyReport()
		if check, p := r.OfflineSaleDecline(); check != nil || mayRedeemNothing {
			return check, p
		}
	}

	return r.DeclineOfOffers()
}

// DeclineOfOffers is Declined without the exceptions for a report.
func (r *Result) DeclineOfOffers() (*shard.Check, *Verdict) {
	if p := r.brokenQuote; p != nil {
		return &p.Check, p
	}
	worst, idle := firstDeclines(r.Sequence)
	isEmpty := len(r.Applied) == 0 && !r.Input.acceptsNoOffer()
	switch {
	case worst != nil && (!r.Input.Partial || isEmpty):
		return &worst.Check, worst
	case idle != nil && isEmpty:
		return &idle.Check, idle
	case r.SessionLimit != nil:
		return r.SessionLimit, r.Sequence[0]
	case isEmpty: // the stacking rules exclude every code
		return &shard.Check{Outcome: coupon.RedemptionRules, Refuses: true}, r.first()
	}
	return nil, nil
}

// first returns the offer that carries a decline of the order. It is nil for a report without offers.
func (r *Result) first() *Verdict {
	if len(r.Sequence) == 0 {
		return nil
	}

	return r.Sequence[0]
}

// IsEmptyReport reports whether a report is stored although it redeems nothing: its order is no sale yet, or gets
// further over-limit amounts.
func (r *Result) IsEmptyReport() bool {
	if !r.Input.StoresEmptyReport || len(r.Applied) > 0 {
		return false
	}

	return !r.Input.Earlier.OverLimit.IsSale || len(r.OverLimit()) > 0
}

// firstDeclines returns the decline that fails a request, and the first code without effect.
func firstDeclines(sequence []*Verdict) (worst, idle *Verdict) {
	isLocked := func(p *Verdict) bool { return p.Check.Outcome == coupon.LockedBySession }

	for _, p := range sequence {
		switch {
		case !p.Check.Refuses, p.isOptional():
		case p.Check.Outcome == coupon.NoEffect:
			idle = cmp.Or(idle, p)
		case worst == nil, isLocked(worst) && !isLocked(p):
			worst = p
		}
	}

	return worst, idle
}

// OfflineSaleDecline returns the check and code that decline the whole sale, or nil. That is a cancelled or
// invalid order, or another session's reservation, which will end soon.
func (r *Result) OfflineSaleDecline() (*shard.Check, *Verdict) {
	switch {
	case r.Cart.Outcome != coupon.OK:
		return &shard.Check{Outcome: r.Cart.Outcome, Refuses: true}, r.first()
	case r.Input.IsCancelled || r.Input.Earlier.IsLess:
		return &shard.Check{Outcome: coupon.OrderRules, Refuses: true}, r.first()
	}
	for _, stops := range [...]coupon.Outcome{coupon.InvalidAmount, coupon.LockedBySession} {
		for _, p := range r.Sequence {
			if p.Check.Refuses && p.Check.Outcome == stops {
				return &p.Check, p
			}
		}
	}
	return nil, nil
}
