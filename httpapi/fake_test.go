package httpapi

import (
	"context"
	"fmt"
	"io"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// A method of the real engine with another signature shows here first.
var _ Engine = (*engine.Engine)(nil)

// fake is an engine that remembers what it was asked and says yes. A test sets
// a hook where it wants another answer.
// DataAge satisfies Engine.
func (f *fake) DataAge() (time.Duration, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.age, f.age >= 0
}

// Zone satisfies Engine: the days of its project begin an hour before those of UTC.
func (f *fake) Zone(engine.Call) *time.Location { return time.FixedZone("fake", 3600) }

func (f *fake) Defaults(engine.Call) string { return wire.DefaultsScrip }

type fake struct {
	mu    sync.Mutex
	calls []string // guarded by mu; "Method arguments…"
	last  engine.Call
	age   time.Duration // of what a stale call reads; negative: nobody knows

	err      error // what every method answers when it is set
	unsure   error // of MayDeny
	onRedeem func(ctx context.Context, req *wire.RedeemRequest, out *wire.RedeemResponse) error
	onImport func(body io.Reader) error
	onExport func(ctx context.Context, w io.Writer) error
	onFollow func(ctx context.Context, cursor string, deliver func(wire.Event) error) error
	onTold   func()            // after Answered has returned
	onLook   func(code string) // of a validation
	ready    bool
	reasons  []string
	refuses  string
	backup   *engine.KeptBackup
	live     bool

	denied, uncounted atomic.Value // of the last Denied and RedemptionRefused
}

func newFake() *fake { return &fake{ready: true, live: true} }

func (f *fake) saw(c engine.Call, method string, args ...any) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = c
	f.calls = append(f.calls, strings.TrimRight(method+" "+strings.TrimSuffix(fmt.Sprintln(args...), "\n"), " "))
	return f.err
}

// took returns the calls since the last time, as one string.
func (f *fake) took() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	calls := strings.Join(f.calls, "; ")
	f.calls = nil
	return calls
}

func (f *fake) lastCall() engine.Call {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.last
}

// The keys of the fake: an app id for each role, one token.
const goodToken = "token-of-the-test"

func (f *fake) Authenticate(appID, token []byte) (engine.Caller, bool) {
	name, scopes, _ := strings.Cut(string(appID), " ")
	role, project := strings.ToUpper(name), uint32(1)
	if role == "OUTLET" {
		role, project = engine.RoleUser, 2
	}
	known := slices.Contains([]string{engine.RoleAdmin, engine.RoleUser, engine.RoleViewer, engine.RoleCheckout, "NOBODY"}, role)
	caller := engine.Caller{Project: project, Key: 7, Role: role, Bound: scopes == "bound"}
	switch {
	case role == engine.RoleCheckout:
		caller.Limits = staff.KeyLimits(staff.Checkout, strings.Fields(scopes))
	case scopes != "" && !caller.Bound:
		caller.Limits = staff.KeyLimits(0, strings.Fields(scopes))
	}
	return caller, known && string(token) == goodToken
}

// OpensFrom is for callers that a test has bound to the loopback address.
func (f *fake) OpensFrom(_ engine.Caller, addr netip.Addr) bool { return addr.IsLoopback() }

// MayDeny fails where a test has set why.
func (f *fake) MayDeny() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.unsure
}

func (f *fake) AuthenticateBearer(token []byte) (engine.Caller, bool) {
	return engine.Caller{Project: 1, Key: 8, Role: engine.RoleUser}, string(token) == "bearer-of-the-test"
}

func (f *fake) OAuthToken(appID, token []byte) (wire.OAuthToken, error) {
	if _, ok := f.Authenticate(appID, token); !ok {
		return wire.OAuthToken{}, reject(wire.KeyUnauthorized, "")
	}
	return wire.OAuthToken{AccessToken: "bearer-of-the-test", TokenType: "Bearer", ExpiresIn: 900}, nil
}

func (f *fake) Redeem(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	code := req.Redeemables[0].ID
	if err := f.saw(c, "Redeem", code, req.TrackingID); err != nil {
		return err
	}
	if f.onRedeem != nil {
		return f.onRedeem(ctx, req, out)
	}
	out.Redemptions = append(out.Redemptions, wire.Redemption{
		ID: "r_1", Object: "redemption", Result: wire.ResultSuccess, Status: wire.StatusSucceeded,
		RelatedObjectType: "voucher", RelatedObjectID: "v_1", TrackingID: wire.Nullable(req.TrackingID),
		Voucher: &wire.Voucher{ID: "v_1", Code: code, Object: "voucher", Type: wire.VoucherDiscount},
	})
	return nil
}

// RedeemLater brings the answer from another goroutine, always.
func (f *fake) RedeemLater(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to engine.Answered) (bool, error) {
	go func() {
		defer func() {
			if cause := recover(); cause != nil {
				to.Answered(fmt.Errorf("%w: %v", engine.ErrPanic, cause))
			}
		}()
		to.Answered(f.Redeem(ctx, c, req, out))
		if f.onTold != nil {
			f.onTold()
		}
	}()
	return true, nil
}

