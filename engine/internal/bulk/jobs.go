package bulk

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// jobRunner implements jobs.Host and owns the runner.
type jobRunner struct {
	e      *Bulk
	Runner *jobs.Runner
	copies *spoolCopies
	rules  sync.Mutex // serializes rule creation

	withdrawing sync.Mutex
	withdrawn   map[uint32]bool // delete jobs with all codes withdrawn; guarded by withdrawing

	initiators
}

var _ jobs.Host = (*jobRunner)(nil)

func (b *Bulk) OpenJobs() error {
	j := &jobRunner{e: b, copies: &spoolCopies{e: b}}
	var copies jobs.Copies
	if !b.core.IsStandalone() {
		copies = j.copies
	}
	r, err := jobs.New(jobs.Config{Copies: copies, Host: j, FS: b.core.FS, Dir: b.core.FS.PathJoin(b.node.Settings.Dir, node.SpoolDir), Rand: rand.Reader,
		Clock: b.core.Clock, Logger: b.core.Log, Registerer: b.core.Registerer, Disk: b.node.Disk.Space})
	if err != nil {
		return fmt.Errorf("open the jobs: %w", err)
	}
	j.Runner, b.node.Uploads = r, r
	b.Jobs = j
	b.shareSpool()
	return nil
}

// WakeJobs notifies the runner of a new job.
func (b *Bulk) WakeJobs() { b.Jobs.wake() }

func (j *jobRunner) Close() { j.Runner.Close() }
func (j *jobRunner) wake()  { j.Runner.Wake() }

func (j *jobRunner) work(ctx context.Context) {
	j.wake() // resume unfinished jobs
	j.Runner.Work(ctx)
}

// ActiveJobs satisfies jobs.Host.
func (j *jobRunner) ActiveJobs() []*catalog.Job { return j.e.core.Catalog.View().ActiveJobs() }

// FinishedJobs satisfies jobs.Host.
func (j *jobRunner) FinishedJobs(kind string, limit int) []*catalog.Job {
	return j.e.core.Catalog.View().FinishedJobs(kind, limit)
}

// Job satisfies jobs.Host.
func (j *jobRunner) Job(ordinal uint32) *catalog.Job { return j.e.core.Catalog.View().Job(ordinal) }

// Campaign satisfies jobs.Host.
func (j *jobRunner) Campaign(ordinal uint32) *catalog.Campaign {
	return j.e.core.Catalog.View().Campaign(ordinal)
}

// Project satisfies jobs.Host.
func (j *jobRunner) Project(ordinal uint32) *catalog.Project {
	return j.e.core.Catalog.View().Project(ordinal)
}

// Zone satisfies jobs.Host.
func (j *jobRunner) Zone(project uint32, campaign *catalog.Campaign) *time.Location {
	if campaign == nil {
		campaign = &catalog.Campaign{}
	}
	return j.e.domain.ZoneOf(j.Project(project), campaign)
}

// Shards satisfies jobs.Host.
func (j *jobRunner) Shards() int { return len(j.e.core.Shards) }

// Place satisfies jobs.Host.
func (j *jobRunner) Place(project uint32, folded []byte) (coupon.Hash, int) {
	h := j.e.core.Secret.Hash(j.Project(project).ID, coupon.DomainCode, folded)
	return h, j.e.core.ShardOf(h.Slot()).Index
}

// ChunkProgress satisfies jobs.Host.
func (j *jobRunner) ChunkProgress(index int, job uint64) (shard.JobInfo, bool) {
	return j.e.core.Shards[index].State.Job(job)
}

// Written satisfies jobs.Host.
func (j *jobRunner) Written(index int) uint64 { return j.e.core.Shards[index].State.LastSeq() }

// Progress satisfies jobs.Host.
func (j *jobRunner) Progress(ctx context.Context, p *catalog.JobProgress) error {
	_, err := j.e.core.Change(ctx, catalog.Header{NotAfter: j.e.core.NotAfter()}, p)
	return err
}

// Finish satisfies jobs.Host.
func (j *jobRunner) Finish(ctx context.Context, f *catalog.JobFinish) error {
	if err := j.e.deleteEmptyCampaigns(ctx, f); err != nil {
		return err
	}
	if err := j.endDeletion(ctx, f); err != nil {
		return err
	}
	if err := j.e.vouchers.AuditJobCards(ctx, f); err != nil { // the codes exist, so finish regardless
		j.e.core.Log.Error("failed to record a job's card balances in the audit log", "job", f.Job, "error", err)
	}
	_, err := j.e.core.Change(ctx, catalog.Header{NotAfter: j.e.core.NotAfter()}, f)
	return err
}

