package offers

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/tracing"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Every operation that prices an order passes through the same stages:
//
//	decode    wire.RedeemRequest  httpapi parses the body
//	load      loader              reads the catalog, shard and views into an input (load.go)
//	evaluate  evaluate            maps the input to an Evaluation (evaluate.go)
//	commit    checkout            proposes one command, which the shard decides (commit.go)
//	encode    renderBuffer        renders the committed records (render.go)
//
// Redemption, validation, Qualifier and changeCheckout each compose the stages they need in their
// Attempt method. An attempt is repeated when the state that it loaded turns out to be stale.

// AttemptsMax bounds the attempts of one request. Conflicts are common only on a shared gift card,
// where each payment changes the amounts of the codes that follow it.
const AttemptsMax = 40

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
	ev     *Evaluation // of the last attempt; nil before it, and while an asynchronous commit waits
	blamed *part       // the code that a decline refers to

	sharesOrder bool             // see shareOrder
	storedLines []wire.OrderItem // the order lines in the last command
	proposed    time.Time        // start of the last commit
	committing  time.Duration    // total of all commits
}

func (svc *Offers) newCheckout(c *core.Call, req *wire.RedeemRequest) *checkout {
	co := fromPool[checkout](&svc.checkouts)
	co.init(svc, c, req)
	return co
}

// Release returns co to its pool.
func (co *checkout) Release() {
	e := co.E
	co.reset()
	e.checkouts.Put(co)
}

func (co *checkout) reset() {
	co.setEvaluation(nil)
	buf := co.buf
	buf.reset()
	*co = checkout{}
	co.buf = buf
}

// setEvaluation replaces the current evaluation and releases the previous one.
func (co *checkout) setEvaluation(ev *Evaluation) {
	if co.ev != nil {
		co.ev.release()
	}
	co.ev, co.blamed = ev, nil
}

// run repeats op until it has a result. A decline is a reply with an outcome other than OK.
func (co *checkout) run(ctx context.Context, op operation) (shard.Reply, error) {
	for range AttemptsMax {
		if reply, done, err := co.decide(ctx, op); done {
			return reply, err
		}
		reply, err := co.propose(ctx, op)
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
	for range AttemptsMax {
		switch action, err := op.Attempt(ctx); {
		case err == errReload:
		case err != nil:
			return reply, true, err
		case action == actionReplay:
			if reply, done, err := co.replay(co.receipt); done {
				return reply, true, err
			}
		case action == actionDecline:
			check, _ := co.ev.declined()
			return shard.Reply{Outcome: check.Outcome}, true, nil
		default:
			return reply, action == actionReport, nil
		}
	}
	return reply, true, co.errContended()
}

func (co *checkout) errContended() error {
	return core.Fail(co.C, wire.KeyUnavailable, "The code was modified concurrently; try again")
}

// evaluateInput evaluates what was loaded. The customer's order history is loaded only after a
// rule has asked for it.
func (co *checkout) evaluateInput(ctx context.Context) error {
	if err := co.loadPooledPoints(ctx); err != nil {
		return err
	}
	co.setEvaluation(evaluate(&co.input))
	return co.checkHistory()
}

// conclude maps the evaluation to an action. A result that bypasses the log must come from a single
// state that is at least as recent as the request (P1).
func (co *checkout) conclude(ctx context.Context) (Action, error) {
	if err := co.takeOver(ctx); err != nil {
		return 0, err
	}
	action := ActionCommit
	switch check, _ := co.ev.declined(); {
	case check != nil:
		action = actionDecline
	case co.readOnly, co.quote && !slices.ContainsFunc(co.ev.chosen, (*part).needsCommit):
		action = actionReport
	case !co.ev.anyOmitted():
		return ActionCommit, nil
	}
	if co.needsClockTick() {
		return 0, cmp.Or(co.tick(ctx), errReload)
	}
	if err := co.confirm(ctx); err != nil {
		return 0, err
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
	_, co.blamed = co.ev.declined()
	return co.ev.DeclineError()
}

// blamedPart returns the code that an error refers to, or nil if no code was resolved.
func (co *checkout) blamedPart() *part {
	if co.blamed != nil || len(co.Codes) == 0 {
		return co.blamed
	}
	return &part{redeemable: co.Codes[0]}
}

// needsClockTick reports whether a decline depends on a deadline that the local clock has passed
// but replicated time has not. The caller must advance replicated time to make it final (P9).
func (co *checkout) needsClockTick() bool {
	if co.req.Now != 0 {
		return false
	}
	for i := range co.ev.Parts {
		p := &co.ev.Parts[i]
		opened := (p.check.Outcome == coupon.VoucherNotActiveNow || p.check.Outcome == p.violation.outcome) && p.Look.Now < p.from
		ended := p.check.Outcome == coupon.PointsExceeded && p.Look.View.EndedByClock
		if p.check.Refuses && (opened || ended || co.expiredLocally(&p.check, p.Look.Now)) {
			return true
		}
	}
	return co.ev.sessionLimit != nil && co.expiredLocally(co.ev.sessionLimit, co.ev.Parts[0].Look.Now)
}

// expiredLocally is needsClockTick for an expired code or reservation.
func (co *checkout) expiredLocally(c *shard.Check, replicated int64) bool {
	switch c.Outcome {
	case coupon.VoucherExpired:
		return replicated < c.Wanted
	case coupon.LockedBySession:
		end := co.group.State.NextExpiry()
		return replicated < end && end <= co.Now
	}
	return false
}
