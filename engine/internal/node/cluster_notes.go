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

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/wire"
)

// Note describes a node in the catalog, the nodes file and discovery responses.
type Note struct {
	Node    string `json:"node"` // its id
	Name    string `json:"name"`
	Address string `json:"address,omitempty"`
	// State is one of the constants below.
	State string `json:"state,omitempty"`
	// Replaces is the ID of the node to remove once this one is a member.
	Replaces string `json:"replaces,omitempty"`
	// CopyRate is the cluster-wide transfer rate limit; 0 means the default.
	CopyRate int64 `json:"copy_rate,omitempty"`
	// NoVote mirrors Cluster.NoVote and requires noVoteVersion.
	NoVote bool `json:"no_vote,omitempty"`
}

const (
	noteDrained = "drained"
	noteLeaving = "leaving"
	// noteRemoved is a tombstone that keeps the node's old directory from rejoining.
	noteRemoved = "removed"
	// noteGone marks a stopped or unreachable non-voter, which is removed but may rejoin.
	noteGone = "gone"
)

// nodesFile caches peer addresses for startup, when the catalog is not yet readable.
const nodesFile = "nodes.json"

func (n *Nodes) path() string {
	e := n.e
	return e.Settings.FS.PathJoin(e.Settings.Dir, ReplicaDir, nodesFile)
}

func (n *Nodes) load() (notes []Note, err error) {
	text, err := durable.ReadFile(n.e.Settings.FS, n.path())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &notes)
	}
	if err != nil {
		n.e.Log.Warn("cannot read the list of known nodes; using the join addresses", "file", n.path(), "error", err)
		return nil, nil
	}
	return notes, nil
}

// noted pairs a node's record with its catalog document.
type noted struct {
	Note
	in *catalog.Document
}

func (n *Nodes) documents() (all []noted) {
	v := n.e.Catalog.View()
	for _, p := range v.Projects() {
		v.EachDocument(p.Ordinal, catalog.DocumentNode, func(d *catalog.Document) {
			o := noted{in: d}
			if json.Unmarshal(d.Body, &o.Note) == nil {
				all = append(all, o)
			}
		})
	}
	return all
}

// Listed returns all nodes in the catalog, including removed ones.
func (n *Nodes) Listed() (notes []Note) {
	for _, o := range n.documents() {
		notes = append(notes, o.Note)
	}
	return notes
}

// present returns the nodes that have not been removed.
func (n *Nodes) present() []Note {
	if n == nil {
		return nil
	}
	return slices.DeleteFunc(n.Listed(), func(o Note) bool { return o.State == noteRemoved })
}

// others returns the cached peers that have not been removed.
func (n *Nodes) others() []Note {
	return slices.DeleteFunc(slices.Clone(*n.Notes.Load()), func(o Note) bool { return o.Node == n.e.Host.NodeID() || o.State == noteRemoved })
}

func (n *Nodes) Named(name string) (Note, bool) {
	all := n.present()
	if i := slices.IndexFunc(all, func(o Note) bool { return o.Name == name }); i >= 0 {
		return all[i], true
	}
	return Note{}, false
}

