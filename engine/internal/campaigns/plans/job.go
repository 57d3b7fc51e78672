package plans

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A plan is in effect before its job starts. The job creates the usage counters of new tiers, which the
// first cart of each would otherwise wait for.

const (
	// pollInterval is how often the leader looks for jobs that other nodes created.
	pollInterval = 200 * time.Millisecond
	// countersInFlight lets the commands of many tiers share a log entry.
	countersInFlight = 128
)

type jobParams struct {
	Changed int64  `json:"changed"`
	Skipped int64  `json:"skipped,omitempty"`
	Undoes  string `json:"undoes,omitempty"` // a job ID

	// File holds the plan's name, from format 7, where jobs.KeptOf reads it.
	File jobFile `json:"file,omitzero"`
}

type jobFile struct {
	Name string `json:"name"`
}

func (p jobParams) job() catalog.NewJob {
	return catalog.NewJob{Kind: wire.AsyncPromotionsUpdate, Params: json.RawMessage(domain.MustJSON(p)), Total: p.Changed + p.Skipped}
}

// RunJobs finishes the jobs of plans until ctx is done. It runs on the leader.
func (svc *Service) RunJobs(ctx context.Context) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()

	for ctx.Err() == nil {
		for _, job := range svc.core.Catalog.View().ActiveJobs() {
			if job.Kind != wire.AsyncPromotionsUpdate {
				continue
			}

			if err := svc.runJob(ctx, job); err != nil && ctx.Err() == nil {
				svc.core.WarnThrottled("plans", "failed to finish a promotion plan's job; retrying", "job", job.ID, "error", err)
			}
		}

		select {
		case <-ctx.Done():
		case <-svc.wake:
		case <-ticker.C:
		}
	}
}

func (svc *Service) runJob(ctx context.Context, job *catalog.Job) error {
	var params jobParams
	if err := json.Unmarshal(job.Params, &params); err != nil {
		return err
	}

	if err := svc.createCounters(ctx, job.Project); err != nil {
		return err
	}

	skipped, err := svc.Skipped(job)
	if err != nil {
		return err
	}

	finish := &catalog.JobFinish{Project: job.Project, Job: job.Ordinal, Status: catalog.JobDone, Created: params.Changed, Failed: params.Skipped}
	for _, problem := range skipped[:min(len(skipped), catalog.FailuresMax)] {
		finish.Failures = append(finish.Failures, catalog.NewFailure(0, problem.ID, problem.Reason))
	}

	_, err = svc.core.Change(ctx, catalog.Header{NotAfter: svc.core.NotAfter()}, finish)

	return err
}

// checkMemory rejects new promotions whose counters would not fit, since carts fail without them.
func (svc *Service) checkMemory(c *core.Call, promotions int64) error {
	const bytesEach = 1 << 10

	if promotions*bytesEach > svc.core.Shards[0].State.RoomForMany() {
		return core.Fail(c, wire.KeyCapacity, "The memory is too full for new promotions. "+messages.IncreaseMemory)
	}

	return nil
}

// createCounters creates the hidden codes that the tiers of live campaigns lack.
func (svc *Service) createCounters(ctx context.Context, project uint32) error {
	v := svc.core.Catalog.View()
	p := v.Project(project)

	for batch := range slices.Chunk(svc.tiersWithoutCounter(v, p), countersInFlight) {
		var pending sync.WaitGroup

		errs := make([]error, len(batch))

		for i, tier := range batch {
			pending.Go(func() { errs[i] = svc.redemption.MakeTierCode(ctx, new(core.SystemCall(project)), p, tier) })
		}

		pending.Wait()

		if err := cmp.Or(errs...); err != nil {
			return err
		}
	}

	return nil
}

func (svc *Service) tiersWithoutCounter(v catalog.View, p *catalog.Project) (tiers []*catalog.Document) {
	var look shard.Look

	for m := range v.LiveCampaigns(p.Ordinal) {
		if !offerterms.IsPromotion(m) {
			continue
		}

		for _, tier := range svc.domain.TiersOf(v, m.Ordinal) {
			ref := svc.domain.RefByText(p, []byte(tier.ID))
			ref.Group.State.Look(&ref.Query, &look)

			if !look.View.Found {
				tiers = append(tiers, tier)
			}
		}
	}

	return tiers
}

// Skipped returns the promotions that a job left alone, as long as its plan is stored.
func (svc *Service) Skipped(job *catalog.Job) ([]wire.PlanProblem, error) {
	var params jobParams
	if err := json.Unmarshal(job.Params, &params); err != nil || params.Skipped == 0 {
		return nil, err // the preview of a price list takes megabytes
	}

	v := svc.core.Catalog.View()

	plan, found := findPlan(v, job.Project, job.ID)
	if !found {
		return nil, nil
	}

	var preview wire.PromotionPlan
	err := v.ReadPlan(plan, partPreview, &preview)

	return preview.Skipped, err
}

// CanUndo reports whether the plan of a job is still stored.
func (svc *Service) CanUndo(job *catalog.Job) bool {
	_, found := findPlan(svc.core.Catalog.View(), job.Project, job.ID)

	return found
}

// UndoneAt returns when a job was last undone, or 0.
func (svc *Service) UndoneAt(job *catalog.Job) (at int64) {
	svc.core.Catalog.View().EachDocument(job.Project, catalog.DocumentPlan, func(plan *catalog.Document) {
		var h header
		if isApplied(plan) && json.Unmarshal(plan.Body, &h) == nil && h.Job.Undoes == job.ID && h.Job.Changed > 0 {
			at = max(at, plan.Updated)
		}
	})

	return at
}
