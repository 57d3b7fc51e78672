package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"sync/atomic"
	"time"
)

// Stale enables bounded-staleness reads, which any node serves locally, even without a leader.
// Reads are otherwise never stale.
type Stale struct {
	// Most is the maximum staleness. An older response is retried as a consistent read.
	Most time.Duration

	age atomic.Int64
}

type staleKey struct{}

// Context returns a context that allows stale reads of vouchers, redemptions, campaigns, customers
// and their lists. Other calls are unaffected.
func (s *Stale) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, staleKey{}, s)
}

// Age returns the estimated staleness of the last response, or 0 if it was current.
func (s *Stale) Age() time.Duration { return time.Duration(s.age.Load()) }

// StaleValidations lets a node price carts from its local state, even without a quorum. The result
// may miss recent changes, so reserve or redeem before charging the customer.
type StaleValidations struct {
	// MaxAge is the maximum staleness. An older response is retried as a consistent validation.
	MaxAge time.Duration

	age atomic.Int64
}

type staleValidationsKey struct{}

// Context returns a context that allows stale results from Validate and ValidatePromotions, for
// requests without a session. Other calls are unaffected.
func (s *StaleValidations) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, staleValidationsKey{}, s)
}

// Age returns the estimated staleness of the last validation without a session, or 0 if it was
// current. Concurrent calls need separate StaleValidations to read their own ages.
func (s *StaleValidations) Age() time.Duration { return time.Duration(s.age.Load()) }

// stalePolicy bounds the staleness of one call.
type stalePolicy struct {
	maxAge time.Duration
	age    *atomic.Int64 // receives the age of the response
}

// staleOf returns q's staleness policy, or nil for a consistent call.
func staleOf(ctx context.Context, q *call) *stalePolicy {
	switch {
	case q.pricing:
		if s, _ := ctx.Value(staleValidationsKey{}).(*StaleValidations); s != nil {
			return &stalePolicy{maxAge: s.MaxAge, age: &s.age}
		}
	case q.method == http.MethodGet && !q.transfer:
		if s, _ := ctx.Value(staleKey{}).(*Stale); s != nil {
			return &stalePolicy{maxAge: s.Most, age: &s.age}
		}
	}

	return nil
}

// accepts reports whether a response is fresh enough, and if so records its age.
func (s *stalePolicy) accepts(h http.Header) bool {
	age := time.Duration(0)
	if millis, err := strconv.ParseInt(h.Get("X-Data-Age"), 10, 64); err == nil {
		age = time.Duration(millis) * time.Millisecond
	}
	if age > s.maxAge {
		return false
	}
	s.age.Store(int64(age))
	return true
}

// allow adds consistency=stale to a copy of query.
func (s *stalePolicy) allow(query url.Values) url.Values {
	if s == nil {
		return query
	}
	all := url.Values{"consistency": {"stale"}}
	for name, values := range query {
		all[name] = values
	}
	return all
}
