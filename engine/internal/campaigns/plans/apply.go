package plans

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// writeTimeout bounds the commands of a plan, since an upload has no deadline of its own.
const writeTimeout = 30 * time.Second

// request describes a call that applies a plan.
type request struct {
	origin    string
	digest    string // of the call's input; it is the fingerprint for its idempotency key
	selection string // from a preview, if any
}

// submit builds, stores and applies a plan, for the call of a lease.
func (svc *Service) submit(ctx context.Context, heap *lease, r request, fill func(*draft) error) (*wire.Accepted, error) {
	c := heap.call

	// A retry must not be compared with the state that its first attempt left.
	if accepted, err := svc.replay(ctx, c, r.digest, errNoReceipt); !errors.Is(err, errNoReceipt) {
		return accepted, err
	}

	d, err := svc.buildDraft(ctx, heap, r.origin, fill)
	if err == nil {
		err = d.checkApplicable(r)
	}

	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()

	switch {
	case err != nil:
		return svc.replay(ctx, c, r.digest, err)
	case len(d.changes)+len(d.preview.Skipped) == 0:
		return svc.acceptEmpty(ctx, c, r)
	case len(d.changes) > d.changesPerBatch():
		return d.applyBatches(ctx, r)
	}

	return d.storeAndApply(ctx, r)
}

func (d *draft) storeAndApply(ctx context.Context, r request) (*wire.Accepted, error) {
	id, err := d.store(ctx, r)
	if err != nil {
		return nil, err
	}

	return d.apply(ctx, d.call, id)
}

var errNoReceipt = errors.New("plans: no earlier request has the key")

// replay returns the job of an earlier request with the caller's key, or else the rejection.
func (svc *Service) replay(ctx context.Context, c *core.Call, digest string, rejection error) (*wire.Accepted, error) {
	reply, err := svc.core.ReplayOrReject(ctx, rejection, c, core.OpPlan, digest, &catalog.ApplyPlan{Project: c.Caller.Project})
	if errors.Is(err, rejection) {
		reply, err = svc.core.ReplayOrReject(ctx, rejection, c, core.OpPlan, digest, emptyJob(c))
	}

	if err != nil {
		return nil, err
	}

	return svc.acknowledge(ctx, c, &reply)
}

func (d *draft) checkApplicable(r request) error {
	switch preview := &d.preview; {
	case len(preview.Errors) > 0:
		first := preview.Errors[0]
		return core.Fail(d.call, wire.KeyInvalidPayload, fmt.Sprintf("Nothing was changed. Invalid rows: %d. Line %d: %s", len(preview.Errors), first.Line, first.Details))
	case !d.isValid():
		return core.Fail(d.call, wire.KeyInvalidPayload, strings.Join(preview.File.Refused, ". "))
	case r.selection != "" && r.selection != preview.Selection:
		return errOutdated(d.call)
	case preview.NeedsApproval && d.call.Ask == nil: // nothing would refer to the stored plan
		return core.Fail(d.call, wire.KeyReleaseRequired, "The plan starts promotions or makes them more generous, which needs approval")
	}

	return nil
}

func errOutdated(c *core.Call) error {
	return core.Fail(c, wire.KeyOutdatedCopy, "The promotions have changed since the preview. Nothing was applied; preview the plan again")
}

func emptyJob(c *core.Call) *catalog.PutJob {
	return &catalog.PutJob{Project: c.Caller.Project, NewJob: jobParams{}.job()}
}

// acceptEmpty creates a job without a plan, which would displace one that can be undone.
func (svc *Service) acceptEmpty(ctx context.Context, c *core.Call, r request) (*wire.Accepted, error) {

	reply, err := svc.core.ChangeCatalog(ctx, c, core.OpPlan, r.digest, emptyJob(c))
	if err != nil {
		return nil, err
	}

	return svc.acknowledge(ctx, c, &reply)
}

// ApplyPromotionPlan applies a stored plan, at most once. It is in effect on every node when the call
// returns (P7).
func (svc *Service) ApplyPromotionPlan(ctx context.Context, c core.Call, id string) (*wire.Accepted, error) {
	if err := svc.authorize(ctx, &c); err != nil {
		return nil, err
	}

	heap := svc.heap.lease(&c)
	defer heap.release()

	if plan, found := findPlan(svc.core.Catalog.View(), c.Caller.Project, id); found && !isApplied(plan) {
		if err := holdForChanges(heap, plan, appliedBytes); err != nil {
			return nil, err
		}
	}

	return svc.apply(ctx, &c, id)
}

// apply applies a stored plan, for which the caller has reserved the memory.
func (svc *Service) apply(ctx context.Context, c *core.Call, id string) (*wire.Accepted, error) {
	v := svc.core.Catalog.View().At(svc.core.Clock.UnixMilli())

	plan, found := findPlan(v, c.Caller.Project, id)
	if !found {
		return nil, core.Missing(c, wire.ObjectPromotionPlan, id)
	}

	if isApplied(plan) {
		fence := catalog.Fence{Scope: catalog.ProjectFence, Ordinal: plan.Project, Index: plan.Version}
		return svc.acknowledge(ctx, c, &catalog.Reply{JobID: plan.Key, Fence: fence, Replayed: true})
	}

	h, changes, err := readChanges(v, plan)
	if err != nil {
		return nil, core.AsWire(c, err)
	}

	if err := cmp.Or(svc.checkMemory(c, h.Counts.New), svc.checkApproval(c, v, plan, &h, changes)); err != nil {
		return svc.replay(ctx, c, h.Request, err)
	}

	command := &catalog.ApplyPlan{Project: plan.Project, Plan: plan.Ordinal, Basis: plan.Version, Job: h.Job.job()}

	switch reply, err := svc.core.ChangeCatalog(ctx, c, core.OpPlan, h.Request, command); {
	case core.IsWriteConflict(err), core.IsKey(err, wire.KeyResourceNotFound):
		return nil, errOutdated(c)
	case err != nil:
		return nil, err
	default:
		return svc.acknowledge(ctx, c, &reply)
	}
}

func (svc *Service) acknowledge(ctx context.Context, c *core.Call, reply *catalog.Reply) (*wire.Accepted, error) {
	select {
	case svc.wake <- struct{}{}:
	default: // already signaled
	}

	if err := svc.core.RaiseFence(ctx, c, reply.Fence); err != nil {
		return nil, err
	}

	return &wire.Accepted{AsyncActionID: reply.JobID, Replayed: reply.Replayed}, nil
}
