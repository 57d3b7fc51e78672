package catalog

import "github.com/scrip-engine/scrip/wire"

// softFence marks the last change to a project's documents that evaluations read, and that no other
// fence covers. Unlike a Fence, it rejects only evaluations that skipped the read barrier. It is never
// marked done: it is owed for as long as a shard has a lower one.
type softFence struct {
	Project uint32 `json:"project"`
	Index   uint64 `json:"index"`
	// Import is the ordinal of a job that writes products, or 0. Until that job ends, evaluations
	// must pass the barrier, and so further changes need no fence.
	Import uint32 `json:"import,omitempty"`
	// Run has the same effect while it is open.
	Run changeRun `json:"run,omitzero"`
}

// SoftFence returns the index of a project's soft fence, or 0. While importing is true, an import or a
// run of changes is in progress, and later changes do not raise it.
func (v View) SoftFence(project uint32) (index uint64, importing bool) {
	fence, ok := v.r.softFences.Get(key32(project))
	if !ok {
		return 0, false
	}

	_, importing = v.r.activeJobs.Get(key32(fence.Import))

	return fence.Index, importing || fence.Run.isOpen()
}

// raiseSoftFence records a change to d.
func (x *txn) raiseSoftFence(d *Document) {
	if x.version < Format6 || !d.Kind.isEvaluated() {
		return
	}

	x.raiseSoftFenceOf(d.Project)
}

func (x *txn) raiseSoftFenceOf(project uint32) {
	var previous softFence
	if stored, ok := x.next.softFences.Get(key32(project)); ok {
		previous = *stored
	}

	if previous.Run.isOpen() {
		previous.Run = previous.Run.withChange(x.next.now)
		x.next.putSoftFence(&previous)

		return
	}

	view := View{&x.next}
	if _, importing := view.SoftFence(project); importing {
		return
	}

	fence := &softFence{Project: project, Index: x.next.index}
	if x.version >= Format7 {
		fence.Run = previous.Run.withChange(x.next.now)
	}

	for _, job := range view.ActiveJobs() {
		if job.Project == project && job.writesProducts() {
			fence.Import = job.Ordinal
			break
		}
	}

	x.next.putSoftFence(fence)
}

func (r *root) putSoftFence(fence *softFence) {
	r.softFences = r.softFences.Put(key32(fence.Project), fence)
}

func (j *Job) writesProducts() bool {
	switch j.Kind {
	case wire.AsyncProductsImport, wire.AsyncProductsUpdate, wire.AsyncProductsMetadata, wire.AsyncSKUsImport:
		return true
	}

	return false
}

// isEvaluated reports whether a checkout may read documents of this kind before the read barrier. A new
// kind is fenced until it is listed here. The list is part of the log format.
func (k DocumentKind) isEvaluated() bool {
	switch k {
	case DocumentEarningRule, DocumentEarnings, DocumentReferral, DocumentReferee,
		DocumentExport, DocumentImportAnswer, DocumentBacktest, DocumentBacktestReport, DocumentPlan, DocumentPlanPage,
		DocumentBackup, DocumentNode,
		DocumentStaff, DocumentStaffSession, DocumentFormerStaff, DocumentSavedFilter, DocumentRequest,
		DocumentKeyUse, DocumentPortalEnds, DocumentMail, DocumentMailText,
		DocumentWebhook, DocumentWebhookState, DocumentSink, DocumentSinkState,
		DocumentSource, DocumentSourceState, DocumentDeadLetter,
		DocumentAutomations, DocumentDueState, DocumentTimer, DocumentCardSales, DocumentBeyondLimit:
		return false
	}

	return true
}
