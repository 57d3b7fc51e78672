package httpapi

import (
	"context"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// engineCalls holds the calls that the transport's tests replace, to cause what a healthy engine
// does not: stalls, panics, lag, and transfers that fail halfway. Handlers call everything else on
// the services directly.
type engineCalls struct {
	barrier  readBarrier
	checkout checkout

	authenticateKey   func(appID, token []byte) (engine.Caller, bool)
	staffCaller       func(token []byte) (engine.Caller, bool)
	mayDeny           func() error
	denied            func(appID []byte, caller engine.Caller)
	redemptionRefused func(key string)

	dataAge func() (time.Duration, bool)
	ready   func() (bool, []string)

	importFile   func(context.Context, engine.Call, *engine.ImportRequest, io.Reader) (*wire.Accepted, *wire.ImportReport, error)
	exportCSV    func(ctx context.Context, c engine.Call, campaign string, w io.Writer) error
	followEvents func(ctx context.Context, c engine.Call, cursor string, deliver func(wire.Event) error) error
}

type readBarrier interface {
	BeginRequest(ctx context.Context, c *engine.Call) (context.Context, error)
	EndRequest(ctx context.Context, c *engine.Call, result error) error
}

// checkout serves the hot path. Requests are pooled, so it must not retain them or their strings.
type checkout interface {
	Redeem(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error
	// RedeemLater is an asynchronous Redeem. If pending, it owns req and out until it delivers the
	// result.
	RedeemLater(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to engine.Answered) (pending bool, err error)
	RedeemBatch(ctx context.Context, c engine.Call, req *wire.BatchRequest, out *wire.BatchResponse) error
	ReserveLater(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, to engine.Answered)
	// ValidateBorrowed fills out with memory that is valid only while use runs.
	ValidateBorrowed(ctx context.Context, c engine.Call, req *wire.RedeemRequest, out *wire.ValidationResponse, use func() error) error
	ValidateVoucher(ctx context.Context, c engine.Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error)
}

func newEngineCalls(e *engine.Services) engineCalls {
	return engineCalls{
		barrier:           e,
		checkout:          e.Redemption,
		authenticateKey:   e.Access.Authenticate,
		staffCaller:       e.Access.StaffCaller,
		mayDeny:           e.Access.MayDeny,
		denied:            e.Access.Denied,
		redemptionRefused: e.Access.RedemptionRefused,
		dataAge:           e.DataAge,
		ready:             e.Node.Ready,
		importFile:        e.Bulk.ImportFile,
		exportCSV:         e.Bulk.ExportCSV,
		followEvents:      e.Events.FollowEvents,
	}
}
