package access

import (
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// Nodes share their counts of wrong guesses, public key actions and wrong passwords, so using
// several nodes gains an attacker only one gossip interval. An unreachable node counts alone.

const (
	gossipInterval = 100 * time.Millisecond
	// gossipMax bounds the outgoing queue. At higher rates each node's local limits take effect.
	gossipMax = 4096
	// gossipTimeout is the RPC timeout.
	gossipTimeout = 2 * time.Second
)

// gossipEvent is a public key action, a sign-in attempt or an operator's unblock.
type gossipEvent struct {
	Project  uint32       `json:"project"`
	Network  netip.Prefix `json:"network,omitzero"`
	Customer coupon.ID    `json:"customer,omitzero"`
	Guess    uint64       `json:"guess,omitempty"`  // the hash of a code
	Actor    coupon.Hash  `json:"actor,omitzero"`   // customer making a change
	Forget   string       `json:"forget,omitempty"` // guesser to unblock
	// Member is set for a sign-in attempt.
	Member string `json:"member,omitempty"`
	Device string `json:"device,omitempty"`
	Passed bool   `json:"passed,omitempty"`
}

// gossip is the outgoing queue. It is nil on a standalone node.
type gossip struct {
	mu  sync.Mutex
	all []gossipEvent // guarded by mu
}

func (g *gossip) add(t gossipEvent) {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.all) < gossipMax {
		g.all = append(g.all, t)
	}
}

func (g *gossip) drain() (all []gossipEvent) {
	g.mu.Lock()
	defer g.mu.Unlock()
	all, g.all = g.all, nil
	return all
}

func (p *Service) runGossip(ctx context.Context) {
	t := time.NewTicker(gossipInterval)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		p.sendGossip(ctx)
	}
}

func (p *Service) sendGossip(ctx context.Context) {
	all := p.gossip.drain()
	if len(all) == 0 {
		return
	}
	text, err := json.Marshal(all)
	if err != nil {
		p.core.Log.Error("failed to share brute-force state with other nodes", "error", err)
		return
	}
	ctx, cancel := context.WithTimeout(ctx, gossipTimeout)
	defer cancel()
	var pending sync.WaitGroup
	for _, node := range p.core.Host.Nodes() {
		if node == p.core.Host.NodeID() {
			continue
		}
		pending.Go(func() {
			if _, err := p.core.Host.Ask(ctx, node, core.RPCGossip, append([]byte(nil), text...)); err != nil {
				p.core.Log.Debug("failed to send brute-force state to a node", "node", node, "error", err)
			}
		})
	}
	pending.Wait()
}

// HandleGossip applies the counts sent by another node.
func (p *Service) HandleGossip(_ context.Context, _ string, text []byte) ([]byte, error) {
	var all []gossipEvent
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, fmt.Errorf("brute-force state: %w", err)
	}
	if p.node.Nodes == nil || !p.node.Nodes.Open.Load() {
		return nil, nil // still starting
	}
	now := p.core.Clock.UnixMilli()
	for _, t := range all[:min(len(all), gossipMax)] {
		switch key := p.signIns.attempt(t.Member, t.Network, t.Device); {
		case t.Passed:
			key.reset()
		case t.Member != "":
			key.count()
		case t.Forget != "":
			p.guesses.reset(p, p.core.Catalog.View(), t.Project, t.Forget)
		case !t.Actor.IsZero():
			p.publicActs.recordRemote(t.Project, t.Actor, t.Network, now)
		default:
			p.guesses.recordRemote(core.BruteForceKey{Project: t.Project, Customer: t.Customer, Network: t.Network}, t.Guess, now)
		}
	}
	return nil, nil
}
