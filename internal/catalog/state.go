package catalog

import "github.com/scrip-engine/scrip/wire"

// root is the entire state at one index. Commands modify a copy, so readers may hold it
// indefinitely (C5).
type root struct {
	index        uint64 // of the last entry applied, also one that carried only time
	now          int64  // replicated time, unix milliseconds; never 0, which means "never"
	lastSeq      uint64 // of the journal
	lastJob      uint32 // last job ordinal
	lastDocument uint32
	bytes        int64 // encoded size of all objects
	usage        usage

	cluster *Cluster

	// The objects, by ordinal. Only jobs are ever removed.
	projects  tree[Project]
	keys      tree[Key]
	campaigns tree[Campaign] // with tombstones
	jobs      tree[Job]
	rules     tree[ValidationRule] // with tombstones
	documents tree[Document]

	retained      nameTree[retainedPage] // superseded versions, by kind, bucket and number
	retainedBytes int64                  // their size, which is not part of bytes

	fences     tree[Fence]     // pending raises, by scope and ordinal
	softFences tree[softFence] // by project
	journal    tree[Record]    // by seq
	protected  tree[Record]    // by seq; see journal_protected.go

	receipts       nameTree[receipt] // by scope and key
	expiries       nameTree[receipt] // client keys, by expiration
	mintedExpiries nameTree[receipt] // generated keys, by expiration

	// Indexes, derived from the objects: rebuilt by Restore, absent in the snapshot.
	projectNames     nameTree[Project]
	projectIDs       nameTree[Project]
	appIDs           nameTree[Key]
	keyIDs           nameTree[Key]
	projectKeys      tree[Key]          // by project and ordinal
	campaignNames    nameTree[Campaign] // by project and name; no tombstones
	campaignSources  nameTree[Campaign] // by project and source ID; no tombstones
	campaignIDs      nameTree[Campaign] // with tombstones
	projectCampaigns tree[Campaign]     // by project and ordinal; no tombstones
	campaignCount    tree[int]          // by project; no tombstones
	jobIDs           nameTree[Job]
	projectJobs      tree[Job] // by project and ordinal
	jobCount         tree[int] // by project
	activeJobs       tree[Job] // by ordinal
	finishedJobs     tree[Job] // by ordinal

	ruleIDs         nameTree[ValidationRule] // no tombstones
	projectRules    tree[ValidationRule]     // by project and ordinal; no tombstones
	ruleCount       tree[int]                // by project; no tombstones
	assignments     tree[RuleAssignment]     // by rule and campaign
	assignmentCount tree[int]                // by rule

	documentIDs      nameTree[Document]
	documentKeys     nameTree[Document] // by project, kind and key
	documentLists    tree[Document]     // by project, kind and ordinal
	documentCount    tree[int]          // by project and kind
	documentChildren tree[Document]     // by parent and ordinal

	codeCampaigns  tree[Campaign]     // projectCampaigns without promotions
	listings       nameTree[Campaign] // rows of price lists, by project, subject and list; with tombstones
	exclusiveCount tree[int]          // of campaigns, by project; no tombstones
	ruleTerms      tree[Document]     // by undeleted rule and ordinal

	// See live.go and usage.go.
	liveCampaigns     tree[Campaign]     // by project and ordinal
	liveTiers         tree[Document]     // by project and ordinal
	liveTierCount     tree[int]          // by project
	listedTiers       tree[Document]     // the live tiers of rows that are Listing.Newest, by project and ordinal
	listedTierCount   tree[int]          // by project
	deadlines         nameTree[deadline] // by time and campaign
	campaignDeadlines tree[deadline]     // by campaign
	ruleUsers         tree[ruleUsers]    // by rule
}

func newRoot() *root { return &root{now: 1} }

type anyTree interface {
	BeginBulk()
	EndBulk()
}

// trees lists the trees that Restore fills.
func (r *root) trees() []anyTree {
	return []anyTree{
		&r.projects, &r.keys, &r.campaigns, &r.jobs, &r.fences, &r.softFences, &r.journal, &r.protected, &r.retained,
		&r.receipts, &r.expiries, &r.mintedExpiries,
		&r.projectNames, &r.projectIDs, &r.appIDs, &r.keyIDs, &r.projectKeys,
		&r.campaignNames, &r.campaignSources, &r.campaignIDs, &r.projectCampaigns, &r.campaignCount,
		&r.jobIDs, &r.projectJobs, &r.jobCount, &r.activeJobs, &r.finishedJobs,
		&r.rules, &r.ruleIDs, &r.projectRules, &r.ruleCount, &r.assignments, &r.assignmentCount,
		&r.documents, &r.documentIDs, &r.documentKeys, &r.documentLists, &r.documentCount, &r.documentChildren,
		&r.codeCampaigns, &r.listings, &r.exclusiveCount, &r.ruleTerms,
		&r.liveCampaigns, &r.liveTiers, &r.liveTierCount, &r.listedTiers, &r.listedTierCount, &r.deadlines, &r.campaignDeadlines, &r.ruleUsers,
	}
}

// inBulk runs build on an unpublished root without path copying, which saves seconds at startup.
// build must not update a tree while it iterates over it.
func (r *root) inBulk(build func() error) error {
	r.beginBulk()
	defer r.endBulk()

	return build()
}

func (r *root) beginBulk() {
	for _, t := range r.trees() {
		t.BeginBulk()
	}
}

func (r *root) endBulk() {
	for _, t := range r.trees() {
		t.EndBulk()
	}
}

// The put functions publish a new state of one object in every index it belongs
// to. old is the state it replaces, nil for a creation. They are the only writers of
// the indexes, and Restore uses the same ones.

