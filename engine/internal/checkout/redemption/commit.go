package redemption

import (
	"context"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// propose commits op's command and waits until it is durable and applied.
func (co *checkout) propose(ctx context.Context, op operation) (shard.Reply, error) {
	cmd, err := co.prepare(ctx, op)
	if err != nil {
		return shard.Reply{}, err
	}
	reply, err := co.Service.core.Propose(ctx, co.Group, cmd)
	return reply, co.endCommit(err)
}

// prepare performs the writes that op's command depends on, and encodes the command. It returns
// errReload if that ends a speculation.
func (co *checkout) prepare(ctx context.Context, op operation) ([]byte, error) {
	cmd, err := co.buildCommand(ctx, op)

	return cmd, co.checkSpeculation(err)
}

func (co *checkout) buildCommand(ctx context.Context, op operation) ([]byte, error) {
	if err := co.Service.core.CheckWritable(co.Call); err != nil {
		return nil, err
	}
	co.markPaying()
	if err := co.transferPooledPoints(ctx); err != nil {
		return nil, err
	}
	if err := co.saveCustomer(ctx); err != nil {
		return nil, err
	}
	if err := co.loadCopiesOwner(); err != nil {
		return nil, err
	}
	cmd, err := co.encode(ctx, op)
	co.proposed = time.Now()
	return cmd, err
}

// encode returns op's command, with the payment of its order if it has one.
func (co *checkout) encode(ctx context.Context, op operation) ([]byte, error) {
	if err := co.loadPayment(ctx); err != nil {
		return nil, err
	}

	cmd, err := op.Command()
	if err != nil {
		return nil, err
	}

	return cmd, co.chargeCardSales(ctx)
}

// endCommit records the duration of a commit and converts its error.
func (co *checkout) endCommit(err error) error {
	co.committing += time.Since(co.proposed)
	if err != nil {
		co.buf.command = nil // the log may still reference it
		return core.Replication(co.Call, err)
	}
	return nil
}

// settle interprets the shard's reply. If done is false, the request needs another attempt.
func (co *checkout) settle(ctx context.Context, reply *shard.Reply) (done bool, err error) {
	co.endSpeculation() // only one command can fail for skipping the barrier

	switch reply.Outcome {
	case coupon.OK:
		if reply.Replayed {
			return co.replayed(reply)
		}
		return true, nil
	case coupon.Stale:
		if err := co.Service.core.CatLog.WaitApplied(ctx, reply.CatalogIndex); err != nil {
			return true, core.Replication(co.Call, err)
		}
		return false, nil
	case coupon.Reevaluate, coupon.LookAgain:
		return false, nil
	case coupon.TooLate:
		return true, core.Fail(co.Call, wire.KeyUnavailable, "The command waited too long in the queue")
	}

	if co.isSpeculating() {
		return false, nil // current state may give another command, for example for a code created again
	}

	return co.settleDecline(reply)
}

// settleDecline records in the evaluation why the shard declined the command.
func (co *checkout) settleDecline(reply *shard.Reply) (done bool, err error) {
	if co.automatic.enabled || co.isEmptyReport || co.isQuotedCheckout() {
		return co.settleCartDecline(reply)
	}
	if co.result == nil {
		co.priceAgain() // it was released for the duration of the commit
	}
	ev := co.result
	check := shard.Check{Outcome: reply.Outcome, Scope: reply.Scope, Refuses: true}
	switch {
	case isRequestOutcome(reply.Outcome):
		return true, co.Describer().CodeDecline(&ev.Verdicts[0], &check)
	case co.partial || co.pricesRemainder() && reply.Scope != shard.ScopeSessions || !ev.Applies():
		return false, nil // the next attempt sees the cause, and omits the code or declines
	case reply.Scope == shard.ScopeSessions:
		ev.SessionLimit = &check
		return true, nil
	}
	p := co.proposedAt(reply.Part)
	if isRuleLimit(p, reply.Take) {
		return false, nil // another branch of the rule may still allow the code
	}
	if reply.Take > 0 && p.Units.Counted {
		return false, nil // fewer units may remain
	}
	if offersAllPoints(p) {
		return false, nil // fewer points may remain
	}
	p.Check, p.FailedLimit = check, reply.Take
	return true, nil
}

// isRequestOutcome reports whether o concerns the request instead of one of its codes.
func isRequestOutcome(o coupon.Outcome) bool {
	return o == coupon.KeyConflict || o == coupon.CapacityExceeded || o.Internal()
}

// settleCartDecline is settleDecline for a request that need not have a code. After a lost race the
// next attempt sees the cause, and applies the next best promotion or declines a named code.
func (co *checkout) settleCartDecline(reply *shard.Reply) (done bool, err error) {
	switch {
	case reply.Outcome == coupon.CapacityExceeded:
		return true, core.Declined(co.Call, reply.Outcome, co.Service.core.CapacityDetails())
	case isRequestOutcome(reply.Outcome):
		return true, core.Declined(co.Call, reply.Outcome, "")
	}

	co.automatic.wasDeclined = true

	return false, nil
}

// sharesOrder reports whether the order counts until its last counting code is rolled back.
func (co *checkout) sharesOrder() bool {
	return slices.ContainsFunc(co.result.Applied, func(p *pricing.Verdict) bool {
		return slices.ContainsFunc(p.Usages, func(t shard.Take) bool { return t.Again })
	})
}
