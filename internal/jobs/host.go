package jobs

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Host is the runner's interface to the engine. Methods are called concurrently, and only after the
// first Wake. Results are shared and read-only; arguments are valid only during the call.
type Host interface {
	// ActiveJobs lists the jobs that are not finished, of all kinds and projects.
	ActiveJobs() []*catalog.Job
	// FinishedJobs lists the newest finished jobs of a kind, newest first.
	FinishedJobs(kind string, limit int) []*catalog.Job
	// Job, Campaign and Project return nil if not found. Campaign includes deleted campaigns.
	Job(ordinal uint32) *catalog.Job
	Campaign(ordinal uint32) *catalog.Campaign
	Project(ordinal uint32) *catalog.Project

	// CampaignOf finds a campaign by name. It returns nil if the campaign is deleted or newer than
	// the job.
	CampaignOf(job *catalog.Job, name string) *catalog.Campaign

	// Zone returns the campaign's time zone, or the project's if campaign is nil.
	Zone(project uint32, campaign *catalog.Campaign) *time.Location

	// Shards returns the constant shard count.
	Shards() int
	// Place returns a folded code's hash and shard.
	Place(project uint32, folded []byte) (coupon.Hash, int)
	// IssueChunk applies a chunk idempotently. On success the reply is final, durable and visible
	// to ChunkProgress. Errors are retried. The host must introduce the campaign to the shard and
	// catch up with fences.
	IssueChunk(ctx context.Context, shard int, q *shard.Import) (shard.Reply, error)
	// SendChunk is a single asynchronous attempt of IssueChunk, ordered after earlier sends. It
	// yields coupon.Reevaluate if the previous chunk had failed rows. The callback runs once, on
	// any goroutine, and must not block.
	SendChunk(ctx context.Context, shard int, q *shard.Import, answer func(shard.Reply, error))
	// ChunkProgress returns a job's applied progress, or false if the shard has not seen it.
	ChunkProgress(shard int, job uint64) (shard.JobInfo, bool)

	// Written returns a counter incremented by each change to the shard.
	Written(shard int) uint64

	// Progress and Finish update the job record. On success ActiveJobs and Job reflect the change.
	// Errors are temporary.
	Progress(ctx context.Context, p *catalog.JobProgress) error
	Finish(ctx context.Context, f *catalog.JobFinish) error

	// Row returns a row's object name, ordering keys and action. Rows that share a key run in
	// order, others concurrently. do must be idempotent; its errors are as for Holder.
	Row(job *catalog.Job, row *Row) (object string, names []coupon.Hash, do func(context.Context) error)

	// RowKey returns the index of the identifying column, or -1.
	RowKey(kind string, header []string) int

	// Holder resolves or creates the code's owner. A non-retryable *wire.Error rejects the row;
	// other errors are temporary.
	Holder(ctx context.Context, project uint32, row *wire.VoucherImport) (coupon.ID, error)
	// Spec validates and compiles a row's terms, and writes those stored outside the shard.
	// campaign is nil for standalone codes. Errors are as for Holder.
	Spec(ctx context.Context, project uint32, campaign *catalog.Campaign, row *wire.VoucherImport) (tables.Spec, error)
	// DrawPIN generates the PIN for one code.
	DrawPIN(job *catalog.Job) coupon.PIN
}