func (r *root) putProject(old, p *Project) {
	if old != nil {
		r.bytes -= encodedSize(old)
		r.projectNames = r.projectNames.Delete(old.Name)
	}
	r.bytes += encodedSize(p)
	r.projects = r.projects.Put(key32(p.Ordinal), p)
	r.projectNames = r.projectNames.Put(p.Name, p)
	r.projectIDs = r.projectIDs.Put(p.ID, p)
}

func (r *root) putKey(old, k *Key) {
	if old != nil {
		r.bytes -= encodedSize(old)
	}
	r.bytes += encodedSize(k)
	if wasValid := old == nil || old.Revoked == 0; wasValid && k.Revoked != 0 {
		r.usage.revokedKeys++
	}
	r.keys = r.keys.Put(key32(k.Ordinal), k)
	r.appIDs = r.appIDs.Put(k.AppID, k)
	r.keyIDs = r.keyIDs.Put(k.ID, k)
	r.projectKeys = r.projectKeys.Put(keyPair(k.Project, k.Ordinal), k)
}

func (r *root) putCampaign(old, m *Campaign) {
	r.indexCampaign(old, m)
	r.classify(m)
}

// indexCampaign is putCampaign, except that the campaign stays live or not as it was.
func (r *root) indexCampaign(old, m *Campaign) {
	if old != nil {
		r.countCampaign(old, removed)
		r.unlistCampaign(old)
	}

	if previous, ok := r.campaigns.Get(key32(m.Ordinal - 1)); ok {
		m.shareMemoryWith(previous)
	}

	r.countCampaign(m, added)
	r.campaigns = r.campaigns.Put(key32(m.Ordinal), m)
	r.campaignIDs = r.campaignIDs.Put(m.ID, m)
	r.putAssignments(old, m)
	r.indexListing(old, m)

	if r.isLive(m.Project, m.Ordinal) {
		r.liveCampaigns = r.liveCampaigns.Put(keyPair(m.Project, m.Ordinal), m)
	}

	if m.Deleted == 0 {
		r.listCampaign(m)
	}
}

// listCampaign adds a campaign to the indexes that have no tombstones.
func (r *root) listCampaign(m *Campaign) {
	key := keyPair(m.Project, m.Ordinal)

	r.campaignCount = tally(r.campaignCount, m.Project, 1)
	r.campaignNames = r.campaignNames.Put(m.indexKey(m.Name), m)
	r.projectCampaigns = r.projectCampaigns.Put(key, m)

	if m.SourceID != "" {
		r.campaignSources = r.campaignSources.Put(m.indexKey(m.SourceID), m)
	}

	if m.CampaignType != wire.CampaignPromotion {
		r.codeCampaigns = r.codeCampaigns.Put(key, m)
	}

	if m.Exclusive {
		r.exclusiveCount = tally(r.exclusiveCount, m.Project, 1)
	}
}

func (r *root) unlistCampaign(m *Campaign) {
	key := keyPair(m.Project, m.Ordinal)

	r.campaignCount = tally(r.campaignCount, m.Project, -1)
	r.campaignNames = r.campaignNames.Delete(m.indexKey(m.Name))
	r.campaignSources = r.campaignSources.Delete(m.indexKey(m.SourceID))
	r.projectCampaigns = r.projectCampaigns.Delete(key)
	r.codeCampaigns = r.codeCampaigns.Delete(key)

	if m.Exclusive {
		r.exclusiveCount = tally(r.exclusiveCount, m.Project, -1)
	}
}

func (r *root) putJob(old, j *Job) {
	if old != nil {
		r.bytes -= encodedSize(old)
	} else {
		r.jobCount = tally(r.jobCount, j.Project, 1)
	}
	r.bytes += encodedSize(j)
	r.jobs = r.jobs.Put(key32(j.Ordinal), j)
	r.jobIDs = r.jobIDs.Put(j.ID, j)
	r.projectJobs = r.projectJobs.Put(keyPair(j.Project, j.Ordinal), j)
	if j.Status.Finished() {
		r.activeJobs = r.activeJobs.Delete(key32(j.Ordinal))
		r.finishedJobs = r.finishedJobs.Put(key32(j.Ordinal), j)
	} else {
		r.activeJobs = r.activeJobs.Put(key32(j.Ordinal), j)
	}
}

func (r *root) dropJob(j *Job) {
	r.bytes -= encodedSize(j)
	r.jobCount = tally(r.jobCount, j.Project, -1)
	r.jobs = r.jobs.Delete(key32(j.Ordinal))
	r.jobIDs = r.jobIDs.Delete(j.ID)
	r.projectJobs = r.projectJobs.Delete(keyPair(j.Project, j.Ordinal))
	r.activeJobs = r.activeJobs.Delete(key32(j.Ordinal))
	r.finishedJobs = r.finishedJobs.Delete(key32(j.Ordinal))
}

// tally returns counts with one entry adjusted.
func tally(counts tree[int], ordinal uint32, by int) tree[int] {
	return counts.Put(key32(ordinal), new(countOf(counts, ordinal)+by))
}

func countOf(counts tree[int], ordinal uint32) int {
	if n, ok := counts.Get(key32(ordinal)); ok {
		return *n
	}

	return 0
}

// encodedSize returns an object's size in a snapshot.
func encodedSize(object any) int64 {
	var size byteCounter

	mustEncode(&size, object)

	return int64(size) - int64(len("\n"))
}

type byteCounter int64

func (n *byteCounter) Write(p []byte) (int, error) {
	*n += byteCounter(len(p))

	return len(p), nil
}
