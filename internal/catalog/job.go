package catalog

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// JobStatus is the API status of a job.
type JobStatus string

// The four states. A job moves forward only.
const (
	JobEnqueued   JobStatus = "ENQUEUED"
	JobInProgress JobStatus = "IN_PROGRESS"
	JobDone       JobStatus = "DONE"
	JobFailed     JobStatus = "FAILED"
)

// Finished reports whether the status is final.
func (s JobStatus) Finished() bool { return s == JobDone || s == JobFailed }

// Job is an async action. The catalog is authoritative for its existence and result; the shards
// track and deduplicate its chunks.
type Job struct {
	ID       string `json:"id"`
	Ordinal  uint32 `json:"ordinal"`
	Project  uint32 `json:"project"`
	Campaign uint32 `json:"campaign,omitempty"`
	NewJob
	Status   JobStatus `json:"status"`
	Created  int64     `json:"created_count"`
	Failed   int64     `json:"failed_count"`
	Failures []Failure `json:"failures,omitempty"` // a sample; Failed is exact
	Error    string    `json:"error,omitempty"`    // why the whole job failed
	// EnqueuedAt, UpdatedAt and FinishedAt are unix milliseconds; 0 is not yet.
	EnqueuedAt int64  `json:"enqueued_at"`
	UpdatedAt  int64  `json:"updated_at"`
	FinishedAt int64  `json:"finished_at,omitempty"`
	Version    uint64 `json:"version"`
	// Made lists the ordinals of campaigns created with the job.
	Made []uint32 `json:"made,omitempty"`
	// Cancelled is the time cancellation was requested, or 0.
	Cancelled int64 `json:"cancelled,omitempty"`
}

// NewJob describes the work of a job.
type NewJob struct {
	Kind   string          `json:"kind"` // defined by the engine: GENERATE, IMPORT, …
	Params json.RawMessage `json:"params,omitempty"`
	// Spool names the file with the input and Digest is its SHA-256; it was
	// synced to disk before the command was proposed. Empty when there is none.
	Spool  string    `json:"spool,omitempty"`
	Digest Digest256 `json:"digest"`
	Total  int64     `json:"total"` // rows or codes requested; 0 if unknown
}

// Failure is a failed row or code of a job.
type Failure struct {
	Row    int64  `json:"row,omitempty"`
	Code   string `json:"code,omitempty"`
	Reason string `json:"reason"` // an error key
}

// NewFailure returns a Failure that Encode accepts, replacing invalid UTF-8 and truncating long
// values.
func NewFailure(row int64, code, reason string) Failure {
	return Failure{Row: row, Code: truncate(code, FailureCodeBytesMax), Reason: truncate(reason, WordBytesMax)}
}

func truncate(s string, limit int) string {
	s = strings.ToValidUTF8(s, "\uFFFD")
	if len(s) <= limit {
		return s
	}
	for limit > 0 && !utf8.RuneStart(s[limit]) {
		limit--
	}
	return s[:limit]
}

// PutJob enqueues a job; Campaign 0 is a job of the whole project.
type PutJob struct {
	Project  uint32 `json:"project"`
	Campaign uint32 `json:"campaign,omitempty"`
	// Undoes is the job that this one reverts. Its idempotency key, FreesHi and FreesLo, is
	// released.
	Undoes  uint32 `json:"undoes,omitempty"`
	FreesHi uint64 `json:"frees_hi,omitempty"`
	FreesLo uint64 `json:"frees_lo,omitempty"`
	// Campaigns are created atomically with the job, so that a crash cannot leave them empty and a
	// retry cannot duplicate them.
	Campaigns []CreateCampaign `json:"campaigns,omitempty"`
	NewJob
}

// JobCampaignsMax bounds PutJob.Campaigns, which must also fit CommandBytesMax.
const JobCampaignsMax = 250

// JobProgress updates a running job. Counts and Total only increase, so late reports are harmless.
type JobProgress struct {
	Project uint32 `json:"project"`
	Job     uint32 `json:"job"`
	Total   int64  `json:"total,omitempty"`
	Created int64  `json:"created"`
	Failed  int64  `json:"failed"`
}

// JobFinish stores the final result. It is idempotent, since a new leader may repeat it.
type JobFinish struct {
	Project  uint32    `json:"project"`
	Job      uint32    `json:"job"`
	Status   JobStatus `json:"status"` // JobDone or JobFailed
	Total    int64     `json:"total,omitempty"`
	Created  int64     `json:"created"`
	Failed   int64     `json:"failed"`
	Failures []Failure `json:"failures,omitempty"`
	Error    string    `json:"error,omitempty"`
}

// CancelJob requests that a job start no more work. The node running it finishes it once in-flight
// work completes. Finished jobs are unaffected.
type CancelJob struct {
	Project uint32 `json:"project"`
	Job     uint32 `json:"job"`
}

func (*PutJob) kind() Kind      { return KindPutJob }
func (*JobProgress) kind() Kind { return KindJobProgress }
func (*JobFinish) kind() Kind   { return KindJobFinish }
func (*CancelJob) kind() Kind   { return KindCancelJob }

// scope anchors generate and import at their campaign.
func (b *PutJob) scope() (uint32, string)      { return b.Project, jobAnchor(b.Kind, b.Campaign) }
func (b *JobProgress) scope() (uint32, string) { return b.Project, "" }
func (b *JobFinish) scope() (uint32, string)   { return b.Project, "" }
func (b *CancelJob) scope() (uint32, string)   { return b.Project, keyName(b.Job, "") }

