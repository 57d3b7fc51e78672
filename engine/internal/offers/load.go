package offers

import (
	"cmp"
	"context"
	"runtime"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// loader reads the state that a request depends on into an input.
type loader struct {
	input
	buf      *loadBuffers
	call     core.Call
	readOnly bool // nothing will be committed

	wanted []wire.Redeemable // the request's redeemables, with promotion stacks expanded
	group  *core.ShardGroup  // owns all codes; nil if none of them can exist
	at     shard.Spot        // the caller's store and register
	branch string            // the ID of that store

	id      core.Identity // idempotency key and fingerprint
	anchor  anchor        // where the key is stored
	receipt *shard.Record // the result of an earlier request with the same key

	seen       uint64 // journal position before the load
	applied    uint64 // log index before the load
	consistent bool   // no entry was applied while the codes were read
	Confirmed  bool   // leadership was confirmed after the request arrived
}

func (ld *loader) init(e *Offers, c *core.Call, req *wire.RedeemRequest) {
	if ld.buf == nil {
		ld.buf = new(loadBuffers)
	}
	ld.call = *c
	ld.E, ld.C, ld.req = e, &ld.call, req
	ld.assume.Simulation = req.Dry || req.Now != 0
}

// useView selects the catalog version to evaluate against.
func (ld *loader) useView(v catalog.View) {
	ld.View = v
	if p := ProjectOf(ld.C, v); p != ld.project {
		ld.project = p
		ld.readRules()
	}
}

// resolve authorizes the caller and locates the request's codes.
func (ld *loader) resolve(ctx context.Context, role string) error {
	if err := ld.E.core.MayEvaluate(ctx, ld.C, role); err != nil {
		return err
	}
	if len(ld.req.Redeemables) == 0 {
		return core.NamesNothing(ld.C)
	}
	ld.View = ld.E.core.Catalog.View()
	if err := core.StillAllowed(ld.C, ld.View); err != nil {
		return err
	}
	ld.useView(ld.View)
	if err := ld.findCodes(); err != nil {
		return err
	}
	ld.Codes[0].Ref.expect()
	return nil
}

func (ld *loader) findCustomer() error {
	customer, err := ld.E.IdentifyCustomer(ld.C, ld.project, ld.req.Customer)
	if err != nil {
		return err
	}
	ld.customer = customer
	ld.customer.spare = &ld.buf.customer
	if ld.group != nil {
		ld.customer.createdWith(ld.E, ld.group)
	}
	return nil
}

// loadCatalog moves to the current catalog version, in which the caller's rights, the project's
// settings or a promotion stack may have changed.
func (ld *loader) loadCatalog() error {
	v := ld.E.core.Catalog.View()
	if err := core.StillAllowed(ld.C, v); err != nil {
		return err
	}
	restack := !ld.stacked.IsZero() && v.Index() != ld.View.Index()
	ld.useView(v)
	if err := ld.findSpot(); err != nil || !restack {
		return err
	}
	if err := ld.findCodes(); err != nil {
		return err
	}
	ld.queryCodes()
	return nil
}

// load reads the catalog, the stored order, and the codes with their limits.
func (ld *loader) load(ctx context.Context) error {
	if err := ld.loadCatalog(); err != nil {
		return err
	}
	if ld.group != nil {
		ld.applied = ld.group.Log.Applied()
	}
	ld.beginLook()
	if err := ld.readPast(ctx); err != nil {
		return err
	}
	if err := ld.readCancelled(ctx); err != nil {
		return err
	}
	if err := ld.readKnownCurrency(ctx); err != nil {
		return err
	}
	ld.consistent = ld.look()
	return reloadIf(ld.makeTierCodes(ctx))
}

// reloadIf returns errReload after a step that changed the state.
func reloadIf(changed bool, err error) error {
	if changed && err == nil {
		return errReload
	}
	return err
}

// loadEarlierRedemptions reads what other requests redeemed on the same order.
func (ld *loader) loadEarlierRedemptions(ctx context.Context) error {
	if err := ld.readPaid(ctx); err != nil {
		return err
	}
	if err := ld.readOrderStack(ctx); err != nil {
		return err
	}
	if ld.paid.isNews() || len(ld.paid.stack.codes) > 0 {
		return ld.confirm(ctx) // another node may have rolled some of them back
	}
	return nil
}

// checkLoaded verifies that the input can be evaluated: the customer exists, the catalog is at
// least as recent as the codes, and no code occurs twice.
func (ld *loader) checkLoaded(ctx context.Context) error {
	if ld.customer.Missing != nil {
		return ld.refuseMissing(ctx)
	}
	if need := ld.catalogIndex(); ld.View.Index() < need {
		if err := ld.E.core.CatLog.WaitApplied(ctx, need); err != nil {
			return core.Replication(ld.C, err)
		}
		return errReload
	}
	if err := reloadIf(ld.raiseOwed(ctx)); err != nil {
		return err
	}
	return ld.checkCount()
}

// confirm verifies that the loaded state includes every write acknowledged before the request
// arrived. That holds if neither log has advanced once the read index has been applied.
func (ld *loader) confirm(ctx context.Context) error {
	if ld.Confirmed {
		return nil
	}
	if err := ld.prove(ctx); err != nil {
		return err
	}
	if ld.E.core.Catalog.View().Index() != ld.View.Index() || ld.group != nil && ld.group.Log.Applied() != ld.applied {
		return errReload
	}
	return nil
}

// prove waits for the read index, so that later reads are at least as recent as the request.
func (ld *loader) prove(ctx context.Context) error {
	ld.Confirmed = true
	if !ld.E.core.IsAlone() {
		if err := ld.E.core.Current(ctx, ld.C, ld.E.core.CatLog); err != nil {
			return err
		}
	}
	if ld.group == nil {
		return nil
	}
	if _, err := ld.group.Log.ReadIndex(ctx); err != nil {
		return core.Replication(ld.C, err)
	}
	return nil
}

// tick advances replicated time to the local clock. This makes an expiration final even if the
// clock moves back (P9), and later declines need no log entry.
func (ld *loader) tick(ctx context.Context) error {
	if err := ld.E.Tick(ctx, ld.C, ld.group); err != nil {
		return err
	}
	ld.Confirmed = true // an entry proposed after the request arrived was applied here
	return nil
}

// looksMax bounds the optimistic reads before a load blocks the apply loop.
const looksMax = 8

// look reads codes, limits and sessions, and reports whether they come from a single state. It
// retries only once leadership is confirmed, because no response relies on an earlier read.
func (ld *loader) look() (steady bool) {
	if ld.group == nil {
		ld.read()
		return true
	}
	for range looksMax {
		if ld.group.State.OneState(ld.read) || ld.isOneRead() {
			return true
		}
		if !ld.Confirmed {
			return false
		}
		runtime.Gosched()
	}
	ld.group.State.BetweenEntries(ld.read)
	return true
}

// isOneRead reports whether only one code's counters were read, which is atomic.
func (ld *loader) isOneRead() bool {
	return len(ld.Codes) == 1 && len(ld.Codes[0].takes) == 0 && ld.session.name.IsZero()
}

func (ld *loader) read() {
	ld.Now, ld.profile = ld.E.core.Clock.UnixMilli(), nil
	clock := cmp.Or(ld.simulatedFor(), ld.Now)
	for i := range ld.Codes {
		p := &ld.Codes[i]
		p.Ref.Query.Clock = clock // for point expiration
		// The customer may have been created or resolved since the last read.
		p.Ref.Query.Customer, p.Ref.Query.Guests = ld.customer.ID, ld.customer.guests
		p.Ref.Look(p.Look)
		ld.Now = max(ld.Now, p.Look.Now)
	}
	ld.Now = cmp.Or(ld.simulatedFor(), ld.Now)
	for i := range ld.Codes {
		p := &ld.Codes[i]
		p.there = p.findFacts(ld)
		ld.findRules(p)
		ld.readDiscount(p)
		ld.readLimits(p)
	}
	ld.readReceipt()
	if ld.session.reserves() && ld.group != nil {
		ld.open = ld.group.State.OpenReservations(ld.customer.ID, ld.session.name)
	}
}

// catalogIndex returns the catalog index that the loaded codes require.
func (ld *loader) catalogIndex() (need uint64) {
	for i := range ld.Codes {
		v := &ld.Codes[i].Look.View
		need = max(need, v.Fence, v.CampaignCreatedIndex)
	}
	return need
}

// raiseOwed raises the fences of catalog changes that this node has applied and others may not
// have. Otherwise one node could report a campaign as disabled and another then redeem its code
// (P1).
func (ld *loader) raiseOwed(ctx context.Context) (raised bool, err error) {
	if ld.E.core.IsAlone() {
		return false, nil
	}
	for i := range ld.Codes {
		v := &ld.Codes[i].Look.View
		for _, about := range [...]catalog.Fence{{Scope: catalog.ProjectFence, Ordinal: ld.project.Ordinal}, {Scope: catalog.CampaignFence, Ordinal: v.Campaign}} {
			if f, ok := ld.View.FenceOwed(about.Scope, about.Ordinal); ok && f.Index > v.Fence {
				if err := ld.E.core.RaiseShards(ctx, ld.C, f); err != nil {
					return false, core.Fail(ld.C, wire.KeyUnavailable, "A shard has not confirmed a pending change yet")
				}
				raised = true
			}
		}
	}
	return raised, nil
}
