package catalog

// root is the entire state at one index. Commands modify a copy, so readers may hold it
// indefinitely (C5).
type root struct {
	index        uint64 // of the last entry applied, also one that carried only time
	now          int64  // replicated time, unix milliseconds; never 0, which means "never"
	lastSeq      uint64 // of the journal
	lastJob      uint32 // last job ordinal
	lastDocument uint32
	bytes        int64 // encoded size of all objects

	cluster *Cluster

	// The objects, by ordinal. Only jobs are ever removed.
	projects  tree[Project]
	keys      tree[Key]
	campaigns tree[Campaign] // with tombstones
	jobs      tree[Job]
	rules     tree[ValidationRule] // with tombstones
	documents tree[Document]

	retained      tree[retainedPage] // superseded versions, by kind, bucket and number
	retainedBytes int64              // their size, which is not part of bytes

	fences     tree[Fence]     // pending raises, by scope and ordinal
	softFences tree[softFence] // by project
	journal    tree[Record]    // by seq

	receipts       tree[receipt] // by scope and key
	expiries       tree[receipt] // client keys, by expiration
	mintedExpiries tree[receipt] // generated keys, by expiration

	// Indexes, derived from the objects: rebuilt by Restore, absent in the snapshot.
	projectNames  tree[Project]
	projectIDs    tree[Project]
	appIDs        tree[Key]
	keyIDs        tree[Key]
	projectKeys   tree[Key]      // by project and ordinal
	campaignNames tree[Campaign] // by project and name; no tombstones
	campaignIDs   tree[Campaign] // with tombstones
	liveCampaigns tree[Campaign] // by project and ordinal; no tombstones
	campaignCount tree[int]      // by project; no tombstones
	jobIDs        tree[Job]
	projectJobs   tree[Job] // by project and ordinal
	jobCount      tree[int] // by project
	activeJobs    tree[Job] // by ordinal
	finishedJobs  tree[Job] // by ordinal

	ruleIDs         tree[ValidationRule] // no tombstones
	liveRules       tree[ValidationRule] // by project and ordinal; no tombstones
	ruleCount       tree[int]            // by project; no tombstones
	assignments     tree[RuleAssignment] // by rule and campaign
	assignmentCount tree[int]            // by rule

	documentIDs      tree[Document]
	documentKeys     tree[Document] // by project, kind and key
	documentLists    tree[Document] // by project, kind and ordinal
	documentCount    tree[int]      // by project and kind
	documentChildren tree[Document] // by parent and ordinal
}

func newRoot() *root {
	r := &root{now: 1}
	for _, t := range r.trees() {
		t.init()
	}
	return r
}

type anyTree interface {
	init()
	beginBulk()
	endBulk()
}

// trees must list every tree; an omitted one is never initialized.
func (r *root) trees() []anyTree {
	return []anyTree{
		&r.projects, &r.keys, &r.campaigns, &r.jobs, &r.fences, &r.softFences, &r.journal, &r.retained,
		&r.receipts, &r.expiries, &r.mintedExpiries,
		&r.projectNames, &r.projectIDs, &r.appIDs, &r.keyIDs, &r.projectKeys,
		&r.campaignNames, &r.campaignIDs, &r.liveCampaigns, &r.campaignCount,
		&r.jobIDs, &r.projectJobs, &r.jobCount, &r.activeJobs, &r.finishedJobs,
		&r.rules, &r.ruleIDs, &r.liveRules, &r.ruleCount, &r.assignments, &r.assignmentCount,
		&r.documents, &r.documentIDs, &r.documentKeys, &r.documentLists, &r.documentCount, &r.documentChildren,
	}
}

// inBulk runs build on an unpublished root without path copying, which saves seconds at startup.
// build must not iterate.
func (r *root) inBulk(build func() error) error {
	for _, t := range r.trees() {
		t.beginBulk()
	}
	err := build()
	for _, t := range r.trees() {
		t.endBulk()
	}
	return err
}

