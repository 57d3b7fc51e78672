package httpapi

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// goodToken is the secret of every key that the fake accepts.
const goodToken = "token-of-the-test"

// recorder logs the calls of a fake.
type recorder struct {
	mu    sync.Mutex
	calls []string    // guarded by mu; "Method arguments…"
	last  engine.Call // guarded by mu

	err error // of every call that saw logs
}

// fake replaces the engineCalls of a server whose other calls reach a real engine. It records them
// and succeeds, unless a test sets a hook.
type fake struct {
	recorder

	real   *engine.Services
	admin  engine.Caller // of the real engine's first key
	outlet uint32        // the project of the key "outlet"

	age time.Duration // guarded by mu; of a stale read, and negative if unknown

	barrierErr error // of BeginRequest, so that the handler does not run
	fenceErr   error // of EndRequest
	unsure     error // of mayDeny
	unready    bool

	onRedeem func(ctx context.Context, req *wire.RedeemRequest, out *wire.RedeemResponse) error
	onImport func(body io.Reader) error
	onExport func(ctx context.Context, w io.Writer) error
	onFollow func(ctx context.Context, cursor string, deliver func(wire.Event) error) error
	onTold   func()            // after Answered has returned
	onLook   func(code string) // of a validation

	barriers          atomic.Int64 // calls of BeginRequest
	denied, uncounted atomic.Value // of the last denied and redemptionRefused
}

// installFake replaces the calls of a server that is not serving yet.
func installFake(s *Server) *fake {
	f := &fake{real: s.engine}
	f.admin, _ = f.real.Access.Authenticate([]byte("first"), []byte(goodToken))

	s.calls = engineCalls{
		barrier:           f,
		checkout:          f,
		authenticateKey:   f.authenticate,
		staffCaller:       roleOrSession(f.real),
		mayDeny:           f.mayDeny,
		denied:            func(appID []byte, c engine.Caller) { f.denied.Store(string(appID) + c.Role) },
		redemptionRefused: func(key string) { f.uncounted.Store(key) },
		dataAge:           f.dataAge,
		ready:             func() (bool, []string) { return !f.unready, []string{"shard-0: no leader is known here"} },
		importFile:        f.importFile,
		exportCSV:         f.exportCSV,
		followEvents:      f.followEvents,
	}

	return f
}

// roleOrSession accepts the name of a role as a session token.
func roleOrSession(e *engine.Services) func(token []byte) (engine.Caller, bool) {
	return func(token []byte) (engine.Caller, bool) {
		role, err := staff.ParseRole(string(token))
		if err != nil {
			return e.Access.StaffCaller(token)
		}

		return engine.Caller{Project: e.Campaigns.Default().Caller.Project, Role: engine.RoleAdmin, Staff: role}, true
	}
}

func (f *recorder) saw(c engine.Call, method string, args ...any) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = c
	f.calls = append(f.calls, strings.TrimRight(method+" "+strings.TrimSuffix(fmt.Sprintln(args...), "\n"), " "))
	return f.err
}

// took returns the calls since the last time, as one string.
func (f *recorder) took() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	calls := strings.Join(f.calls, "; ")
	f.calls = nil
	return calls
}

func (f *recorder) lastCall() engine.Call {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.last
}

func (f *fake) BeginRequest(ctx context.Context, c *engine.Call) (context.Context, error) {
	f.barriers.Add(1)

	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = *c

	return ctx, f.barrierErr
}

// EndRequest records the success of a handler behind the barrier as "Served".
func (f *fake) EndRequest(_ context.Context, _ *engine.Call, result error) error {
	if result != nil {
		return result
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	f.calls = append(f.calls, "Served")

	return f.fenceErr
}

// authenticate accepts real keys, and an app ID that consists of a role and its scopes.
func (f *fake) authenticate(appID, token []byte) (engine.Caller, bool) {
	name, scopes, _ := strings.Cut(string(appID), " ")

	caller := f.admin
	caller.Role = strings.ToUpper(name)

	switch {
	case name == "outlet":
		caller.Role, caller.Project = engine.RoleUser, f.outlet
	case name == "checkout":
		caller.Limits = staff.KeyLimits(staff.Checkout, strings.Fields(scopes))
	case !slices.Contains([]string{engine.RoleAdmin, engine.RoleUser, engine.RoleViewer, "NOBODY"}, caller.Role):
		return f.real.Access.Authenticate(appID, token)
	case scopes != "":
		caller.Limits = staff.KeyLimits(0, strings.Fields(scopes))
	}

	return caller, string(token) == goodToken
}

func (f *fake) mayDeny() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.unsure
}

func (f *fake) dataAge() (time.Duration, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.age, f.age >= 0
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

func (f *fake) ValidateBorrowed(_ context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, use func() error) error {
	if f.onLook != nil {
		f.onLook(req.Redeemables[0].ID)
	}

	out.Valid = true
	out.StackingRules = wire.DefaultStackingRules()
	if err := f.saw(c, "Validate", req.Redeemables[0].ID); err != nil {
		return err
	}

	return use()
}

// ReserveLater delivers the result before it returns, as the engine does for a rejected request.
func (f *fake) ReserveLater(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, to engine.Answered) {
	to.Answered(f.ValidateBorrowed(ctx, c, req, out, func() error { return nil }))
}

func (f *fake) ValidateVoucher(_ context.Context, c engine.Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return &wire.VoucherValidation{Valid: true, Code: code}, f.saw(c, "ValidateVoucher", code, req.Redeemables[0].ID)
}

func (f *fake) importFile(_ context.Context, c engine.Call, req *engine.ImportRequest, body io.Reader) (*wire.Accepted, *wire.ImportReport, error) {
	job := &wire.Accepted{AsyncActionID: "aa_1"}
	if f.onImport != nil {
		return job, nil, f.onImport(body)
	}

	file, err := io.ReadAll(body)
	if err != nil {
		return nil, nil, reject(wire.KeyInternalError, err.Error()) // the engine wraps it too
	}

	return job, &wire.ImportReport{Object: "import_report"}, f.saw(c, "Import", req.Campaign, req.Format, string(file))
}

func (f *fake) exportCSV(ctx context.Context, c engine.Call, campaign string, w io.Writer) error {
	if f.onExport != nil {
		return f.onExport(ctx, w)
	}

	return f.real.Bulk.ExportCSV(ctx, c, campaign, w)
}

func (f *fake) followEvents(ctx context.Context, _ engine.Call, cursor string, deliver func(wire.Event) error) error {
	if f.onFollow != nil {
		return f.onFollow(ctx, cursor, deliver)
	}

	<-ctx.Done()

	return ctx.Err()
}

// panicking is a shard that finds itself broken.
func panicking(context.Context, *wire.RedeemRequest, *wire.RedeemResponse) error {
	panic("S5: used 4 > 3")
}
