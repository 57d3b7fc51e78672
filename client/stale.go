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

// Age returns the maximum staleness of the last response, or 0 if it was current.
func (s *Stale) Age() time.Duration { return time.Duration(s.age.Load()) }

// staleOf returns q's staleness policy, or nil for a consistent read.
func staleOf(ctx context.Context, q *call) *Stale {
	if q.method != http.MethodGet || q.transfer {
		return nil
	}
	s, _ := ctx.Value(staleKey{}).(*Stale)
	return s
}

// accepts reports whether a response is fresh enough, and if so records its age.
func (s *Stale) accepts(h http.Header) bool {
	age := time.Duration(0)
	if millis, err := strconv.ParseInt(h.Get("X-Data-Age"), 10, 64); err == nil {
		age = time.Duration(millis) * time.Millisecond
	}
	if age > s.Most {
		return false
	}
	s.age.Store(int64(age))
	return true
}

// allow adds consistency=stale to a copy of query.
func (s *Stale) allow(query url.Values) url.Values {
	if s == nil {
		return query
	}
	all := url.Values{"consistency": {"stale"}}
	for name, values := range query {
		all[name] = values
	}
	return all
}
