package offers

import (
	"cmp"
	"context"
	"runtime"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Verdict is what a look says is to be done.
type Verdict int

const (
	MustPropose Verdict = iota // nothing refuses: the log decides
	isRefused
	IsStored      // the key was answered before
	MustLookAgain // what was seen was not current
	isRead        // who only asks has what he asked for
)

// Decide looks until it is known what to do. Either the answer is known without the log,
// or the codes have to be proposed.
func (r *Redemption) Decide(ctx context.Context) (reply shard.Reply, known bool, err error) {
	for range AttemptsMax {
		verdict, err := r.LookUp(ctx)
		switch {
		case err != nil:
			return reply, true, err
		case verdict == MustLookAgain:
			continue
		case verdict == IsStored:
			if reply, known, err = r.replay(r.receipt); known {
				return reply, true, err
			}
			continue
		case verdict == isRefused:
			check, _ := r.refused()
			return shard.Reply{Outcome: check.Outcome}, true, r.refuse()
		}
		return reply, verdict == isRead, nil
	}
	return reply, true, r.keepsChanging()
}

// LookUp reads everything, evaluates it, and says what to do. A refusal is final only from
// a state that was read after leadership was confirmed, evaluated at or above the fences of
// the codes.
func (r *Redemption) LookUp(ctx context.Context) (Verdict, error) {
	r.View = r.E.core.Catalog.View()
	if err := core.StillAllowed(r.C, r.View); err != nil {
		return 0, err
	}
	if err := r.findSpot(); err != nil {
		return 0, err
	}
	r.project = ProjectOf(r.C, r.View) // its settings may have changed
	r.readRules()
	if err := r.spreadAgain(); err != nil {
		return 0, err
	}
	r.beginLook()
	if err := r.readKnown(ctx); err != nil {
		return 0, err
	}
	steady := r.look()
	if made, err := r.makeTierCodes(ctx); made || err != nil {
		return MustLookAgain, err
	}
	if err := r.lookBack(ctx); err != nil {
		return 0, err
	}
	if r.receipt != nil && !r.isOverFor(r.receipt) {
		return r.stored(ctx)
	}
	if err := r.readPaid(ctx); err != nil {
		return 0, err
	}
	if err := r.readOrderStack(ctx); err != nil {
		return 0, err
	}
	if (r.paid.isNews() || len(r.paid.stack.codes) > 0) && !r.Proved { // another node may have given some of it back
		return MustLookAgain, r.prove(ctx)
	}
	if r.customer.Missing != nil {
		return r.refuseMissing(ctx)
	}
	if need := r.catalogIndex(); r.View.Index() < need {
		if err := r.E.core.CatLog.WaitApplied(ctx, need); err != nil {
			return 0, core.Replication(r.C, err)
		}
		return MustLookAgain, nil
	}
	if raised, err := r.raiseOwed(ctx); raised || err != nil {
		return MustLookAgain, err
	}
	if r.isPast {
		return r.judgePast(ctx)
	}
	if err := r.checkCount(); err != nil {
		return 0, err
	}
	if asked, err := r.checkPINs(ctx); asked || err != nil {
		return MustLookAgain, err
	}
	if err := r.evaluateAll(ctx); err != nil {
		return 0, err
	}
	if !r.pastStands() {
		return MustLookAgain, nil
	}
	if r.receipt = r.repeats(); r.receipt != nil && !r.isOverFor(r.receipt) {
		r.paid.repeated = true
		return r.stored(ctx)
	}
	return r.judge(ctx, steady)
}

// evaluateAll evaluates the codes without what their order has taken itself.
func (r *Redemption) evaluateAll(ctx context.Context) error {
	r.leaveReplaced()
	if err := r.lendPoints(ctx); err != nil {
		return err
	}
	r.evaluate()
	own, err := r.leaveOwn(ctx)
	if own && err == nil {
		r.evaluate()
	}
	return err
}

// readKnown reads what is known of the customer and the order.
func (r *Redemption) readKnown(ctx context.Context) error {
	if err := r.readPast(ctx); err != nil {
		return err
	}
	if err := r.readCancelled(ctx); err != nil {
		return err
	}
	return r.readKnownCurrency(ctx)
}

// judge says what an evaluation means. steady: all of it was read from one state.
func (r *Redemption) judge(ctx context.Context, steady bool) (Verdict, error) {
	if asked, err := r.takeOver(ctx); asked || err != nil {
		return MustLookAgain, err
	}
	check, _ := r.refused()
	reads := r.Reads || r.validates && !slices.ContainsFunc(r.chosen, (*part).takesMore)
	if check == nil && !r.someLeftOut() && !reads {
		return MustPropose, nil
	}
	// What is told from memory was so after the request arrived (P1), and at one instant.
	if r.onlyByTheClock() {
		return MustLookAgain, r.tick(ctx)
	}
	if !r.Proved {
		return MustLookAgain, r.prove(ctx)
	}
	switch {
	case !steady:
		return MustLookAgain, nil
	case check != nil:
		return isRefused, nil
	case reads:
		return isRead, nil
	}
	return MustPropose, nil
}

// looksMax is how often everything is read in the hope that nothing is applied meanwhile,
// before the next entry has to wait for the look.
const looksMax = 8

// look reads codes, limits and sessions, and reports whether all of it is of one state.
// Before leadership is confirmed nothing is answered from it, and once is enough.
func (r *Redemption) look() (steady bool) {
	if r.group == nil {
		r.read()
		return true
	}
	for range looksMax {
		if r.group.State.OneState(r.read) || r.isOneRead() {
			return true
		}
		if !r.Proved {
			return false
		}
		runtime.Gosched()
	}
	r.group.State.BetweenEntries(r.read)
	return true
}

// isOneRead reports that all was read of one code, whose counters are of one state.
func (r *Redemption) isOneRead() bool {
	return len(r.Parts) == 1 && len(r.Parts[0].takes) == 0 && r.session.name.IsZero()
}

// simulatedFor is the instant for which a dry run is to decide, 0 for the present. A day is its beginning.
func (r *Redemption) simulatedFor() int64 {
	if !r.req.Now.IsDay() {
		return int64(r.req.Now)
	}
	return int64(r.req.Now.In(r.E.QueryZone(r.C), false))
}

func (r *Redemption) read() {
	r.Now, r.profile.read = r.E.core.Clock.UnixMilli(), false
	clock := cmp.Or(r.simulatedFor(), r.Now)
	for i := range r.Parts {
		p := &r.Parts[i]
		p.Ref.Query.Clock = clock // points end by it
		// Since the last look the customer may have come into being, or be known by now.
		p.Ref.Query.Customer, p.Ref.Query.Guests = r.customer.ID, r.customer.guests
		p.Ref.Look(&p.Look)
		r.Now = max(r.Now, p.Look.Now)
	}
	r.Now = cmp.Or(r.simulatedFor(), r.Now)
	for i := range r.Parts {
		p := &r.Parts[i]
		p.there = p.findFacts(r)
		r.findRules(p)
		r.readLimits(p)
	}
	r.readReceipt()
	if r.session.reserves() && r.group != nil {
		r.open = r.group.State.OpenReservations(r.customer.ID, r.session.name)
	}
}

// catalogIndex is what the catalog has to have applied for all codes.
func (r *Redemption) catalogIndex() (need uint64) {
	for i := range r.Parts {
		v := &r.Parts[i].Look.View
		need = max(need, v.Fence, v.CampaignCreatedIndex)
	}
	return need
}

// raiseOwed raises the fences of changes that this node follows already, and others may not yet. Without
// that one node could say that a campaign is off, and another one redeem its code a moment later (P1).
func (r *Redemption) raiseOwed(ctx context.Context) (raised bool, err error) {
	if r.E.core.IsAlone() {
		return false, nil
	}
	for i := range r.Parts {
		v := &r.Parts[i].Look.View
		for _, about := range [...]catalog.Fence{{Scope: catalog.ProjectFence, Ordinal: r.project.Ordinal}, {Scope: catalog.CampaignFence, Ordinal: v.Campaign}} {
			if f, ok := r.View.FenceOwed(about.Scope, about.Ordinal); ok && f.Index > v.Fence {
				if err := r.E.core.RaiseShards(ctx, r.C, f); err != nil {
					return false, core.Fail(r.C, wire.KeyUnavailable, "A shard has not confirmed a pending change yet")
				}
				raised = true
			}
		}
	}
	return raised, nil
}

// stored tells a stored outcome after leadership was confirmed: it may have been rolled
// back since (P3).
func (r *Redemption) stored(ctx context.Context) (Verdict, error) {
	if r.Proved {
		return IsStored, nil
	}
	return MustLookAgain, r.prove(ctx)
}

// prove makes what is read from now on as new as the request.
func (r *Redemption) prove(ctx context.Context) error {
	r.Proved = true
	if !r.E.core.IsAlone() {
		if err := r.E.core.Current(ctx, r.C, r.E.core.CatLog); err != nil {
			return err
		}
	}
	if r.group == nil {
		return nil
	}
	if _, err := r.group.Log.ReadIndex(ctx); err != nil {
		return core.Replication(r.C, err)
	}
	return nil
}

// onlyByTheClock reports that a refusal rests on an end that the clock has seen and
// replicated time has not: then the log is asked, and it is so for good (P9).
func (r *Redemption) onlyByTheClock() bool {
	if r.req.Now != 0 {
		return false
	}
	for i := range r.Parts {
		p := &r.Parts[i]
		opened := (p.check.Outcome == coupon.VoucherNotActiveNow || p.check.Outcome == p.broken.refusal) && p.Look.Now < p.from
		ended := p.check.Outcome == coupon.PointsExceeded && p.Look.View.EndedByClock
		if p.check.Refuses && (opened || ended || r.endsByTheClock(&p.check, p.Look.Now)) {
			return true
		}
	}
	return r.full != nil && r.endsByTheClock(r.full, r.Parts[0].Look.Now)
}

// endsByTheClock is about one refusal: of a code that has expired, or because of a session
// that is over.
func (r *Redemption) endsByTheClock(c *shard.Check, replicated int64) bool {
	switch c.Outcome {
	case coupon.VoucherExpired:
		return replicated < c.Wanted
	case coupon.LockedBySession:
		end := r.group.State.NextExpiry()
		return replicated < end && end <= r.Now
	}
	return false
}

// tick moves replicated time up to the clock. What only the clock calls expired is
// refused after it and from then on for good, wherever the clock goes (P9): one entry,
// then the flood is free.
func (r *Redemption) tick(ctx context.Context) error {
	if err := r.E.Tick(ctx, r.C, r.group); err != nil {
		return err
	}
	r.Proved = true // an entry proposed after the request arrived was applied here
	return nil
}
