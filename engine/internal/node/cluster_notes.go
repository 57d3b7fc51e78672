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

// Note is a node as the catalog, the file of known nodes and other nodes have it.
type Note struct {
	Node    string `json:"node"` // its id
	Name    string `json:"name"`
	Address string `json:"address,omitempty"`
	// State is one of the constants below.
	State string `json:"state,omitempty"`
	// Replaces is the id of the node that leaves when this one is a member.
	Replaces string `json:"replaces,omitempty"`
	// CopyRate is raftstore.Host.SetCopyRate's, the same for all; 0 for the usual one.
	CopyRate int64 `json:"copy_rate,omitempty"`
	// NoVote: see Cluster. It needs noVoteVersion.
	NoVote bool `json:"no_vote,omitempty"`
}

const (
	noteDrained = "drained"
	noteLeaving = "leaving"
	// noteRemoved stays, so that the node does not come back with an old directory.
	noteRemoved = "removed"
	// noteGone is a node without a vote that has stopped, or is silent: it leaves, and may come again.
	noteGone = "gone"
)

// nodesFile has the nodes that this one has known, so that a restart finds them. The catalog,
// which has them too, cannot be read before.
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

// noted is a node with the document that it is in.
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

// Listed are the nodes that the catalog has, those that were removed too.
func (n *Nodes) Listed() (notes []Note) {
	for _, o := range n.documents() {
		notes = append(notes, o.Note)
	}
	return notes
}

// present are the nodes that were not removed.
func (n *Nodes) present() []Note {
	if n == nil {
		return nil
	}
	return slices.DeleteFunc(n.Listed(), func(o Note) bool { return o.State == noteRemoved })
}

// others are the nodes that this one knows, without itself and those that were removed.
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

// Write puts nodes into the catalog, all or none, each over what is there of its id. A name that
// one of them gives up is free for the next.
func (n *Nodes) Write(ctx context.Context, notes ...Note) error {
	projects := n.e.Catalog.View().Projects()
	if len(projects) == 0 {
		return errors.New("the cluster is not initialized yet")
	}
	put, all := &catalog.PutDocuments{Project: projects[0].Ordinal}, n.documents()
	rate := copyRateOf(n.present())
	for _, o := range notes {
		if o.CopyRate == 0 {
			o.CopyRate = rate // a new node has that of the others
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
		err = core.Replication(new(core.Call), err) // whoever asked asks again
	}
	if core.IsDuplicate(err) { // until listOnce has come by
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

// strike deletes the note of a node, which may come again.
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

// listOnce takes out the second document of a node. Versions before this one could make it, when a
// node was replaced by itself: no change of that node was possible any more.
func (n *Nodes) listOnce(ctx context.Context) error {
	first := map[string]noted{}
	for _, o := range n.documents() {
		was, twice := first[o.Node]
		if !twice || o.Name != o.Node {
			first[o.Node] = o // the one with a name for people stays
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

// adopt makes what the catalog says the truth of the file and of the network.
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

// hasOthers reports whether this node has known another one that may still be there. It may be
// asked before the directory is open.
func (n *Nodes) hasOthers() bool {
	return slices.ContainsFunc(*n.Notes.Load(), func(o Note) bool { return o.Name != n.e.Settings.Cluster.Name && o.State != noteRemoved })
}

// waiterLife is how long a node that asks no more counts as waiting.
const waiterLife = 10 * time.Second

type waiter struct {
	WaitingNode
	at     time.Time
	noVote bool
}

// refuse keeps a node that was refused, for operators. Who was at its address before is gone.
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

// letIn forgets that a node was refused.
func (n *Nodes) letIn(node string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.waiting, node)
}

// waitersMax bounds them (P10).
const waitersMax = 64

// told is what this node knows of the trouble of others.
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

// readable is an error in one line, with names in place of ids.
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

// placeIn is one node in one group.
type placeIn struct{ group, node string }

// note keeps why a node does not get further in a group, and logs what is new.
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
