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
func (n *Node) awaitLog(opened raftstore.GroupStatus, log replayed) error {
	began, first := time.Now(), uint64(0)
	if len(opened.Snapshots) > 0 {
		first = opened.Snapshots[0].Index
	}
	err := awaitReplay(n.Running, log, readyWait)
	if err == nil && opened.LastIndex > 1 { // a new log has only its configuration entry
		n.Log.Info("replaying log since last snapshot", "group", opened.Name,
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
func (n *Node) Ready() (bool, []string) {
	if n.Nodes.isRemoved() {
		return false, []string{removedReason}
	}
	if n.Disk.gone.Load() {
		return false, []string{goneReason}
	}
	var reason []string
	if n.ShuttingDown.Load() {
		reason = append(reason, "draining")
	}
	if n.Recovery != nil {
		reason = append(reason, "in recovery: restored to "+restoredTo(n.Recovery))
	}
	reason = append(reason, n.Nodes.notReadyReasons()...)
	reason = append(reason, n.checkoutObstacles()...)
	for _, g := range n.Host.Status().Groups {
		if !g.Serves {
			reason = append(reason, g.Name+": "+notServingReason(&g))
		}
	}
	return len(reason) == 0, reason
}

func notServingReason(g *raftstore.GroupStatus) string {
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

// Live reports liveness. Storage failures exit the process, so a responsive process is normally
// live.
func (n *Node) Live() bool { return !n.Host.Status().Failed }
