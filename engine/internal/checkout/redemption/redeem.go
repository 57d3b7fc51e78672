package redemption

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Redemption is an in-flight request to redeem codes. Instances are pooled.
type Redemption struct {
	checkout
	began time.Time
	Async async
}

// NewRedemption returns a redemption that the caller must release.
func (svc *Service) NewRedemption(c *core.Call, req *wire.RedeemRequest) *Redemption {
	r := fromPool[Redemption](&svc.redemptions)
	prefetch.Value(r)
	r.init(svc, c, req)
	r.Call.Stale = false
	prefetch.Value(&r.buf.loadState)
	prefetch.Value(&r.buf.initial)
	r.began = time.Now()
	return r
}

// Release returns r to its pool.
func (r *Redemption) Release() {
	e := r.Service
	r.reset()
	r.began, r.Async = time.Time{}, async{}
	e.redemptions.Put(r)
}

// Redeem redeems the request's codes atomically, durably and at most once. It fills out on success.
func (svc *Service) Redeem(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	_, err := svc.RedeemLater(ctx, c, req, out, nil)

	return err
}

// RedeemLater is an asynchronous Redeem that avoids parking a goroutine, whose stack and buffers
// would go cold in the CPU cache.
//
// If isLater is false, the result is in out or err and the callback is not called; that is always
// so when no log write is needed, or to is nil. Otherwise the engine owns req and out until it calls the
// callback.
func (svc *Service) RedeemLater(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to Answered) (isLater bool, err error) {
	req, paid, err := svc.admitQuote(ctx, &c, req)
	if err != nil {
		return false, svc.Metrics.countError(err)
	}

	req = svc.withOrderNumber(&c, req)

	needsStandIn := svc.needsStandIn(&c, req)
	if needsStandIn {
		to = nil // the stand-in must be erased before the response
	}

	switch {
	case req.Dry || req.Now != 0:
		err = svc.dryRun(ctx, &c, req, out)
	case req.Sold:
		err = svc.redeemOffline(ctx, &c, withEchoedShares(req), nil, out)
	default:
		r := svc.NewRedemption(&c, req)
		r.paidQuote, r.Async = paid, async{ctx, out, to}

		if isLater, err = r.start(ctx); isLater {
			return true, nil // the callback owns r
		}

		r.Release()
	}

	if needsStandIn {
		err = svc.customers.EraseStandIn(&c, orderNumber(req), err)
	}

	svc.releasePaidQuote(paid)

	return false, err
}

// A redemption passes these stages, whether it waits for its commit or not:
//
//	Begin     resolves its codes, customer and key
//	decide    loads and evaluates it; a decline or replay skips to end
//	prepare   encodes the command, which is then committed
//	settle    reads the shard's reply, and returns to decide if the state had changed
//	end       records a late payment or makes the writes that are owed, and renders the response

// start runs the stages, or only those up to the commit if there is a callback to continue them.
func (r *Redemption) start(ctx context.Context) (isLater bool, err error) {
	if err := r.Begin(ctx); err != nil {
		return false, r.failed(r.paidQuote.errorOr(r.Call, r.Project, err))
	}

	var reply shard.Reply

	if r.Async.To != nil {
		var isDecided bool
		if reply, isDecided, err = r.decide(ctx, r); !isDecided {
			if err = r.submit(ctx); err == nil {
				return true, nil
			}
		}
	}

	if r.Async.To == nil || err == errReload {
		reply, err = r.run(ctx, r)
	}

	return false, r.end(ctx, nil, reply, err)
}

// end follows the last attempt. It renders into b unless that is nil, and does not block after a commit that has
// also paid the order.
func (r *Redemption) end(ctx context.Context, b *render.Buffer, reply shard.Reply, err error) error {
	if r.paidQuote != nil {
		return r.endPayment(ctx, b, reply, err)
	}

	return r.finish(b, &reply, r.complete(ctx, &reply, err), r.Async.Out)
}

