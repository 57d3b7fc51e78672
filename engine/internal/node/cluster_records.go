package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

// MemberRecord describes a node in the catalog, the nodes file and discovery responses.
type MemberRecord struct {
	Node    string `json:"node"` // its id
	Name    string `json:"name"`
	Address string `json:"address,omitempty"`
	// State is one of the constants below.
	State string `json:"state,omitempty"`
	// Replaces is the ID of the node to remove once this one is a member.
	Replaces string `json:"replaces,omitempty"`
	// CopyRate is the cluster-wide transfer rate limit; 0 means the default.
	CopyRate int64 `json:"copy_rate,omitempty"`
	// NoVote mirrors Cluster.NoVote.
	NoVote bool `json:"no_vote,omitempty"`
}

const (
	memberDrained = "drained"
	memberLeaving = "leaving"
	// memberRemoved is a tombstone that keeps the node's old directory from rejoining.
	memberRemoved = "removed"
	// memberGone marks a stopped or unreachable non-voter, which is removed but may rejoin.
	memberGone = "gone"
)

// nodesFile caches peer addresses for startup, when the catalog is not yet readable.
const nodesFile = "nodes.json"

func (n *Nodes) path() string {
	e := n.node
	return e.Settings.FS.PathJoin(e.Settings.Dir, ReplicaDir, nodesFile)
}

func (n *Nodes) load() (records []MemberRecord, err error) {
	text, err := durable.ReadFile(n.node.Settings.FS, n.path())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &records)
	}
	if err != nil {
		n.node.Log.Warn("cannot read the list of known nodes; using the join addresses", "file", n.path(), "error", err)
		return nil, nil
	}
	return records, nil
}

// memberDocument pairs a node's record with its catalog document.
type memberDocument struct {
	MemberRecord
	in *catalog.Document
}

func (n *Nodes) documents() (all []memberDocument) {
	v := n.node.Catalog.View()
	for _, p := range v.Projects() {
		v.EachDocument(p.Ordinal, catalog.DocumentNode, func(d *catalog.Document) {
			o := memberDocument{in: d}
			if json.Unmarshal(d.Body, &o.MemberRecord) == nil {
				all = append(all, o)
			}
		})
	}
	return all
}

// Listed returns all nodes in the catalog, including removed ones.
func (n *Nodes) Listed() (records []MemberRecord) {
	for _, o := range n.documents() {
		records = append(records, o.MemberRecord)
	}
	return records
}

// present returns the nodes that have not been removed.
func (n *Nodes) present() []MemberRecord {
	if n == nil {
		return nil
	}
	return slices.DeleteFunc(n.Listed(), func(o MemberRecord) bool { return o.State == memberRemoved })
}

// others returns the cached peers that have not been removed.
func (n *Nodes) others() []MemberRecord {
	return slices.DeleteFunc(slices.Clone(*n.Records.Load()), func(o MemberRecord) bool { return o.Node == n.node.Host.NodeID() || o.State == memberRemoved })
}

func (n *Nodes) Named(name string) (MemberRecord, bool) {
	all := n.present()
	if i := slices.IndexFunc(all, func(o MemberRecord) bool { return o.Name == name }); i >= 0 {
		return all[i], true
	}
	return MemberRecord{}, false
}

// Write atomically upserts nodes by ID. A name released by one is available to the next.
func (n *Nodes) Write(ctx context.Context, records ...MemberRecord) error {
	projects := n.node.Catalog.View().Projects()
	if len(projects) == 0 {
		return errors.New("the cluster is not initialized yet")
	}
	put, all := &catalog.PutDocuments{Project: projects[0].Ordinal}, n.documents()
	rate := copyRateOf(n.present())
	for _, o := range records {
		if o.CopyRate == 0 {
			o.CopyRate = rate // inherit the cluster's rate
		}
		d := catalog.DocumentEntry{Kind: catalog.DocumentNode, Key: o.Name}
		if i := slices.IndexFunc(all, func(previous memberDocument) bool { return previous.Node == o.Node }); i >= 0 {
			d.Document, d.Basis = all[i].in.Ordinal, all[i].in.Version
		}
		var err error
		if d.Body, err = json.Marshal(o); err != nil {
			return err
		}
		put.Documents = append(put.Documents, d)
	}
	return n.Change(ctx, put)
}

func (n *Nodes) Change(ctx context.Context, b catalog.Body) error {
	_, err := n.node.Change(ctx, catalog.Header{NotAfter: n.node.NotAfter()}, b)
	if r := (*core.OutcomeError)(nil); err != nil && (!errors.As(err, &r) || r.Outcome == coupon.Reevaluate) {
		err = core.Replication(new(core.Call), err) // the caller retries
	}
	if core.IsDuplicate(err) { // until removeDuplicates repairs it
		err = core.Fail(new(core.Call), wire.KeyUnavailable, "The node list is being updated")
	}
	if err != nil {
		return fmt.Errorf("the node list was not changed: %w", err)
	}
	n.wake.Notify()
	return nil
}

func (n *Nodes) mark(ctx context.Context, o MemberRecord, state string) error {
	o.State = state
	return n.Write(ctx, o)
}

