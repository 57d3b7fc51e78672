package httpapi

import (
	"strconv"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// shares divides the concurrency limit fairly. When the server is full, a project is still admitted
// up to limit / active projects, so one runaway client cannot block another project's checkout.
type shares struct {
	// several enables accounting once a second project sends a request.
	several atomic.Bool
	active  atomic.Int64 // projects that are being served
	serving [projectsCounted]atomic.Int64
}

// projectsCounted is more than a cluster can have (catalog.ProjectsMax).
const projectsCounted = 1024

// enter counts a request and returns the project's share and in-flight count.
func (s *shares) enter(project uint32, limit int64) (share, serving int64) {
	serving = s.serving[project%projectsCounted].Add(1)
	active := s.active.Load()
	if serving == 1 {
		active = s.active.Add(1)
	}
	return max(limit/max(active, 1), 1), serving
}

func (s *shares) leave(project uint32) {
	if s.serving[project%projectsCounted].Add(-1) == 0 {
		s.active.Add(-1)
	}
}

// admit takes a concurrency slot or rejects the request. Browsing and reports cannot use up the
// slots of other requests: if they fill the limit, only runGated rejects. A payment is
// rejected last, because its customer has been charged and it ends a reservation.
func (x *exchange) admit() error {
	s := x.server
	x.counted = true
	serving := s.serving.Add(1)
	fits := s.concurrency.allows(serving, x.started)
	limit := s.concurrency.current.Load()
	ungated := serving - s.scheduler.gated.Load()
	fitsUngated, fitsAsPayment := ungated <= limit, x.route.pays && ungated <= paymentFactor*limit
	if x.call.Caller.Project > 1 && !s.shares.several.Load() {
		s.shares.several.Store(true)
	}
	if s.shares.several.Load() {
		x.shared = true
		share, own := s.shares.enter(x.call.Caller.Project, limit)
		fits = fits || own <= share
		if !fits || serving > limit {
			limit, serving = share, own
		}
	}
	if 2*serving >= limit {
		x.slots, x.slotsLeft = limit, max(limit-serving, 0)
	}
	x.overLimit = !fits && !x.takeStaleSlot(s.concurrency.current.Load())
	x.staleOnly = !fits && !fitsUngated

	switch {
	case x.staleOnly && fitsAsPayment:
		x.staleOnly, x.paymentOnly = false, true
	case x.staleOnly && x.overLimit:
		return busyError()
	}

	return nil
}

// checkPaymentOnly rejects a redemption that was admitted above the limit, unless it completes a checkout.
func (x *exchange) checkPaymentOnly(req *wire.RedeemRequest) error {
	if !x.paymentOnly {
		return nil
	}

	followsQuote := req.QuoteToken != "" || req.Session != nil
	isPaid := req.Sold || req.Order != nil && (req.Order.Status == wire.OrderPaid || req.Order.Status == wire.OrderFulfilled)

	if followsQuote || isPaid {
		return nil
	}

	return busyError()
}

// takeStaleSlot admits a stale read or validation to a full server. Without a quorum, other requests keep their
// slots until they time out.
func (x *exchange) takeStaleSlot(limit int64) bool {
	mayBeStale := x.route.stale || x.route.priority == priorityBySession || x.route.priority == priorityBrowse
	if !mayBeStale || !x.requestsStale() {
		return false
	}

	x.hasStaleSlot = true

	return x.server.scheduler.stale.Add(1) <= limit
}

func (x *exchange) releaseSlot() {
	if !x.counted {
		return
	}
	x.counted = false
	x.server.serving.Add(-1)
	if x.priorityCount != nil {
		x.priorityCount.Add(-1)
	}
	if x.hasStaleSlot {
		x.server.scheduler.stale.Add(-1)
	}
	if x.shared {
		x.shared = false
		x.server.shares.leave(x.call.Caller.Project)
	}
}

// Rate limit headers that Voucherify clients use to throttle.
const (
	headerRateLimit          = "X-Rate-Limit-Limit"
	headerRateLimitRemaining = "X-Rate-Limit-Remaining"
	headerRateLimitType      = "X-Rate-Limit-Type"
)

// setRateLimitHeaders reports the concurrency limit and free slots. It is called once half are in use.
func (x *exchange) setRateLimitHeaders() {
	kind := "api_calls"
	if x.route.limit > coupon.BodyBytesMax {
		kind = "bulk_api_calls"
	}
	h := &x.http.Response.Header
	h.Set(headerRateLimit, strconv.FormatInt(x.slots, 10))
	h.Set(headerRateLimitRemaining, strconv.FormatInt(x.slotsLeft, 10))
	h.Set(headerRateLimitType, kind)
}
