package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// handOver transfers leadership of all groups to other voters accepted by fit. A nil fit accepts
// any.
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

// drainWait limits leadership transfer at shutdown.
const drainWait = 5 * time.Second

// Leave starts a graceful shutdown behind a load balancer: the node reports not ready but keeps
// serving. A cluster member transfers leadership immediately, waiting up to five seconds.
func (e *Node) Leave() {
	e.Leaving.Store(true)
	e.handOverAll()
}

// Drain lets in-flight work finish before Close. A standalone node rejects new writes. A cluster
// member keeps accepting them and transfers leadership, as in Leave.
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
