package client

import (
	"context"
	"slices"
	"strings"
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

func TestStaleValidationsBoundTheAge(t *testing.T) {
	const stale, consistent = "POST /v1/validations?consistency=stale", "POST /v1/validations"

	aged := func(millis string) step { return answering(200, `{"valid":true}`, "X-Data-Age", millis) }
	current := answering(200, `{"valid":false}`)

	for _, tt := range []struct {
		name  string
		first step
		paths []string
		valid bool
		age   time.Duration
	}{
		{"at the limit", aged("2000"), []string{stale}, true, 2 * time.Second},
		{"over the limit", aged("2001"), []string{stale, consistent}, false, 0},
		{"older server", current, []string{stale}, false, 0},
	} {
		t.Run(tt.name, func(t *testing.T) {
			s := &script{steps: []step{tt.first, current}}
			option := &StaleValidations{MaxAge: 2 * time.Second}
			option.age.Store(int64(time.Second)) // from an earlier call

			got, err := s.client(t, Retry{}).Validate(option.Context(t.Context()), ForCart("ann", nil, "X"))
			if err != nil {
				t.Fatal(err)
			}

			if got.Valid != tt.valid || option.Age() != tt.age {
				t.Errorf("valid, age = %v, %v, want %v, %v", got.Valid, option.Age(), tt.valid, tt.age)
			}
			if !slices.Equal(s.paths, tt.paths) {
				t.Errorf("requests = %q, want %q", s.paths, tt.paths)
			}
			if last := s.bodies[len(s.bodies)-1]; last != s.bodies[0] {
				t.Errorf("repeated body = %s, want %s", last, s.bodies[0])
			}
		})
	}
}

func TestStaleOptionsAffectOnlyTheirCalls(t *testing.T) {
	s := &script{steps: []step{answering(200, "{}")}}
	c := s.client(t, Retry{})

	cart, reservation := ForCart("ann", nil, "X"), ForCart("ann", nil, "X")
	reservation.Session = &wire.Session{Key: "cart-1"}

	reads := new(Stale).Context(t.Context())
	validations := new(StaleValidations).Context(t.Context())

	for _, tt := range []struct {
		name  string
		call  func() (any, error)
		stale bool
	}{
		{"promotions", func() (any, error) { return c.ValidatePromotions(validations, cart) }, true},
		{"promotions with a session", func() (any, error) { return c.ValidatePromotions(validations, reservation) }, false},
		{"reservation", func() (any, error) { return c.Validate(validations, reservation) }, false},
		{"redemption", func() (any, error) { return c.Redeem(validations, cart) }, false},
		{"read", func() (any, error) { return c.Voucher(validations, "X") }, false},
		{"validation with Stale", func() (any, error) { return c.Validate(reads, cart) }, false},
		{"validation with both", func() (any, error) { return c.Validate(new(Stale).Context(validations), cart) }, true},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if _, err := tt.call(); err != nil {
				t.Fatal(err)
			}

			if path := s.paths[len(s.paths)-1]; strings.Contains(path, "consistency") != tt.stale {
				t.Errorf("request = %q, want stale = %v", path, tt.stale)
			}
		})
	}
}
