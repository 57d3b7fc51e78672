package redemption

import (
	"cmp"
	"context"
	"runtime"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// loader reads the state that a request depends on into an input.
type loader struct {
	requestState
	buf      *loadBuffers
	call     core.Call
	readOnly bool // nothing will be committed

	expanded  []wire.Redeemable // the request's redeemables, with promotion stacks expanded
	requested []wire.Redeemable // what each of Codes was resolved from
	Group     *core.ShardGroup  // owns all codes; nil if none of them can exist
	location  journal.Spot      // the caller's store and register

	id      core.Identity   // idempotency key and fingerprint
	anchor  anchor          // where the key is stored
	receipt *journal.Record // the result of an earlier request with the same key
	resend  resend

	journalPos uint64 // journal position before the load
	applied    uint64 // log index before the load
	consistent bool   // no entry was applied while the codes were read
	Confirmed  bool   // the request has passed the barrier, or allows stale reads
	lookupErr  error  // of the last loadCodes

	viewsTimedOut bool // the request has waited for the views in vain
}

func (ld *loader) init(e *Service, c *core.Call, req *wire.RedeemRequest) {
	if ld.buf == nil {
		ld.buf = newLoadBuffers()
	}
	ld.call, ld.workspace.Pool = *c, &e.pricing
	ld.Service, ld.Call, ld.req = e, &ld.call, req
	ld.assume.Simulation = req.Dry || req.Now != 0
}

func (ld *loader) UseView(v catalog.View) {
	ld.View = v
	if p := domain.ProjectOf(ld.Call, v); p != ld.Project {
		ld.Project = p
		ld.loadStackingRules()
	}
}

// resolve authorizes the caller and locates the request's codes.
func (ld *loader) resolve(role string) error {
	if err := ld.Service.core.MayEvaluate(ld.Call, role); err != nil {
		return err
	}

	if ld.req.Options.AutomaticPromotions && !ld.req.Sold {
		if err := ld.enableAutomatic(); err != nil {
			return err
		}
	} else if len(ld.req.Redeemables) == 0 {
		if err := ld.checkNoRedeemables(); err != nil {
			return err
		}
	}
	ld.View = ld.Service.core.Catalog.View()
	if err := core.StillAllowed(ld.Call, ld.View); err != nil {
		return err
	}
	ld.UseView(ld.View)
	if err := ld.resolveCodes(); err != nil {
		return err
	}
	if len(ld.Codes) > 0 {
		ld.Codes[0].Ref.Prefetch()
	}
	return nil
}

// loadCatalog moves to the current catalog version, in which the caller's rights, the project's
// settings or a promotion stack may have changed.
func (ld *loader) loadCatalog() error {
	v := ld.Service.core.Catalog.View()
	if v != ld.speculation.view { // the command's catalog index must also cover what begin has read
		ld.endSpeculation()
	}
	if err := core.StillAllowed(ld.Call, v); err != nil {
		return err
	}
	restack := !ld.stackID.IsZero() && v.Index() != ld.View.Index()
	ld.UseView(v)
	if err := ld.loadLocation(); err != nil || !restack {
		return err
	}
	if err := ld.resolveCodes(); err != nil {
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
	if err := ld.checkToken(); err != nil {
		return err
	}
	if ld.Group != nil {
		ld.applied = ld.Group.Log.Applied()
	}
	ld.markJournalPos()
	if err := ld.LoadOrderHistory(ctx); err != nil {
		return err
	}
	if err := ld.loadCancellation(ctx); err != nil {
		return err
	}
	if err := ld.loadStoredOrder(ctx); err != nil {
		return err
	}
	if err := ld.loadQuote(); err != nil {
		return err
	}
	if err := ld.loadCandidates(); err != nil {
		return err
	}
	ld.consistent = ld.loadConsistent()
	if ld.lookupErr != nil {
		return core.AsWire(ld.Call, ld.lookupErr)
	}
	return reloadIf(ld.ensureTierCodes(ctx))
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
	if err := ld.checkStoredOrder(); err != nil {
		return err
	}
	if err := ld.loadPriorPayments(ctx); err != nil {
		return err
	}
	if err := ld.loadPriorOverLimit(); err != nil {
		return err
	}
	if ld.automatic.enabled {
		if err := ld.loadSelection(ctx); err != nil {
			return err
		}
	}
	return ld.loadOrderStack(ctx)
}

// checkLoaded verifies that the input can be evaluated: the customer exists, the catalog is at
// least as recent as the codes, and no code occurs twice.
func (ld *loader) checkLoaded(ctx context.Context) error {
	if ld.Customer.Missing != nil {
		return ld.rejectMissingCustomer()
	}
	if err := ld.alignLogs(ctx); err != nil {
		return err
	}
	if err := ld.loadMultiCapture(); err != nil {
		return err
	}
	if err := orderstate.CheckResolved(ld.Call, "order.items", ld.effectiveItems()); err != nil {
		return err
	}
	if err := ld.checkPointsHaveUse(); err != nil {
		return err
	}
	return ld.checkCount()
}

// optimisticReadsMax bounds the optimistic reads before a load blocks the apply loop.
const optimisticReadsMax = 8

// loadConsistent reads codes, limits and sessions, and reports whether they come from a single state. It
// retries only after the barrier, because no response relies on an earlier read.
func (ld *loader) loadConsistent() (consistent bool) {
	if ld.Group == nil {
		ld.loadCodes()
		return true
	}
	for range optimisticReadsMax {
		if ld.Group.State.OneState(ld.loadCodes) || ld.isAtomicRead() {
			return true
		}
		if !ld.Confirmed || ld.lookupErr != nil {
			return false
		}
		runtime.Gosched()
	}
	ld.Group.State.BetweenEntries(ld.loadCodes)
	return true
}

// isAtomicRead reports whether only one code's counters were read, which is atomic.
func (ld *loader) isAtomicRead() bool {
	return len(ld.Codes) == 1 && len(ld.Codes[0].Usages) == 0 && ld.session.name.IsZero()
}

func (ld *loader) loadCodes() {
	ld.Now, ld.profile, ld.lookupErr = ld.Service.core.Clock.UnixMilli(), nil, nil
	clock := cmp.Or(ld.SimulatedTime(), ld.Now)
	if len(ld.Codes) == 0 && ld.Group != nil {
		ld.Now = max(ld.Now, ld.verified().Now())
	}
	for i := range ld.Codes {
		p := &ld.Codes[i]
		ld.lookUpCode(p, clock)
		ld.Now = max(ld.Now, p.Look.Now)
	}
	ld.Now = cmp.Or(ld.SimulatedTime(), ld.Now)
	for i := range ld.Codes {
		ld.loadOffer(&ld.Codes[i])
	}
	ld.loadReceipt()
	if ld.session.reserves() && ld.Group != nil {
		ld.openReservations = ld.verified().OpenReservations(ld.Customer.ID, ld.session.name)
	}
}

func (ld *loader) lookUpCode(p *loadedCode, clock int64) {
	p.Ref.Query.Clock = clock // for point expiration
	// The customer may have been created or resolved since the last read.
	p.Ref.Query.Customer, p.Ref.Query.Guests = ld.Customer.ID, ld.Customer.Guests

	if err := p.Ref.Lookup(p.Look); err != nil {
		ld.lookupErr = err
	}

	if ld.Call.Stale && !p.Look.View.Found {
		ld.assumeUnusedTier(p)
	}
}

// loadOffer reads the terms and counters of a code that has been looked up.
func (ld *loader) loadOffer(p *loadedCode) {
	if ld.req.Sold {
		p.Report = newReport(p.Requested, len(ld.req.Order.Items))
	}

	p.Exists = p.loadFacts(ld)

	if p.IsReported() {
		ld.loadReportedPoints(p)
	}

	ld.loadRules(p)

	ld.loadDiscount(p)

	ld.loadLimits(p)

	ld.loadSubscription(p)
}

// alignLogs returns errReload once the catalog has caught up with the codes, or their fences with the
// catalog. Both need a quorum, so a stale read uses each log as it is.
func (ld *loader) alignLogs(ctx context.Context) error {
	if ld.Call.Stale {
		return nil
	}

	if need := ld.catalogIndex(); ld.View.Index() < need {
		if err := ld.Service.core.CatLog.WaitApplied(ctx, need); err != nil {
			return core.Replication(ld.Call, err)
		}
		return errReload
	}

	return reloadIf(ld.raisePendingFences(ctx))
}

// catalogIndex returns the catalog index that the loaded codes require.
func (ld *loader) catalogIndex() (need uint64) {
	for i := range ld.Codes {
		v := &ld.Codes[i].Look.View
		need = max(need, v.Fence, v.CampaignCreatedIndex)
	}
	return need
}

// raisePendingFences raises the fences of catalog changes that this node has applied and others may not
// have. Otherwise one node could report a campaign as disabled and another then redeem its code
// (P1).
func (ld *loader) raisePendingFences(ctx context.Context) (raised bool, err error) {
	if ld.Service.core.IsStandalone() {
		return false, nil
	}
	for i := range ld.Codes {
		v := &ld.Codes[i].Look.View
		for _, about := range [...]catalog.Fence{{Scope: catalog.ProjectFence, Ordinal: ld.Project.Ordinal}, {Scope: catalog.CampaignFence, Ordinal: v.Campaign}} {
			if f, ok := ld.View.FenceOwed(about.Scope, about.Ordinal); ok && f.Index > v.Fence {
				if err := ld.requireBarrier(); err != nil {
					return false, err
				}
				if err := ld.Service.core.RaiseShards(ctx, ld.Call, f); err != nil {
					return false, core.Fail(ld.Call, wire.KeyUnavailable, "A shard has not confirmed a pending change yet")
				}
				raised = true
			}
		}
	}
	return raised, nil
}