// The put functions publish a new state of one object in every index it belongs
// to. old is the state it replaces, nil for a creation. They are the only writers of
// the indexes, and Restore uses the same ones.

func (r *root) putProject(old, p *Project) {
	if old != nil {
		r.bytes -= encodedSize(old)
		r.projectNames = r.projectNames.drop([]byte(old.Name))
	}
	r.bytes += encodedSize(p)
	r.projects = r.projects.put(key32(p.Ordinal), p)
	r.projectNames = r.projectNames.put([]byte(p.Name), p)
	r.projectIDs = r.projectIDs.put([]byte(p.ID), p)
}

func (r *root) putKey(old, k *Key) {
	if old != nil {
		r.bytes -= encodedSize(old)
	}
	r.bytes += encodedSize(k)
	r.keys = r.keys.put(key32(k.Ordinal), k)
	r.appIDs = r.appIDs.put([]byte(k.AppID), k)
	r.keyIDs = r.keyIDs.put([]byte(k.ID), k)
	r.projectKeys = r.projectKeys.put(keyPair(k.Project, k.Ordinal), k)
}

func (r *root) putCampaign(old, m *Campaign) {
	if old != nil {
		r.bytes -= encodedSize(old)
		r.campaignNames = r.campaignNames.drop(keyName(old.Project, old.Name))
	}
	r.bytes += encodedSize(m)
	r.campaigns = r.campaigns.put(key32(m.Ordinal), m)
	r.campaignIDs = r.campaignIDs.put([]byte(m.ID), m)
	r.putAssignments(old, m)
	if m.Deleted != 0 {
		if old != nil {
			r.campaignCount = tally(r.campaignCount, m.Project, -1)
		}
		r.liveCampaigns = r.liveCampaigns.drop(keyPair(m.Project, m.Ordinal))
		return
	}
	if old == nil {
		r.campaignCount = tally(r.campaignCount, m.Project, 1)
	}
	r.campaignNames = r.campaignNames.put(keyName(m.Project, m.Name), m)
	r.liveCampaigns = r.liveCampaigns.put(keyPair(m.Project, m.Ordinal), m)
}

func (r *root) putJob(old, j *Job) {
	if old != nil {
		r.bytes -= encodedSize(old)
	} else {
		r.jobCount = tally(r.jobCount, j.Project, 1)
	}
	r.bytes += encodedSize(j)
	r.jobs = r.jobs.put(key32(j.Ordinal), j)
	r.jobIDs = r.jobIDs.put([]byte(j.ID), j)
	r.projectJobs = r.projectJobs.put(keyPair(j.Project, j.Ordinal), j)
	if j.Status.Finished() {
		r.activeJobs = r.activeJobs.drop(key32(j.Ordinal))
		r.finishedJobs = r.finishedJobs.put(key32(j.Ordinal), j)
	} else {
		r.activeJobs = r.activeJobs.put(key32(j.Ordinal), j)
	}
}

func (r *root) dropJob(j *Job) {
	r.bytes -= encodedSize(j)
	r.jobCount = tally(r.jobCount, j.Project, -1)
	r.jobs = r.jobs.drop(key32(j.Ordinal))
	r.jobIDs = r.jobIDs.drop([]byte(j.ID))
	r.projectJobs = r.projectJobs.drop(keyPair(j.Project, j.Ordinal))
	r.activeJobs = r.activeJobs.drop(key32(j.Ordinal))
	r.finishedJobs = r.finishedJobs.drop(key32(j.Ordinal))
}

// tally returns counts with one entry adjusted.
func tally(counts tree[int], ordinal uint32, by int) tree[int] {
	if n, ok := counts.at(key32(ordinal)); ok {
		by += *n
	}
	return counts.put(key32(ordinal), &by)
}

// encodedSize returns an object's snapshot size, for StateBytesMax. Encoding is cheap at the
// catalog's write rate.
func encodedSize(object any) int64 { return int64(len(mustMarshal(object))) }