func (b *PutJob) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.require(len(b.Campaigns) <= JobCampaignsMax, "campaigns", "too many")
	for i := range b.Campaigns {
		entry := &b.Campaigns[i]
		c.require(entry.Project == b.Project && entry.Job == nil, "campaigns["+strconv.Itoa(i)+"]", "belongs to another project or has its own job")
		c.err = cmp.Or(c.err, entry.check())
	}
	b.NewJob.check(&c)
	return c.err
}

func (n *NewJob) check(c *checker) {
	if n == nil {
		return
	}
	c.word("job.kind", n.Kind)
	c.raw("job.params", n.Params, RawBytesMax)
	c.text("job.spool", n.Spool, 0, RefBytesMax)
	c.atLeast("job.total", n.Total, 0)
}

func (b *JobProgress) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("job", b.Job)
	c.atLeast("total", b.Total, 0)
	c.atLeast("created", b.Created, 0)
	c.atLeast("failed", b.Failed, 0)
	return c.err
}

func (b *JobFinish) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("job", b.Job)
	c.require(b.Status.Finished(), "status", "neither DONE nor FAILED")
	c.atLeast("total", b.Total, 0)
	c.atLeast("created", b.Created, 0)
	c.atLeast("failed", b.Failed, 0)
	c.text("error", b.Error, 0, RefBytesMax)
	c.require(len(b.Failures) <= FailuresMax, "failures", "too many")
	for i := range b.Failures {
		c.atLeast("failures.row", b.Failures[i].Row, 0)
		c.text("failures.code", b.Failures[i].Code, 0, FailureCodeBytesMax)
		c.word("failures.reason", b.Failures[i].Reason)
	}
	return c.err
}

func (b *CancelJob) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("job", b.Job)
	return c.err
}

func (b *PutJob) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return reject(coupon.ResourceNotFound)
	}
	if b.Campaign != 0 && x.campaign(b.Project, b.Campaign) == nil {
		return reject(coupon.ResourceNotFound)
	}
	var created []uint32
	for i := range b.Campaigns {
		m, outcome := x.addCampaign(&b.Campaigns[i], nil, x.mintFor)
		if outcome != coupon.OK {
			return reject(outcome)
		}
		created = append(created, m.Ordinal)
	}
	x.addJobWith(b.Project, b.Campaign, &b.NewJob, created)
	x.freeKeyOf(b)
	return x.doneIfFits(x.reply.JobID, x.reply.Job)
}

func (b *JobProgress) apply(x *txn) Reply {
	old := x.job(b.Project, b.Job)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if old.Status.Finished() {
		return x.done(old.ID, old.Ordinal)
	}
	j := *old
	j.Status = JobInProgress
	j.count(b.Total, b.Created, b.Failed)
	j.UpdatedAt, j.Version = x.next.now, x.next.index
	x.next.putJob(old, &j)
	return x.done(j.ID, j.Ordinal)
}

func (b *JobFinish) apply(x *txn) Reply {
	old := x.job(b.Project, b.Job)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if old.Status.Finished() {
		return x.done(old.ID, old.Ordinal)
	}
	j := *old
	j.Status, j.Failures, j.Error = b.Status, b.Failures, b.Error
	j.count(b.Total, b.Created, b.Failed)
	j.UpdatedAt, j.FinishedAt, j.Version = x.next.now, x.next.now, x.next.index
	before := x.next
	x.next.putJob(old, &j)
	if x.full() {
		// Finishing must succeed, so drop the failure sample but keep the counts.
		x.next = before
		j.Failures = nil
		x.next.putJob(old, &j)
	}
	x.record("job.finished", j.Project, j.ID, summary{Name: j.Kind, Status: string(j.Status), Created: j.Created, Failed: j.Failed})
	return x.done(j.ID, j.Ordinal)
}

func (b *CancelJob) apply(x *txn) Reply {
	old := x.job(b.Project, b.Job)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if old.Status.Finished() || old.Cancelled != 0 {
		return x.done(old.ID, old.Ordinal)
	}
	j := *old
	j.Cancelled, j.UpdatedAt, j.Version = x.next.now, x.next.now, x.next.index
	x.next.putJob(old, &j)
	x.record("job.cancelled", j.Project, j.ID, summary{Name: j.Kind})
	return x.done(j.ID, j.Ordinal)
}

func (j *Job) count(total, created, failed int64) {
	j.Total = max(j.Total, total)
	j.Created = max(j.Created, created)
	j.Failed = max(j.Failed, failed)
}

// addJob enqueues n, if non-nil, evicting the oldest finished job when necessary.
func (x *txn) addJob(project, campaign uint32, n *NewJob) {
	x.addJobWith(project, campaign, n, nil)
}

// addJobWith is addJob for a job that comes with campaigns.
func (x *txn) addJobWith(project, campaign uint32, n *NewJob, created []uint32) {
	if n == nil {
		return
	}
	if oldest, ok := x.next.finishedJobs.First(); ok && x.next.jobs.Len() >= JobsMax {
		x.next.dropJob(oldest)
	}
	x.next.lastJob++
	j := &Job{
		ID: x.mint(coupon.PrefixAsyncAction), Ordinal: x.next.lastJob, Project: project, Campaign: campaign,
		NewJob: *n, Status: JobEnqueued, EnqueuedAt: x.next.now, UpdatedAt: x.next.now, Version: x.next.index, Made: created,
	}
	x.next.putJob(nil, j)
	x.record("job.created", project, j.ID, summary{Name: j.Kind})
	x.reply.JobID, x.reply.Job = j.ID, j.Ordinal
}
