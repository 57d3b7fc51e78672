package catalog

// A run is a rapid series of changes, such as a stock feed. Like an import, it has one soft fence, and
// evaluations pass the barrier until it ends. A view that passes the fence either shows the run as
// open, or shows its end and has all of its changes.
//
// Only a command ends a run. If it expired instead, turning the clock back would reopen it unfenced.

// These values are part of the log format.
const (
	runChangesMin   = 4
	runGapMillisMax = 1000
)

// changeRun counts a project's consecutive changes. It is zero before format 7.
type changeRun struct {
	Changes  uint64 `json:"changes"`
	LastTime int64  `json:"last_time"` // replicated Unix milliseconds
}

func (r changeRun) isOpen() bool { return r.Changes >= runChangesMin }

// withChange counts a change. Until the run is open, a gap restarts the count, and simultaneous
// changes, such as those of one command, count once.
func (r changeRun) withChange(now int64) changeRun {
	if !r.isOpen() {
		switch gap := now - r.LastTime; {
		case gap == 0:
			return r
		case gap > runGapMillisMax:
			r.Changes = 0
		}
	}

	return changeRun{Changes: r.Changes + 1, LastTime: now}
}

// ChangeRun returns the number of changes in a project's open run, or 0 if it has none. A run opens
// after several changes in quick succession; see SoftFence.
func (v View) ChangeRun(project uint32) uint64 {
	fence, ok := v.r.softFences.Get(key32(project))
	if !ok || !fence.Run.isOpen() {
		return 0
	}

	return fence.Run.Changes
}

// EndChangeRun makes a project's next change raise the soft fence again. It is safe at any time.
type EndChangeRun struct {
	Project uint32 `json:"project"`
}

func (*EndChangeRun) kind() Kind { return KindEndChangeRun }

func (*EndChangeRun) scope() (uint32, string) { return 0, "" }

func (b *EndChangeRun) check() error {
	var c checker
	c.ordinal("project", b.Project)

	return c.err
}

func (b *EndChangeRun) apply(x *txn) Reply {
	if fence, ok := x.next.softFences.Get(key32(b.Project)); ok {
		ended := *fence
		ended.Run = changeRun{}
		x.next.putSoftFence(&ended)
	}

	return x.done("", b.Project)
}