// Begin resolves the codes, the customer and the idempotency key.
func (r *Redemption) Begin(ctx context.Context) error { return r.enter(ctx, r) }

func (r *Redemption) begin(context.Context) error {
	if err := r.resolve(core.RoleUser); err != nil {
		return err
	}
	return r.identify()
}

// identify validates the request and determines its customer and idempotency key.
func (r *Redemption) identify() error {
	if err := r.checkOfflineSale(); err != nil {
		return err
	}
	if err := r.checkPayment(); err != nil {
		return err
	}
	if r.req.Past {
		if err := r.checkImport(); err != nil {
			return err
		}
	}
	if r.req.Order != nil && r.Group != nil {
		r.Group.State.PrefetchOrder(r.Project.Ordinal, r.orderSourceID())
	}
	if err := r.resolveCustomer(); err != nil {
		return err
	}
	if r.paidQuote.hasToken() && r.late == nil {
		r.boundOrderSize() // its fingerprint covers only the order's amount
	} else {
		r.encodeOrder()
	}
	r.setIdentity()
	r.prepareQueries()
	if err := r.checkSchemas(); err != nil {
		return err
	}
	if err := r.admitLines(!r.req.Dry); err != nil {
		return err
	}
	return r.checkStoredSize()
}

func (r *Redemption) setIdentity() {
	if r.late != nil {
		r.id = r.late.id
		return
	}

	id := r.Service.identifyRedemption(r.Call, r.Project, r.req)
	if r.paidQuote.hasToken() && !r.req.Options.AutomaticPromotions {
		id.Flags |= shard.FlagOrder | shard.FlagOnce // as selection does, whatever the project's idempotency_source
	}

	if keepsGeneratedKey := r.id.Flags&id.Flags&shard.FlagMinted != 0; !keepsGeneratedKey { // see restart
		r.id = id
	}

	r.id.Fingerprint = r.identityFingerprint(r.Customer.Mark())
}

// Attempt loads and evaluates the request once.
func (r *Redemption) Attempt(ctx context.Context) (Action, error) {
	if r.isQuotedCheckout() {
		return r.attemptAsQuoted(ctx)
	}

	return r.attemptRequest(ctx)
}

func (r *Redemption) attemptRequest(ctx context.Context) (Action, error) {
	r.setEmptyReport(false)
	if err := r.load(ctx); err != nil {
		return 0, err
	}
	if err := r.loadReconciled(); err != nil {
		return 0, err
	}
	if err := r.loadOlderReceipts(ctx); err != nil {
		return 0, err
	}
	if err := r.skipReconciledReceipt(); err != nil {
		return 0, err
	}

	action, err := r.decideLoaded(ctx)

	// A report is recorded even if all its codes are declined.
	isRecorded := err == nil && (action == ActionCommit || action == actionDecline && r.req.Sold)
	if isRecorded && len(r.resend.superseded) > 0 {
		return 0, r.supersede(ctx)
	}

	return action, err
}

// decideLoaded replays or evaluates the loaded request.
func (r *Redemption) decideLoaded(ctx context.Context) (Action, error) {
	if r.hasReceipt() && r.needsSeparateOrder() {
		return 0, r.separateOrder(ctx)
	}
	if r.hasReceipt() {
		return actionReplay, nil
	}
	if r.req.Past {
		return ActionCommit, r.attemptImport(ctx)
	}
	if err := r.checkRecordedPayment(); err != nil {
		return 0, err
	}
	if err := r.loadEarlierRedemptions(ctx); err != nil {
		return 0, err
	}
	if r.automatic.replays {
		return actionReplay, nil
	}
	if err := r.checkLoaded(ctx); err != nil {
		return 0, err
	}
	if err := reloadIf(r.checkPINs(ctx)); err != nil {
		return 0, err
	}
	if err := r.excludeSuperseded(); err != nil {
		return 0, err
	}
	r.capPayments()
	if err := r.evaluateInput(ctx); err != nil {
		return 0, err
	}

	return r.decideEvaluated(ctx)
}

