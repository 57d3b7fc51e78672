package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/raftstore"
)

// replayed is a group that may have a long log to replay before it is ready.
type replayed interface {
	WaitReady(ctx context.Context) error
	Applied() uint64
}

// awaitLog waits until a group is ready and logs how much it replayed.
func (e *Node) awaitLog(opened raftstore.GroupStatus, log replayed) error {
	began, first := time.Now(), uint64(0)
	if len(opened.Snapshots) > 0 {
		first = opened.Snapshots[0].Index
	}
	err := awaitReplay(e.Running, log, readyWait)
	if err == nil && opened.LastIndex > 1 { // a new log has only its configuration entry
		e.Log.Info("replaying log since last snapshot", "group", opened.Name,
			"entries", log.Applied()-first, "seconds", time.Since(began).Seconds())
	}
	return err
}

// awaitReplay waits until a group is ready. It times out only after limit without progress, since a
// restart would face the same replay.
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

// readyWait limits how long Open waits for a group that makes no progress.
const readyWait = 30 * time.Second

// Ready reports whether this node, leader or follower, can serve requests, and the reasons if not.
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

// Live reports whether the node has not fail-stopped.
func (e *Node) Live() bool { return !e.Host.Status().Failed }