// Holder satisfies jobs.Host.
func (j *jobRunner) Holder(ctx context.Context, project uint32, row *wire.VoucherImport) (coupon.ID, error) {
	c := systemCall(project)
	return j.e.vouchers.HolderOf(ctx, &c, j.Project(project), row)
}

// Spec satisfies jobs.Host.
func (j *jobRunner) Spec(ctx context.Context, project uint32, campaign *catalog.Campaign, row *wire.VoucherImport) (tables.Spec, error) {
	c, p := systemCall(project), j.Project(project)
	// cheap prefilter for IDs
	if strings.ContainsFunc(row.Code, func(c rune) bool { return c == '_' || c >= utf8.RuneSelf }) {
		if code, err := domain.RulesOf(p).Parse(row.Code); err == nil && j.e.domain.IsID(code.Folded) {
			return tables.Spec{}, domain.ErrCodeIsID(&c)
		}
	}
	if err := j.e.checkVerbatimDuplicate(&c, p, row); err != nil {
		return tables.Spec{}, err
	}
	if err := j.e.vouchers.ReviewImportRow(&c, row); err != nil {
		return tables.Spec{}, err
	}
	spec, err := j.e.vouchers.CompileSpec(&c, p, campaign, row)
	if err != nil {
		return spec, err
	}
	if row.DrawPIN {
		return spec, drawPINError(&c)
	}
	if err := j.e.vouchers.CompileOpening(ctx, &c, p, campaign, row, &spec); err != nil {
		return spec, err
	}
	if err := j.e.checkRowRule(&c, row); err != nil {
		return spec, err
	}
	if campaign != nil && row.Campaign == campaign.Name {
		dropInherited(campaign, &spec)
	}
	if !row.Conditions.Empty() {
		if exists, err := j.e.exists(p, row.Code); exists || err != nil { // avoid an orphaned rule for a duplicate
			return spec, domain.WireError(&c, err)
		}
	}
	if row, err = j.conditionsRule(ctx, &c, p, withoutSchedule(&c, campaign, row)); err != nil {
		return spec, err
	}
	row = withoutRule(j.e.core.Catalog.View(), campaign, row)
	if len(row.ValidationRules) == 0 && row.Schedule.Empty() {
		return spec, nil // common case
	}
	code, err := domain.RulesOf(p).Parse(row.Code)
	if err != nil {
		return spec, core.Fail(&c, wire.KeyInvalidCode, err.Error())
	}
	ref := j.e.domain.ResolveText(p, row.Code, nil)
	return spec, j.e.vouchers.CreateTerms(ctx, &c, &ref, code.Issued, campaign, row)
}

func spoolError(c *core.Call, err error, format string, limit int64) *wire.Error {
	switch {
	case errors.Is(err, jobs.ErrUploadTooLarge):
		text := fmt.Sprintf("The size limit for %s files is %d bytes", strings.ToUpper(format), limit)
		if format == jobs.FormatJSON {
			text += fmt.Sprintf(", and for CSV files %d", coupon.UploadBytesMax)
		}
		return core.Fail(c, wire.KeyPayloadTooLarge, text)
	case errors.Is(err, jobs.ErrTooManyUploads):
		return core.Fail(c, wire.KeyTooManyRequests, err.Error())
	case errors.Is(err, jobs.ErrClosed):
		return core.Fail(c, wire.KeyDraining, "")
	case diskspace.IsFull(err):
		return core.Fail(c, wire.KeyDiskFull, "There is not enough disk space for the file")
	}
	return core.AsWire(c, err)
}

