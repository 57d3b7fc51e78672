package redemption

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/checkout/quotetoken"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/sys/tracing"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// errReload reports that an attempt's input is stale. It never reaches a client.
var errReload = errors.New("the loaded state is stale")

// Action is the conclusion of an attempt.
type Action int

const (
	ActionCommit  Action = iota // propose a command
	actionDecline               // the request is declined
	actionReplay                // repeat the response to an earlier request
	actionReport                // the evaluation is the result
)

// operation loads and evaluates one kind of request.
type operation interface {
	Attempt(context.Context) (Action, error)
	Command() ([]byte, error)
}

// checkout holds the state that operations share. Instances are pooled; only the loader's buffers
// survive a reset.
type checkout struct {
	loader
	result  *pricing.Result  // of the last attempt; nil before it, and while an asynchronous commit waits
	builder *commandBuilder  // holds the command of that result, or nil
	blamed  *pricing.Verdict // the code that a decline refers to

	payment     payment
	cardsToHold int64              // see checkCardSale
	copiesFrom  coupon.ID          // see loadCopiesOwner
	storedLines []wire.OrderItem   // the order lines in the last command
	storedSteps []discount.Step    // its steps, or nil; see stepsForResponse
	token       *quotetoken.Buffer // the contents of a validation's token, or nil
	proposed    time.Time          // start of the last commit
	committing  time.Duration      // total of all commits
}

func (svc *Service) newCheckout(c *core.Call, req *wire.RedeemRequest) *checkout {
	co := fromPool[checkout](&svc.checkouts)
	co.init(svc, c, req)
	return co
}

// Release returns co to its pool.
func (co *checkout) Release() {
	e := co.Service
	co.reset()
	e.checkouts.Put(co)
}

func (co *checkout) reset() {
	co.setResult(nil)
	co.releaseCarts()
	co.dropToken()
	buf := co.buf
	buf.reset()
	*co = checkout{}
	co.buf = buf
}

// setResult replaces the current evaluation and releases the previous one.
func (co *checkout) setResult(ev *pricing.Result) {
	if co.result != nil {
		co.result.Release()
	}

	if co.builder != nil {
		co.builder.release()
	}

	if count := &co.workspace.UnansweredRules; *count > 0 {
		co.Service.Metrics.RulesUnanswered.Add(float64(*count))
		*count = 0
	}

	co.result, co.builder, co.blamed = ev, nil, nil
}

// run repeats op until it has a result. A decline is a reply with an outcome other than OK.
func (co *checkout) run(ctx context.Context, op operation) (shard.Reply, error) {
	attempts := domain.AttemptsMax
	if co.automatic.enabled {
		attempts += coupon.PromotionsMax // each of them can run out during one attempt
	}
	for range attempts {
		if reply, done, err := co.decide(ctx, op); done {
			return reply, err
		}
		reply, err := co.propose(ctx, op)
		if err == errReload {
			continue
		}
		if err != nil {
			return reply, err
		}
		if done, err := co.settle(ctx, &reply); done {
			return reply, err
		}
	}
	return shard.Reply{}, co.errContended()
}

// decide repeats attempts until one is conclusive. If done is false, op must be committed.
func (co *checkout) decide(ctx context.Context, op operation) (reply shard.Reply, done bool, err error) {
	ctx, span := tracing.Start(ctx, tracing.Evaluate)
	defer tracing.End(span, nil) // a declined code is not a failure
	for range domain.AttemptsMax {
		switch action, err := co.attempt(ctx, op); {
		case err == errReload:
		case err != nil:
			return reply, true, err
		case action == actionReplay:
			if reply, done, err := co.replay(co.receipt); done {
				return reply, true, err
			}
		case action == actionDecline:
			check, _ := co.result.Declined()
			return shard.Reply{Outcome: check.Outcome}, true, nil
		default:
			return reply, action == actionReport, nil
		}
	}
	return reply, true, co.errContended()
}

func (co *checkout) errContended() error {
	return core.Fail(co.Call, wire.KeyUnavailable, "The code was modified concurrently; try again")
}

