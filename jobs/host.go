package jobs

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Host is what jobs need of the engine. Its methods are called from several
// goroutines at once, and not before the first Wake. What they return is shared
// and not written to; what they are given is the host's to read until it returns.
type Host interface {
	// ActiveJobs lists the jobs that are not finished, of all kinds and projects.
	ActiveJobs() []*catalog.Job
	// FinishedJobs lists the newest finished jobs of a kind, newest first.
	FinishedJobs(kind string, most int) []*catalog.Job
	// Job, Campaign and Project look up the catalog; nil for what is not there. A
	// deleted campaign is there.
	Job(ordinal uint32) *catalog.Job
	Campaign(ordinal uint32) *catalog.Campaign
	Project(ordinal uint32) *catalog.Project

	// CampaignOf finds a campaign by the name that a row of the job has; nil for one that was not there
	// when the job began, or is not any more.
	CampaignOf(job *catalog.Job, name string) *catalog.Campaign

	// Zone is where the days of a campaign's dates begin, or with nil those of the project's.
	Zone(project uint32, campaign *catalog.Campaign) *time.Location

	// Shards is their number; it never changes.
	Shards() int
	// Place is the hash of a folded code and the shard that owns it.
	Place(project uint32, folded []byte) (coupon.Hash, int)
	// IssueChunk has the shard apply a chunk. With a nil error the reply is
	// final, durable, and visible to ChunkProgress. An error is temporary: the
	// same chunk will be asked again, and is applied once. The campaign is
	// introduced to the shard before; a fence that a chunk met is the host's to
	// catch up with.
	IssueChunk(ctx context.Context, shard int, q *shard.Import) (shard.Reply, error)
	// SendChunk is IssueChunk for who prepares the next chunk meanwhile. It is tried once,
	// behind what was sent to the shard before, and refused with coupon.Reevaluate where
	// a row of the chunk before it failed. answer is called once, from any goroutine,
	// and waits for nothing. The caller does not wait for the log.
	SendChunk(ctx context.Context, shard int, q *shard.Import, answer func(shard.Reply, error))
	// ChunkProgress is how far a job came in a shard, as applied; false for a job
	// that the shard has not seen.
	ChunkProgress(shard int, job uint64) (shard.JobInfo, bool)

	// Written grows by one with each redemption or other change in a shard.
	Written(shard int) uint64

	// Progress and Finish change the job's record; after a nil error ActiveJobs and
	// Job show it. An error is temporary.
	Progress(ctx context.Context, p *catalog.JobProgress) error
	Finish(ctx context.Context, f *catalog.JobFinish) error

	// Row says what a row of a job by rows calls its object, and how it is carried out. Rows that
	// share one of names are done in their order, others at the same time. do may be called again for
	// a row that it has carried out. Its errors are as Holder's.
	Row(job *catalog.Job, row *Row) (object string, names []coupon.Hash, do func(context.Context) error)

	// RowKey finds the column that names the objects of a job by rows; -1 for none.
	RowKey(kind string, header []string) int

	// Holder resolves who is to hold the code of a row; it creates a
	// customer whom nobody knows yet. A *wire.Error of a family that
	// does not ask to retry is the row's failure, any other error is temporary.
	Holder(ctx context.Context, project uint32, row *wire.VoucherImport) (coupon.ID, error)
	// Spec checks what a row says besides its code and its holder, and compiles
	// it. What the shard does not keep of it is written then, before the code is there. campaign is nil for a standalone code. Errors are as Holder's.
	Spec(ctx context.Context, project uint32, campaign *catalog.Campaign, row *wire.VoucherImport) (shard.Spec, error)
	// DrawPIN draws the PIN of one code that a job generates.
	DrawPIN(job *catalog.Job) coupon.PIN
}
