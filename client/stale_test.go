package client

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without it: a program that can do with an older answer gets one of last week, or waits for a leader
// that it does not need, or a change is said to be old.
func TestStaleReads(t *testing.T) {
	s := &script{steps: []step{
		answering(200, wire.Voucher{Code: "OLD"}, "X-Data-Age", "1500"),
		answering(200, wire.Voucher{Code: "OLDER"}, "X-Data-Age", "2500"),
		answering(200, wire.Voucher{Code: "NEW"}),
		answering(200, wire.Voucher{Code: "NEW"}),
	}}
	c := s.client(t, Retry{})
	stale := &Stale{Most: 2 * time.Second}
	ctx := stale.Context(context.Background())
	f := func(code string, age time.Duration) {
		t.Helper()
		v, err := c.Voucher(ctx, "X")
		if err != nil || v.Code != code || stale.Age() != age {
			t.Errorf("%+v, %v, %v old", v, err, stale.Age())
		}
	}
	f("OLD", 1500*time.Millisecond)
	f("NEW", 0) // asked again, as without Stale
	if _, err := c.EnableVoucher(ctx, "X"); err != nil {
		t.Error(err)
	}
	if want := []string{"GET /v1/vouchers/X?consistency=stale", "GET /v1/vouchers/X?consistency=stale", "GET /v1/vouchers/X",
		"POST /v1/vouchers/X/enable"}; !slices.Equal(s.paths, want) {
		t.Errorf("asked %q", s.paths)
	}
}
