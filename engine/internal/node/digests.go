package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/raftstore"
)

// All replicas must have identical state at a given log index. Divergence is not repaired
// automatically, so the leader compares checksums periodically and on request.

// digestRequest is the body of both digest RPCs. Marking ignores Index.
type digestRequest struct {
	Group int    `json:"group"` // the catalog, then the shards
	Index uint64 `json:"index,omitempty"`
}

type replica interface {
	Leader() string
	MarkDigest(ctx context.Context) (uint64, error)
	DigestAt(ctx context.Context, index uint64) (raftstore.Digest, error)
}

const (
	// digestsEvery is the comparison interval. Each costs one CPU second per ten million codes.
	digestsEvery = time.Hour
	// digestsFirst is short because a new leader does not inherit earlier results.
	digestsFirst = time.Minute
	// digestWait allows a node to catch up and hash a large state.
	digestWait = time.Minute
	// digestElectionWait bounds the wait for a leader.
	digestElectionWait = 20 * time.Second
	// digestTries limits attempts when a node is busy with a snapshot.
	digestTries = 3
)

func (n *Node) replicaOf(group int) (replica, string, error) {
	switch {
	case group == 0:
		return n.CatLog, "catalog", nil
	case group > 0 && group <= len(n.Shards):
		g := n.Shards[group-1]
		return g.Log, g.Name(), nil
	}
	return nil, "", fmt.Errorf("no group %d", group)
}

// RegisterDigestRPCs registers the digest RPC handlers. All groups must be open.
func (n *Node) RegisterDigestRPCs() {
	for group := range len(n.Shards) + 1 {
		if _, name, err := n.replicaOf(group); err == nil {
			n.Counters.differing.WithLabelValues(name) // export the series from the start
		}
	}
	response := func(kind uint8, f func(ctx context.Context, g replica, index uint64) (any, error)) {
		n.Host.Handle(kind, func(ctx context.Context, _ string, request []byte) ([]byte, error) {
			var q digestRequest
			if err := json.Unmarshal(request, &q); err != nil {
				return nil, err
			}
			g, _, err := n.replicaOf(q.Group)
			if err != nil {
				return nil, err
			}
			value, err := f(ctx, g, q.Index)
			if err != nil {
				return nil, err
			}
			return json.Marshal(value)
		})
	}
	response(core.RPCMarkDigest, func(ctx context.Context, g replica, _ uint64) (any, error) { return g.MarkDigest(ctx) })
	response(core.RPCDigest, func(ctx context.Context, g replica, index uint64) (any, error) {
		d, err := g.DigestAt(ctx, index)
		return fmt.Sprintf("%016x-%d", d.Sum, d.Bytes), err
	})
}

// Digests compares each group's state checksum across all nodes.
func (n *Node) Digests(ctx context.Context) ([]opsapi.GroupDigests, error) {
	ctx, cancel := context.WithTimeout(ctx, digestWait)
	defer cancel()
	var all []opsapi.GroupDigests
	for group := range len(n.Shards) + 1 {
		var d opsapi.GroupDigests
		var err error
		for range digestTries {
			if d, err = n.digestsOf(ctx, group); err != nil || !isDigestBusy(&d) {
				break
			}
		}
		if err != nil {
			return nil, fmt.Errorf("compare the nodes: %w", err)
		}
		all = append(all, d)
	}
	n.compared.Store(&comparedNodes{Groups: all, ReplicasCompared: opsapi.ReplicasCompared{At: time.Now().UTC()}})
	return all, nil
}

// isDigestBusy reports whether any node skipped the digest.
func isDigestBusy(d *opsapi.GroupDigests) bool {
	return slices.ContainsFunc(d.Nodes, func(n opsapi.NodeDigest) bool { return strings.Contains(n.Error, raftstore.ErrNoDigest.Error()) })
}