func (f *fake) RedeemBatch(ctx context.Context, c engine.Call, req *wire.BatchRequest, out *wire.BatchResponse) error {
	for i := range req.Redemptions {
		item := &req.Redemptions[i]
		if item.Invalid != nil {
			e := item.Invalid.Wire()
			out.Results = append(out.Results, wire.BatchResult{Status: e.Code, Error: &e})
			continue
		}
		var one wire.RedeemResponse
		if err := f.Redeem(ctx, c, &item.RedeemRequest, &one); err != nil {
			return err
		}
		out.Results = append(out.Results, wire.BatchResult{Status: 200, Redemption: &one.Redemptions[0]})
	}
	return nil
}

func (f *fake) Validate(_ context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	if f.onLook != nil {
		f.onLook(req.Redeemables[0].ID)
	}
	out.Valid = true
	out.StackingRules = wire.DefaultStackingRules()
	return f.saw(c, "Validate", req.Redeemables[0].ID)
}

func (f *fake) ValidateVoucher(_ context.Context, c engine.Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return &wire.VoucherValidation{Valid: true, Code: code}, f.saw(c, "ValidateVoucher", code, req.Redeemables[0].ID)
}

func (f *fake) Explain(_ context.Context, c engine.Call, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	return &wire.ExplainResponse{Object: "explanation", Now: req.Now}, f.saw(c, "Explain", req.Redeemables[0].ID)
}

func (f *fake) Prospect(_ context.Context, c engine.Call, id, customer string) (*wire.ExplainedRedeemable, error) {
	return &wire.ExplainedRedeemable{Code: id}, f.saw(c, "Prospect", id, customer)
}

func (f *fake) Find(_ context.Context, c engine.Call, text string) (*wire.List[wire.Found], error) {
	return &wire.List[wire.Found]{DataRef: wire.ListData}, f.saw(c, "Find", text)
}

func (f *fake) Rollback(_ context.Context, c engine.Call, id string, req *wire.RollbackRequest) (*wire.Rollback, error) {
	return &wire.Rollback{ID: "rr_1", Object: "redemption_rollback", Redemption: id},
		f.saw(c, "Rollback", id, req.Reason, req.TrackingID)
}

func (f *fake) Rollbacks(_ context.Context, c engine.Call, id string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	one := wire.Rollback{ID: "rr_1", Object: "redemption_rollback", Redemption: id}
	return &wire.RollbacksResponse{Rollbacks: []wire.Rollback{one}}, f.saw(c, "Rollbacks", id, req.Reason, req.TrackingID)
}

func (f *fake) ChangeOrder(_ context.Context, c engine.Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	*out = wire.RedeemResponse{Redemptions: []wire.Redemption{}, Parent: new(wire.Redemption), DifferenceDue: wire.Some(req.Order.Amount.Value)}
	return f.saw(c, "ChangeOrder", ref, req.Reason)
}

func (f *fake) Return(_ context.Context, c engine.Call, id string, req *wire.ReturnRequest) (*wire.Return, error) {
	return &wire.Return{ID: "rr_1", Object: "return", Redemption: id, Dry: req.Dry}, f.saw(c, "Return", id, req.Items[0].ProductID, req.Policy)
}

func (f *fake) EndSession(_ context.Context, c engine.Call, session string) error {
	return f.saw(c, "EndSession", session)
}

func (f *fake) ReleaseSession(_ context.Context, c engine.Call, code, session string) error {
	return f.saw(c, "ReleaseSession", code, session)
}

func (f *fake) Redemption(_ context.Context, c engine.Call, id string) (*wire.RedemptionEntry, error) {
	r := &wire.Redemption{ID: id, Object: "redemption"}
	if id == "r_of_yesterday" {
		r.Status, r.Date = wire.StatusSucceeded, wire.Time(time.Now().Add(-24*time.Hour).UnixMilli())
	}
	if id == "r_of_the_shop" {
		r.Status, r.Date, r.Channel.ID = wire.StatusSucceeded, wire.Time(time.Now().UnixMilli()), "app_1"
	}
	return &wire.RedemptionEntry{Redemption: r}, f.saw(c, "Redemption", id)
}

func (f *fake) Redemptions(_ context.Context, c engine.Call, q engine.RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	return &wire.List[wire.RedemptionEntry]{DataRef: wire.ListRedemptions}, f.saw(c, "Redemptions", fmt.Sprintf("%+v", q))
}

func (f *fake) VoucherRedemptions(_ context.Context, c engine.Call, code string, p engine.Page) (*wire.List[wire.RedemptionEntry], error) {
	used := wire.RedemptionEntry{Redemption: &wire.Redemption{Object: "redemption", Customer: &wire.SimpleCustomer{ID: "cust_1", Email: "ann@shop.example"}}}
	return &wire.List[wire.RedemptionEntry]{DataRef: wire.ListRedemptionEntries, Data: []wire.RedemptionEntry{used}, Uses: &wire.VoucherUses{}},
		f.saw(c, "VoucherRedemptions", code)
}

// panicking is a shard that finds itself broken.
func panicking(context.Context, *wire.RedeemRequest, *wire.RedeemResponse) error {
	panic("S5: used 4 > 3")
}

func (*fake) BeginWave() engine.Wave { return engine.Wave{} }