// Write atomically upserts nodes by ID. A name released by one is available to the next.
func (n *Nodes) Write(ctx context.Context, notes ...Note) error {
	projects := n.e.Catalog.View().Projects()
	if len(projects) == 0 {
		return errors.New("the cluster is not initialized yet")
	}
	put, all := &catalog.PutDocuments{Project: projects[0].Ordinal}, n.documents()
	rate := copyRateOf(n.present())
	for _, o := range notes {
		if o.CopyRate == 0 {
			o.CopyRate = rate // inherit the cluster's rate
		}
		d := catalog.DocumentEntry{Kind: catalog.DocumentNode, Key: o.Name}
		if i := slices.IndexFunc(all, func(was noted) bool { return was.Node == o.Node }); i >= 0 {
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
	_, err := n.e.Change(ctx, catalog.Header{NotAfter: n.e.NotAfter()}, b)
	if r := (*core.Refusal)(nil); err != nil && (!errors.As(err, &r) || r.Outcome == coupon.Reevaluate) {
		err = core.Replication(new(core.Call), err) // the caller retries
	}
	if core.IsDuplicate(err) { // until listOnce repairs it
		err = core.Fail(new(core.Call), wire.KeyUnavailable, "The node list is being updated")
	}
	if err != nil {
		return fmt.Errorf("the node list was not changed: %w", err)
	}
	n.wake.Ring()
	return nil
}

func (n *Nodes) mark(ctx context.Context, o Note, state string) error {
	o.State = state
	return n.Write(ctx, o)
}

// strike deletes a node's record without a tombstone, so it may rejoin.
func (n *Nodes) strike(ctx context.Context, node string) error {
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

// listOnce deletes duplicate node documents, which block changes to that node. Older versions
// created them when a node replaced itself.
func (n *Nodes) listOnce(ctx context.Context) error {
	first := map[string]noted{}
	for _, o := range n.documents() {
		was, twice := first[o.Node]
		if !twice || o.Name != o.Node {
			first[o.Node] = o // keep the one with a readable name
		} else {
			was = o
		}
		if !twice {
			continue
		}
		if err := n.Change(ctx, &catalog.DeleteDocument{Project: was.in.Project, Kind: catalog.DocumentNode, Document: was.in.Ordinal}); err != nil {
			return err
		}
	}
	return nil
}

// adopt applies the catalog's node list to the network and the nodes file.
func (n *Nodes) adopt(notes []Note) {
	if n.door.TCP != nil {
		for _, o := range *n.Notes.Load() {
			if !slices.ContainsFunc(notes, func(now Note) bool { return now.Node == o.Node }) && o.Node != n.e.Host.NodeID() {
				n.door.Forget(o.Node)
			}
		}
		for _, o := range notes {
			n.door.SetPeer(o.Node, o.Address)
			n.door.SetName(o.Node, o.Name)
		}
		text, err := json.Marshal(notes)
		if err == nil {
			err = durable.WriteFile(n.e.FS, n.path(), append(text, '\n'))
		}
		if err != nil {
			n.e.Log.Warn("cannot save the list of known nodes; the next start will use the join addresses", "error", err)
			return
		}
	}
	n.Notes.Store(&notes)
}

// hasOthers reports whether any known peer has not been removed. It works before the directory is
// open.
func (n *Nodes) hasOthers() bool {
	return slices.ContainsFunc(*n.Notes.Load(), func(o Note) bool { return o.Name != n.e.Settings.Cluster.Name && o.State != noteRemoved })
}

// waiterLife is how long a rejected node is listed after its last request.
const waiterLife = 10 * time.Second

type waiter struct {
	WaitingNode
	at     time.Time
	noVote bool
}

// refuse records a rejected join for operators, replacing any earlier one from the same address.
func (n *Nodes) refuse(who Note, why error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	maps.DeleteFunc(n.waiting, func(_ string, w waiter) bool {
		return time.Since(w.at) > waiterLife || w.Address == who.Address && who.Address != ""
	})
	if len(n.waiting) < waitersMax || n.waiting[who.Node].ID != "" {
		n.waiting[who.Node] = waiter{WaitingNode{who.Name, who.Node, who.Address, why.Error()}, time.Now(), who.NoVote}
	}
}

func (n *Nodes) letIn(node string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.waiting, node)
}

// waitersMax limits the recorded rejections (P10).
const waitersMax = 64

// told returns convergence errors by node ID, and rejected joins.
func (n *Nodes) told() (trouble map[string]string, waiting []WaitingNode) {
	if n == nil {
		return nil, nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	trouble = map[string]string{}
	for node, why := range n.trouble {
		trouble[node.node] = why
	}
	known := n.present()
	for id, w := range n.waiting {
		letIn := slices.ContainsFunc(known, func(o Note) bool { return o.Node == id && o.Name == w.Name && o.State == "" }) // by another leader
		if letIn || time.Since(w.at) > waiterLife {
			delete(n.waiting, id)
			continue
		}
		waiting = append(waiting, w.WaitingNode)
	}
	slices.SortFunc(waiting, func(a, b WaitingNode) int { return strings.Compare(a.ID, b.ID) })
	return trouble, waiting
}

// readable formats err on one line, replacing node IDs with names.
func (n *Nodes) readable(err error) string {
	text := strings.ReplaceAll(err.Error(), "\n", "; ")
	if n == nil {
		return text
	}
	for _, o := range *n.Notes.Load() {
		text = strings.ReplaceAll(text, o.Node, o.Name)
	}
	return text
}

type placeIn struct{ group, node string }

// note sets or clears a node's convergence error in a group, logging new errors.
func (n *Nodes) note(group string, o Note, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	at := placeIn{group, o.Node}
	if err == nil {
		delete(n.trouble, at)
		return
	}
	text := n.readable(err)
	if n.trouble[at] != text {
		n.trouble[at] = text
		n.e.Log.Warn("group membership has not converged yet", "group", group, "node", o.Name, "error", text)
	}
}
