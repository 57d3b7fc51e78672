package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
)

// replayed is a log whose machine may have much to apply before it leads.
type replayed interface {
	WaitReady(ctx context.Context) error
	Applied() uint64
}

// awaitLog waits until a log leads, and says what it had to apply again.
func (e *Node) awaitLog(opened raftstore.GroupStatus, log replayed) error {
	began, first := time.Now(), uint64(0)
	if len(opened.Snapshots) > 0 {
		first = opened.Snapshots[0].Index
	}
	err := awaitReplay(e.Running, log, readyWait)
	if err == nil && opened.LastIndex > 1 { // a new log has nothing but who its members are
		e.Log.Info("replaying log since last snapshot", "group", opened.Name,
			"entries", log.Applied()-first, "seconds", time.Since(began).Seconds())
	}
	return err
}

// awaitReplay waits until a log leads. How long its entries take to apply depends on the
// machine and on what else that does, and a start that gave up would find the same work
// before it the next time: so the wait ends only when nothing was applied for as long as
// limit.
func awaitReplay(ctx context.Context, log replayed, limit time.Duration) error {
	for {
		before := log.Applied()
		wait, cancel := context.WithTimeout(ctx, limit)
		err := log.WaitReady(wait)
		cancel()
		if !errors.Is(err, context.DeadlineExceeded) || log.Applied() == before {
			return err
		}
	}
}

// Group ids, part of the data directory.
const (
	CatalogGroup    = 1
	FirstShardGroup = 16
)

// readyWait bounds how long Open waits for a group to lead that applies nothing more.
const readyWait = 30 * time.Second

// Ready reports whether requests can be answered here, and why not. A node that follows can as
// well as one that leads.
func (e *Node) Ready() (bool, []string) {
	if e.Nodes.isRemoved() {
		return false, []string{removedReason}
	}
	if e.Disk.gone.Load() {
		return false, []string{goneReason}
	}
	var why []string
	if e.Leaving.Load() {
		why = append(why, "draining")
	}
	if e.Recovery != nil {
		why = append(why, "in recovery: restored to "+e.Recovery.restoredTo())
	}
	why = append(why, e.Nodes.away()...)
	for _, g := range e.Host.Status().Groups {
		if !g.Serves {
			why = append(why, g.Name+": "+whyNot(&g))
		}
	}
	return len(why) == 0, why
}

// whyNot says why a group is not served here.
func whyNot(g *raftstore.GroupStatus) string {
	switch {
	case g.Leader == "":
		return "no known leader"
	case g.State == "Leader":
		return "no entry of the new leader's term was applied yet"
	case !g.AgeKnown:
		return "this node has not caught up with the leader yet"
	}
	return fmt.Sprintf("this node is %.0f s behind the leader, or cut off from it", g.Age.Seconds())
}

// Live reports whether the process can still do its work: a storage failure ends
// it, so one that answers is alive.
func (e *Node) Live() bool { return !e.Host.Status().Failed }
