package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
)

// formatRetryInterval is the delay between a starting node's attempts to raise the format.
const formatRetryInterval = 100 * time.Millisecond

// AwaitFormat raises g to a format, and returns once this node has applied that. In a cluster it waits
// until every voter is running and supports the format, and reports the node that it is waiting for.
func (n *Node) AwaitFormat(ctx context.Context, g core.RaftGroup, format uint32) error {
	if n.IsStandalone() {
		return g.RaiseVersion(ctx, format)
	}

	remind := newReminder()

	for {
		err := n.requestFormat(ctx, g, format)

		active := g.Status().ActiveVersion
		if active >= format {
			return nil
		}

		if errors.Is(err, raftstore.ErrVersionNotSupported) {
			reason := fmt.Sprintf("the cluster is in format %d, and this version needs format %d: stop all nodes, upgrade them and start them together (%s)",
				active, format, n.Nodes.readable(err))

			n.ReportWaiting("other nodes: " + reason)
			if remind.due(time.Now()) {
				n.Log.Warn("waiting for other nodes: " + reason)
			}
		} else if err != nil && remind.due(time.Now()) {
			n.Log.Warn("waiting for the leader to raise the data format", "error", n.Nodes.readable(err))
		}

		select {
		case <-time.After(formatRetryInterval):
		case <-ctx.Done():
			return errors.Join(ctx.Err(), err)
		}
	}
}

// requestFormat makes one attempt. Any node checks the members, so that each can name an outdated one.
func (n *Node) requestFormat(ctx context.Context, g core.RaftGroup, format uint32) error {
	ctx, cancel := context.WithTimeout(ctx, memberStepTimeout)
	defer cancel()

	err := g.RaiseVersion(ctx, format)
	if !errors.Is(err, raftstore.ErrNotLeader) {
		return err
	}

	// A leader that runs v1.7.0 raises the format only on request.
	return n.changeAtLeader(ctx, g, groupChange{Raise: format})
}
