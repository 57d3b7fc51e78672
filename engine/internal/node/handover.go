package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// handOver moves leadership of all groups that this node leads to other voters that are fit; nil: all
// are. The error says what it still leads, and why.
func (e *Node) handOver(ctx context.Context, fit func(node string) bool) error {
	var errs []error
	for _, g := range e.Groups() {
		if g.Leader() == e.Host.NodeID() {
			errs = append(errs, e.handOverOne(ctx, g, fit))
		}
	}
	return errors.Join(errs...)
}

func (e *Node) handOverOne(ctx context.Context, g core.Grouped, fit func(node string) bool) error {
	errs := []error{errors.New("no other voter can lead")}
	away := e.Nodes.Listed()
	for _, m := range g.Members().All {
		drained := slices.ContainsFunc(away, func(o Note) bool { return o.Node == m.Node && o.State != "" })
		if !m.Voter || drained || m.Node == e.Host.NodeID() || fit != nil && !fit(m.Node) {
			continue
		}
		err := g.Transfer(ctx, m.Node)
		if err == nil {
			return nil
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// drainWait bounds how long a node that stops waits for others to lead.
const drainWait = 5 * time.Second

// Leave is the first step of a clean stop behind a load balancer: the node is not ready from now on, and
// goes on serving whoever has not noticed. One of several has others lead at once, so that nobody waits for
// them should it end early; Leave returns when they do, or after five seconds.
func (e *Node) Leave() {
	e.Leaving.Store(true)
	e.handOverAll()
}

// Drain is the last step before Close: what is under way ends. A node that is alone refuses new changes.
// One of several goes on taking what still comes, and what it leads by now goes to others, as in Leave.
func (e *Node) Drain() {
	e.Leaving.Store(true)
	e.Draining.Store(true)
	e.handOverAll()
}

func (e *Node) handOverAll() {
	if e.IsAlone() || len(e.Host.Nodes()) == 1 {
		return
	}
	ctx, cancel := context.WithTimeout(e.Running, drainWait)
	defer cancel()
	if err := e.handOver(ctx, nil); err != nil {
		e.Log.Warn("stopping while still the leader; another node will take over after exit", "error", err)
	}
}