// evaluateInput evaluates what was loaded.
func (co *checkout) evaluateInput(ctx context.Context) error {
	if co.req.Order != nil { // otherwise the journal position is unknown; see markJournalPos
		co.orderHistory.source = historySource{loader: &co.loader, ctx: ctx}
		defer func() { co.orderHistory.source = historySource{} }() // rendering must not block
	}

	if err := co.loadPooledPoints(ctx); err != nil {
		return err
	}
	if err := co.rulePriceLists(); err != nil {
		return err
	}
	if err := co.price(ctx); err != nil {
		return err
	}
	if err := co.priceAfterOwnDiscount(ctx); err != nil {
		return err
	}
	if o := co.req.Order; o != nil && orderstate.HasTax(o.Items) {
		if err := orderstate.CheckTax(co.Call, "order.amount", co.result.Cart.Completed); err != nil {
			return err
		}
	}
	if co.replaces != nil && !co.replaces.IsReport && co.result.Cart.Outcome == coupon.OK && co.result.Applies() {
		co.endSpeculation()

		if err := co.replaces.Settle(ctx, co.result); err != nil {
			return err
		}
	}
	co.recordTerms()
	return co.checkHistory()
}

// conclude maps the evaluation to an action. A result that bypasses the log must come from a single
// state that is at least as recent as the request (P1).
func (co *checkout) conclude(ctx context.Context) (Action, error) {
	if err := co.checkCapturable(); err != nil {
		return 0, err
	}
	if err := co.takeOver(ctx); err != nil {
		return 0, err
	}
	action := ActionCommit
	switch check, _ := co.result.Declined(); {
	case check != nil:
		action = actionDecline
	case co.readOnly, co.quote && !co.changesSession():
		action = actionReport
	case co.isVerifiedByCommit():
		return ActionCommit, nil
	}
	if err := co.confirm(ctx); err != nil {
		return 0, err
	}
	if co.needsClockTick() {
		// This makes an expiration final even if the clock moves back, and later declines need no log entry.
		return 0, cmp.Or(co.Service.domain.Tick(ctx, co.Call, co.Group), errReload)
	}
	if !co.consistent {
		return 0, errReload
	}
	return action, nil
}

// declineError converts a declined reply to an error. It passes err through.
func (co *checkout) declineError(reply *shard.Reply, err error) error {
	if err != nil || reply.Outcome == coupon.OK {
		return err
	}
	_, co.blamed = co.result.Declined()
	return co.Describer().DeclineError()
}

// blamedOffer returns the code that an error refers to, or nil if no code was resolved.
func (co *checkout) blamedOffer() *pricing.Verdict {
	if co.blamed != nil || len(co.named()) == 0 {
		return co.blamed
	}
	return &pricing.Verdict{Offer: co.Codes[0].Offer}
}

// needsClockTick reports whether a decline depends on a deadline that the local clock has passed
// but replicated time has not. The caller must advance replicated time to make it final (P9).
func (co *checkout) needsClockTick() bool {
	if co.req.Now != 0 || co.Call.Stale {
		return false
	}
	for i := range co.result.Verdicts {
		p := &co.result.Verdicts[i]
		if p.Units.Blocked && co.expiredLocally(&shard.Check{Outcome: coupon.LockedBySession}, p.Look.Now) {
			return true
		}
		opened := (p.Check.Outcome == coupon.VoucherNotActiveNow || p.Check.Outcome == p.Violation.Outcome) && p.Look.Now < p.From
		ended := p.Check.Outcome == coupon.PointsExceeded && p.Look.View.EndedByClock
		if p.Check.Refuses && (opened || ended || co.expiredLocally(&p.Check, p.Look.Now)) {
			return true
		}
	}
	return co.result.SessionLimit != nil && co.expiredLocally(co.result.SessionLimit, co.result.Verdicts[0].Look.Now)
}

// expiredLocally is needsClockTick for an expired code or reservation.
func (co *checkout) expiredLocally(c *shard.Check, replicated int64) bool {
	switch c.Outcome {
	case coupon.VoucherExpired:
		return replicated < c.Wanted
	case coupon.LockedBySession:
		end := co.Group.State.NextExpiry()
		return replicated < end && end <= co.Now
	}
	return false
}