// Generate starts a job that generates codes from the request's or the campaign's pattern.
func (b *Bulk) Generate(ctx context.Context, c core.Call, campaign string, count int64, req *wire.GenerateRequest) (*wire.Accepted, error) {
	found, err := b.vouchers.CampaignForJob(ctx, &c, campaign, wire.AsyncGenerate)
	if err != nil {
		return nil, err
	}
	if count < 1 || count > coupon.GenerateCountMax {
		return nil, core.Field(&c, wire.KeyInvalidQueryParams, "vouchers_count", fmt.Sprintf("must be from 1 to %d", coupon.GenerateCountMax))
	}
	b.domain.ResolveDates(domain.ProjectOf(&c, b.core.Catalog.View()), found, &req.StartDate, &req.ExpirationDate)
	input := struct {
		Campaign string
		Count    int64
		*wire.GenerateRequest
	}{found.ID, count, req}
	put := &catalog.PutJob{Project: found.Project, Campaign: found.Ordinal, NewJob: catalog.NewJob{Kind: wire.AsyncGenerate}}
	job, rejection := b.Generation(&c, domain.ProjectOf(&c, b.core.Catalog.View()), found, count, req)
	if rejection == nil {
		put.NewJob = *job
		rejection = b.vouchers.ReviewGeneration(&c, found, req)
	}
	reply, err := b.putJob(ctx, &c, rejection, input, found, put)
	if err != nil {
		return nil, err
	}
	b.Jobs.wake()
	out := &wire.Accepted{AsyncActionID: reply.ID, Replayed: reply.Replayed}
	if pattern, err := b.vouchers.Pattern(&c, domain.ProjectOf(&c, b.core.Catalog.View()), found, req.CodeConfig); err == nil {
		out.Warning = domain.GuessWarning(pattern, max(b.domain.CountCodes(found), count))
	}
	return out, nil
}

// Generation builds a generation job. It fails if the pattern cannot supply count more codes.
func (b *Bulk) Generation(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, count int64, req *wire.GenerateRequest) (*catalog.NewJob, error) {
	if req.Redemption.IsUsed() {
		return nil, core.Field(c, wire.KeyNotSupported, "redemption.redeemed_quantity", vouchers.PriorUsageNotAllowed)
	}
	pattern, err := b.vouchers.Pattern(c, p, campaign, req.CodeConfig)
	if err != nil {
		return nil, err
	}
	existing := b.domain.CountCodes(campaign)
	if err := pattern.CheckCount(uint64(existing + count)); err != nil {
		return nil, domain.PatternError(c, err)
	}
	w := req.CodeConfig
	if w == nil && campaign != nil && len(campaign.Voucher.CodeConfig) > 0 {
		w = new(wire.CodeConfig)
		if err := json.Unmarshal(campaign.Voucher.CodeConfig, w); err != nil {
			return nil, core.AsWire(c, err)
		}
	}
	input := &jobs.GenerateParams{Count: count, CodeConfig: jobs.CodeConfig(domain.CodeConfig(w)), Voucher: *req}
	if err := b.checkGenerateCapacity(c, p, campaign, pattern, input); err != nil {
		return nil, err
	}
	params, err := input.Encode()
	if err != nil {
		return nil, core.Field(c, wire.KeyInvalidPayload, "", err.Error())
	}
	return &catalog.NewJob{Kind: wire.AsyncGenerate, Params: params, Total: count}, nil
}

// putJob stores a job in the catalog. A validation error passed in is returned instead, unless the
// request is a replay.
func (b *Bulk) putJob(ctx context.Context, c *core.Call, rejection error, req any, campaign *catalog.Campaign, body *catalog.PutJob) (catalog.Reply, error) {
	if rejection != nil {
		return b.core.ReplayOrReject(ctx, rejection, c, core.OpJob, req, body)
	}
	if err := b.replicateUpload(ctx, c, body.Spool); err != nil {
		return catalog.Reply{}, err
	}
	reply, err := b.core.ChangeCatalog(ctx, c, core.OpJob, req, body)
	if err == nil {
		b.domain.Hooks.Team.JobBegun(ctx, c, reply.ID)
	}
	if campaign != nil && core.IsKey(err, wire.KeyResourceNotFound) {
		return reply, core.Missing(c, "campaign", campaign.ID) // deleted concurrently
	}
	return reply, err
}

// discardUnused removes the upload unless putJob created a job for it. Unknown outcomes are
// resolved at the next startup.
func (b *Bulk) discardUnused(spool string, reply *catalog.Reply, err error) {
	var failed *wire.Error
	if unknown := errors.As(err, &failed) && failed.Outcome == wire.Unknown; !unknown && (err != nil || reply.Replayed) {
		b.Jobs.Runner.Discard(spool)
	}
}