func (e *Node) digestsOf(ctx context.Context, group int) (d opsapi.GroupDigests, err error) {
	g, name, err := e.replicaOf(group)
	if err != nil {
		return d, err
	}
	d.Group = name
	if d.Index, err = e.markDigest(ctx, g, group); err != nil {
		return d, fmt.Errorf("%s: %w", name, e.explainNoLeader(ctx, name, err))
	}
	nodes := e.Host.Nodes()
	d.Nodes = make([]opsapi.NodeDigest, len(nodes))
	var wg sync.WaitGroup
	for i, node := range nodes {
		wg.Go(func() {
			n := &d.Nodes[i]
			n.Node = node
			if err := e.callJSON(ctx, node, core.RPCDigest, digestRequest{Group: group, Index: d.Index}, &n.Digest); err != nil {
				n.Error = err.Error()
			}
		})
	}
	wg.Wait()
	compareDigests(&d)
	return d, nil
}

// markDigest asks the leader for the index at which to compare. It retries any error for
// digestElectionWait, because errors from other nodes arrive as plain text.
func (n *Node) markDigest(ctx context.Context, g replica, group int) (index uint64, err error) {
	for deadline := time.Now().Add(digestElectionWait); ; {
		err = raftstore.ErrNotLeader
		if leader := g.Leader(); leader != "" {
			err = n.callJSON(ctx, leader, core.RPCMarkDigest, digestRequest{Group: group}, &index)
		}
		if err == nil || time.Now().After(deadline) {
			return index, err
		}
		select {
		case <-time.After(PollInterval):
		case <-ctx.Done():
			return 0, errors.Join(err, ctx.Err())
		}
	}
}

// compareDigests sets Equal and NotCompared. An unreachable node does not count as divergent.
func compareDigests(d *opsapi.GroupDigests) {
	for _, n := range d.Nodes {
		if n.Error != "" {
			d.NotCompared = append(d.NotCompared, n.Node)
		}
	}
	d.Equal = len(d.NotCompared) < len(d.Nodes) && countDivergent(d) == 0
}

func (n *Node) callJSON(ctx context.Context, node string, kind uint8, request, response any) error {
	payload, err := json.Marshal(request)
	if err != nil {
		return err
	}
	value, err := n.Host.Ask(ctx, node, kind, payload)
	if err != nil {
		return err
	}
	return json.Unmarshal(value, response)
}

// countDivergent counts responding nodes that differ from the most common digest.
func countDivergent(d *opsapi.GroupDigests) int {
	count, responded, largest := map[string]int{}, 0, 0
	for _, n := range d.Nodes {
		if n.Error == "" {
			responded++
			count[n.Digest]++
			largest = max(largest, count[n.Digest])
		}
	}
	return responded - largest
}

// divergentNodes returns the nodes that may have diverged. If no two agree, all are suspect.
func divergentNodes(d *opsapi.GroupDigests) (nodes []string) {
	count, largest := map[string]int{}, 0
	for _, n := range d.Nodes {
		if n.Error == "" {
			count[n.Digest]++
			largest = max(largest, count[n.Digest])
		}
	}
	for _, n := range d.Nodes {
		if n.Error == "" && len(count) > 1 && (count[n.Digest] < largest || largest == 1) {
			nodes = append(nodes, n.Node)
		}
	}
	return nodes
}

// CompareNodes periodically compares replicas. It runs on the leader.
func (n *Node) CompareNodes(ctx context.Context) {
	t := time.NewTimer(digestsFirst)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			n.CompareOnce(ctx)
			t.Reset(digestsEvery)
		}
	}
}

func (e *Node) CompareOnce(ctx context.Context) {
	all, err := e.Digests(ctx)
	if err != nil {
		if !errors.Is(err, context.Canceled) {
			e.Log.Warn("the nodes were not compared", "error", err)
		}
		return
	}
	for _, d := range all {
		n := countDivergent(&d)
		e.Counters.differing.WithLabelValues(d.Group).Set(float64(n))
		if n > 0 {
			e.Log.Error("replicas have diverged: replace the node that differs from the majority", "group", d.Group, "index", d.Index, "nodes", d.Nodes)
		}
	}
}

func newDiffering(reg prometheus.Registerer) *prometheus.GaugeVec {
	g := prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "scrip_engine_differing_replicas",
		Help: "Replicas that differed from the majority at the leader's last comparison."}, []string{"group"})
	reg.MustRegister(g)
	return g
}
