package node

import (
	"errors"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

// refuseAlone rejects opening a cluster member's directory standalone, which would wait for its
// peers forever.
func (e *Node) refuseAlone() error {
	others, err := e.lostNodes()
	if err != nil || len(others) == 0 {
		return err
	}
	return fmt.Errorf("%w: %s. Send changes, such as new keys, to a running node; to serve, start this one with --cluster-addr and --node-id. "+
		"If a majority of nodes is permanently lost, see docs/operations/high-availability.md, Quorum loss", ErrMember, strings.Join(others, ", "))
}

// lostNodes describes the recorded peers of a directory opened standalone.
func (e *Node) lostNodes() (others []string, err error) {
	notes, err := (&Nodes{e: e}).load()
	for _, o := range notes {
		if o.State != noteRemoved && (e.Host == nil || o.Node != e.Host.NodeID()) {
			others = append(others, fmt.Sprintf("%s (%s)", o.Name, o.Address))
		}
	}
	return others, err
}

// forsake turns a member's directory into a single-node cluster in recovery mode, if the operator
// accepts data loss.
func (e *Node) forsake() error {
	if e.Settings.Membership.Network != nil || !e.Settings.AcceptDataLoss {
		return nil
	}
	others, err := e.lostNodes()
	if err != nil || len(others) < 2 { // the list includes this node
		return err
	}
	dir := e.Settings.FS.PathJoin(e.Settings.Dir, ReplicaDir)
	if err := errors.Join(e.LossAccepter()(0), raftstore.Forsake(e.Settings.FS, dir)); err != nil {
		return err
	}
	e.Log.Warn("continuing as a new single-node cluster; the other nodes are abandoned", "nodes", strings.Join(others, ", "))
	return durable.Remove(e.Settings.FS, dir, nodesFile)
}

// ErrMember means that a cluster member's directory was opened standalone. The message names its
// peers.
var ErrMember = errors.New("this is the data directory of a node in a cluster with")