// deleteRecord deletes a node's record without a tombstone, so it may rejoin.
func (n *Nodes) deleteRecord(ctx context.Context, node string) error {
	for _, o := range n.documents() {
		if o.Node != node {
			continue
		}
		if err := n.Change(ctx, &catalog.DeleteDocument{Project: o.in.Project, Kind: catalog.DocumentNode, Document: o.in.Ordinal}); err != nil {
			return err
		}
	}
	return nil
}

// removeDuplicates deletes duplicate node documents, which block changes to that node. Older versions
// created them when a node replaced itself.
func (n *Nodes) removeDuplicates(ctx context.Context) error {
	first := map[string]memberDocument{}
	for _, o := range n.documents() {
		previous, duplicate := first[o.Node]
		if !duplicate || o.Name != o.Node {
			first[o.Node] = o // keep the one with a readable name
		} else {
			previous = o
		}
		if !duplicate {
			continue
		}
		if err := n.Change(ctx, &catalog.DeleteDocument{Project: previous.in.Project, Kind: catalog.DocumentNode, Document: previous.in.Ordinal}); err != nil {
			return err
		}
	}
	return nil
}

// adopt applies the catalog's node list to the network and the nodes file.
func (n *Nodes) adopt(records []MemberRecord) {
	if n.listener.TCP != nil {
		for _, o := range *n.Records.Load() {
			if !slices.ContainsFunc(records, func(now MemberRecord) bool { return now.Node == o.Node }) && o.Node != n.node.Host.NodeID() {
				n.listener.Forget(o.Node)
			}
		}
		for _, o := range records {
			n.listener.SetPeer(o.Node, o.Address)
			n.listener.SetName(o.Node, o.Name)
		}
		text, err := json.Marshal(records)
		if err == nil {
			err = durable.WriteFile(n.node.FS, n.path(), append(text, '\n'))
		}
		if err != nil {
			n.node.Log.Warn("cannot save the list of known nodes; the next start will use the join addresses", "error", err)
			return
		}
	}
	n.Records.Store(&records)
}

// hasOthers reports whether any known peer has not been removed. It works before the directory is
// open.
func (n *Nodes) hasOthers() bool {
	return slices.ContainsFunc(*n.Records.Load(), func(o MemberRecord) bool { return o.Name != n.node.Settings.Cluster.Name && o.State != memberRemoved })
}

// waiterTTL is how long a rejected node is listed after its last request.
const waiterTTL = 10 * time.Second

type waiter struct {
	opsapi.WaitingNode
	at     time.Time
	noVote bool
}

// recordRejection records a rejected join for operators, replacing any earlier one from the same address.
func (n *Nodes) recordRejection(peer MemberRecord, reason error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	maps.DeleteFunc(n.waiting, func(_ string, w waiter) bool {
		return time.Since(w.at) > waiterTTL || w.Address == peer.Address && peer.Address != ""
	})
	if len(n.waiting) < waitersMax || n.waiting[peer.Node].ID != "" {
		waiting := opsapi.WaitingNode{Name: peer.Name, ID: peer.Node, Address: peer.Address, Why: reason.Error()}
		n.waiting[peer.Node] = waiter{waiting, time.Now(), peer.NoVote}
	}
}

func (n *Nodes) clearRejection(node string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.waiting, node)
}

// waitersMax limits the recorded rejections (P10).
const waitersMax = 64

// problems returns convergence errors by node ID, and rejected joins.
func (n *Nodes) problems() (trouble map[string]string, waiting []opsapi.WaitingNode) {
	if n == nil {
		return nil, nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	trouble = map[string]string{}
	for node, reason := range n.convergeErrors {
		trouble[node.node] = reason
	}
	known := n.present()
	for id, w := range n.waiting {
		letIn := slices.ContainsFunc(known, func(o MemberRecord) bool { return o.Node == id && o.Name == w.Name && o.State == "" }) // by another leader
		if letIn || time.Since(w.at) > waiterTTL {
			delete(n.waiting, id)
			continue
		}
		waiting = append(waiting, w.WaitingNode)
	}
	slices.SortFunc(waiting, func(a, b opsapi.WaitingNode) int { return strings.Compare(a.ID, b.ID) })
	return trouble, waiting
}

// readable formats err on one line, replacing node IDs with names.
func (n *Nodes) readable(err error) string {
	text := strings.ReplaceAll(err.Error(), "\n", "; ")
	if n == nil {
		return text
	}
	for _, o := range *n.Records.Load() {
		text = strings.ReplaceAll(text, o.Node, o.Name)
	}
	return text
}

type replicaKey struct{ group, node string }

// recordError sets or clears a node's convergence error in a group, logging new errors.
func (n *Nodes) recordError(group string, o MemberRecord, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	at := replicaKey{group, o.Node}
	if err == nil {
		delete(n.convergeErrors, at)
		return
	}
	text := n.readable(err)
	if n.convergeErrors[at] != text {
		n.convergeErrors[at] = text
		n.node.Log.Warn("group membership has not converged yet", "group", group, "node", o.Name, "error", text)
	}
}
