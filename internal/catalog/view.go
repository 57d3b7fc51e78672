package catalog

import (
	"math"
	"unsafe"
)

// View is an immutable state of the catalog at one index (P7). It costs one atomic load and is safe
// for concurrent use. Take a new one for each request, and do not modify the objects it returns.
type View struct{ r *root }

// View returns the current state.
func (c *Catalog) View() View { return View{c.state.Load()} }

// Index is the log position of the last applied entry; it covers entries that
// carried only time as well.
func (v View) Index() uint64 { return v.r.index }

// Time is replicated time in unix milliseconds (P9), at least 1.
func (v View) Time() int64 { return v.r.now }

// Bytes returns the encoded size of all objects. Quotas divides it among the limits.
func (v View) Bytes() int64 { return v.r.bytes }

// Cluster is nil before Init was applied.
func (v View) Cluster() *Cluster { return v.r.cluster }

// Project returns a project by ordinal, or nil.
func (v View) Project(ordinal uint32) *Project {
	p, _ := v.r.projects.Get(key32(ordinal))
	return p
}

// ProjectByRef finds a project by name or id; a name wins over an id of the same
// text.
func (v View) ProjectByRef(ref string) (*Project, bool) {
	if p, ok := v.r.projectNames.Get(ref); ok {
		return p, true
	}
	return v.r.projectIDs.Get(ref)
}

// Projects lists projects by ordinal.
func (v View) Projects() []*Project {
	out := make([]*Project, 0, v.r.projects.Len())
	v.r.projects.Ascend(0, func(_ uint64, p *Project) bool {
		out = append(out, p)
		return true
	})
	return out
}

// Key returns a key by ordinal, also a revoked one, or nil.
func (v View) Key(ordinal uint32) *Key {
	k, _ := v.r.keys.Get(key32(ordinal))
	return k
}

// KeyByAppID finds a key, even if revoked; use Key.Accepts to authenticate. It does not allocate or
// retain appID.
func (v View) KeyByAppID(appID []byte) (*Key, bool) {
	return v.r.appIDs.Get(unsafe.String(unsafe.SliceData(appID), len(appID)))
}

// KeyByID finds a key, revoked or not, by its public id.
func (v View) KeyByID(id string) (*Key, bool) { return v.r.keyIDs.Get(id) }

// Keys lists the keys of a project by ordinal, revoked ones too.
func (v View) Keys(project uint32) []*Key {
	var out []*Key
	v.r.projectKeys.Ascend(keyPair(project, 0), func(_ uint64, k *Key) bool {
		if k.Project == project {
			out = append(out, k)
		}
		return k.Project == project
	})
	return out
}

// Campaign returns a campaign by ordinal, or nil. It finds tombstones too, for
// redemptions that refer to them: check Deleted.
func (v View) Campaign(ordinal uint32) *Campaign {
	m, _ := v.r.campaigns.Get(key32(ordinal))
	return m
}

// CampaignByRef finds an undeleted campaign by name or, failing that, by ID.
func (v View) CampaignByRef(project uint32, ref string) (*Campaign, bool) {
	if m, ok := v.r.campaignNames.Get(keyName(project, ref)); ok {
		return m, true
	}
	if m, ok := v.CampaignByID(project, ref); ok && m.Deleted == 0 {
		return m, true
	}
	return newestRow(sharing(v.r.campaignNames, project, ref))
}

// CampaignBySourceID finds an undeleted campaign by the shop's own ID. Of rows that share it, that is the newest
// whose list is not undone.
func (v View) CampaignBySourceID(project uint32, sourceID string) (*Campaign, bool) {
	return newestRow(v.CampaignsBySourceID(project, sourceID))
}

// CampaignByID finds a campaign, which may be deleted.
func (v View) CampaignByID(project uint32, id string) (*Campaign, bool) {
	m, ok := v.r.campaignIDs.Get(id)
	if !ok || m.Project != project {
		return nil, false
	}
	return m, true
}

// Job returns a job by ordinal, or nil if it is unknown or evicted.
func (v View) Job(ordinal uint32) *Job {
	j, _ := v.r.jobs.Get(key32(ordinal))
	return j
}

// JobByID finds a job of a project by its public id.
func (v View) JobByID(project uint32, id string) (*Job, bool) {
	j, ok := v.r.jobIDs.Get(id)
	if !ok || j.Project != project {
		return nil, false
	}
	return j, true
}

// ActiveJobs returns the unfinished jobs of all projects, oldest first.
func (v View) ActiveJobs() []*Job {
	out := make([]*Job, 0, v.r.activeJobs.Len())
	v.r.activeJobs.Ascend(0, func(_ uint64, j *Job) bool {
		out = append(out, j)
		return true
	})
	return out
}

// FinishedJobs lists the newest finished jobs of a kind, of all projects, newest first.
func (v View) FinishedJobs(kind string, limit int) (out []*Job) {
	v.r.finishedJobs.Descend(key32(math.MaxUint32), func(_ uint64, j *Job) bool {
		if j.Kind == kind {
			out = append(out, j)
		}
		return len(out) < limit
	})
	return out
}

// PendingFences returns the fences that the catalog leader must still raise, projects first, then
// by ordinal.
func (v View) PendingFences() []Fence {
	out := make([]Fence, 0, v.r.fences.Len())
	v.r.fences.Ascend(0, func(_ uint64, f *Fence) bool {
		out = append(out, *f)
		return true
	})
	return out
}

// FenceOwed returns the pending fence of a project or campaign.
func (v View) FenceOwed(scope FenceScope, ordinal uint32) (Fence, bool) {
	if v.r.fences.Len() == 0 {
		return Fence{}, false
	}
	f, ok := v.r.fences.Get(Fence{Scope: scope, Ordinal: ordinal}.target())
	if !ok {
		return Fence{}, false
	}
	return *f, true
}

// FencePending reports whether f has yet to be raised.
func (v View) FencePending(f Fence) bool {
	pending, ok := v.FenceOwed(f.Scope, f.Ordinal)
	return ok && f.Scope != NoFence && pending.Index >= f.Index
}

// JournalAfter returns up to limit records (at most PageMax) with a sequence
// above after, in order. first is the oldest sequence still kept: when it is
// above after+1, the records between were dropped and the reader has a gap (C8).
func (v View) JournalAfter(after uint64, limit int) (records []*Record, first uint64) {
	oldest, ok := v.r.journal.First()
	if !ok {
		return nil, v.r.lastSeq + 1
	}
	limit = min(limit, PageMax)
	if after >= v.r.lastSeq || limit <= 0 {
		return nil, oldest.Seq
	}
	v.r.journal.Ascend(after+1, func(_ uint64, r *Record) bool {
		records = append(records, r)
		return len(records) < limit
	})
	return records, oldest.Seq
}

// JournalLast is the sequence of the newest record, 0 before the first.
func (v View) JournalLast() uint64 { return v.r.lastSeq }
