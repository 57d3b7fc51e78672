package node

import (
	"errors"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

// rejectStandalone rejects opening a cluster member's directory standalone, which would wait for its
// peers forever.
func (n *Node) rejectStandalone() error {
	others, err := n.lostNodes()
	if err != nil || len(others) == 0 {
		return err
	}
	return fmt.Errorf("%w: %s. Send changes, such as new keys, to a running node; to serve, start this one with --cluster-addr and --node-id. "+
		"If a majority of nodes is permanently lost, see docs/operations/high-availability.md, Quorum loss", ErrMember, strings.Join(others, ", "))
}

// lostNodes describes the recorded peers of a directory opened standalone.
func (n *Node) lostNodes() (others []string, err error) {
	records, err := (&Nodes{node: n}).load()
	for _, o := range records {
		if o.State != memberRemoved && (n.Host == nil || o.Node != n.Host.NodeID()) {
			others = append(others, fmt.Sprintf("%s (%s)", o.Name, o.Address))
		}
	}
	return others, err
}

// forceNewCluster turns a member's directory into a single-node cluster in recovery mode, if the operator
// accepts data loss.
func (n *Node) forceNewCluster() error {
	if n.Settings.Membership.Network != nil || !n.Settings.AcceptDataLoss {
		return nil
	}
	others, err := n.lostNodes()
	if err != nil || len(others) < 2 { // the list includes this node
		return err
	}
	dir := n.Settings.FS.PathJoin(n.Settings.Dir, ReplicaDir)
	if err := errors.Join(n.LossAccepter()(0), raftstore.Forsake(n.Settings.FS, dir)); err != nil {
		return err
	}
	n.Log.Warn("continuing as a new single-node cluster; the other nodes are abandoned", "nodes", strings.Join(others, ", "))
	return durable.Remove(n.Settings.FS, dir, nodesFile)
}

// ErrMember means that a cluster member's directory was opened standalone. The message names its
// peers.
var ErrMember = errors.New("this is the data directory of a node in a cluster with")