// decideEvaluated chooses the action for the result of the evaluation.
func (r *Redemption) decideEvaluated(ctx context.Context) (Action, error) {
	if err := r.checkOvertakenQuote(); err != nil {
		return 0, err
	}
	r.receipt = r.result.DuplicatePayment()
	if r.hasReceipt() {
		return r.concludeDuplicate()
	}
	if r.needsSeparateOrder() {
		return 0, r.separateOrder(ctx)
	}
	action, err := r.conclude(ctx)
	if err != nil || action == actionDecline {
		return action, err
	}
	if r.result.IsEmptyReport() {
		return action, r.concludeEmptyReport()
	}
	if err := r.rejectOwnDiscount(ctx); err != nil {
		return 0, err
	}
	return action, r.checkExpectedTotal(ctx)
}

// concludeDuplicate handles a card payment that the order does not need. It replays the earlier
// payment, except for a capture, whose caller would take that for a new charge.
func (r *Redemption) concludeDuplicate() (Action, error) {
	if r.Group.State.Paid(r.Project.Ordinal, r.orderSourceID()) > r.journalPos {
		return 0, errReload // a concurrent retry may have stored this request's receipt
	}
	if r.session.multiCapture {
		return 0, core.Field(r.Call, wire.KeyInvalidAmount, "redeemables", "The capture exceeds what the card can still pay for this order: reduce gift.credits")
	}
	r.paid.repeated = true
	return actionReplay, nil
}

func (r *Redemption) hasReceipt() bool {
	return r.receipt != nil && (r.priorOrder.replayed || !r.isObsoleteReceipt(r.receipt))
}

// Run decides the request, committing it if necessary. A decline is returned as an error.
func (r *Redemption) Run(ctx context.Context) (shard.Reply, error) {
	reply, err := r.run(ctx, r)

	return reply, r.complete(ctx, &reply, err)
}

// complete converts a decline to an error, or makes the writes that a successful request owes before its response.
func (r *Redemption) complete(ctx context.Context, reply *shard.Reply, err error) error {
	if err := r.declineError(reply, err); err != nil {
		return err
	}

	if err := r.claimReplay(ctx, reply); err != nil {
		return err
	}

	return r.markPaid(ctx, reply)
}

// Decide is the part of Run before the commit. If done is false, the request must be committed.
func (r *Redemption) Decide(ctx context.Context) (reply shard.Reply, done bool, err error) {
	reply, done, err = r.decide(ctx, r)
	return reply, done, r.declineError(&reply, err)
}

// Prepare encodes the command and releases the evaluation. The next request then reuses that
// memory while it is still in the CPU cache.
func (r *Redemption) Prepare(ctx context.Context) ([]byte, error) {
	defer r.setResult(nil)
	return r.prepare(ctx, r)
}

// Propose commits the evaluated request and returns the shard's reply.
func (r *Redemption) Propose(ctx context.Context) (shard.Reply, error) { return r.propose(ctx, r) }

// Settle is the part of Run after the commit. If done is false, the caller must call Run.
func (r *Redemption) Settle(ctx context.Context, reply *shard.Reply) (done bool, err error) {
	if done, err = r.settle(ctx, reply); !done {
		return false, err
	}
	return true, r.declineError(reply, err)
}

// finish renders the response, into b unless it is nil, and records metrics.
func (r *Redemption) finish(b *render.Buffer, reply *shard.Reply, err error, out *wire.RedeemResponse) error {
	decided := time.Now()
	defer r.Service.Metrics.stages(r, decided)
	if err != nil {
		return r.failed(err)
	}
	r.Service.Metrics.redeemed(reply.Replayed)
	if b != nil {
		err = r.borrowedResponse(b, reply, out)
	} else {
		err = r.Answer(reply, out)
	}
	r.Service.Metrics.replied(decided)
	return err
}
