package people

import (
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Nodes share their counts of wrong guesses, public key actions and wrong passwords, so using
// several nodes gains an attacker only one gossip interval. An unreachable node counts alone.

const (
	gossipEvery = 100 * time.Millisecond
	// gossipMax bounds the outgoing queue. At higher rates each node's local limits take effect.
	gossipMax = 4096
	// gossipWait is the RPC timeout.
	gossipWait = 2 * time.Second
)

// gossipAct is a public key action, a sign-in attempt or an operator's unblock.
type gossipAct struct {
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
	all []gossipAct // guarded by mu
}

func (g *gossip) add(t gossipAct) {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.all) < gossipMax {
		g.all = append(g.all, t)
	}
}

func (g *gossip) take() (all []gossipAct) {
	g.mu.Lock()
	defer g.mu.Unlock()
	all, g.all = g.all, nil
	return all
}

func (e *People) runGossip(ctx context.Context) {
	t := time.NewTicker(gossipEvery)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		e.sendGossip(ctx)
	}
}

func (e *People) sendGossip(ctx context.Context) {
	all := e.gossip.take()
	if len(all) == 0 {
		return
	}
	text, err := json.Marshal(all)
	if err != nil {
		e.core.Log.Error("failed to share brute-force state with other nodes", "error", err)
		return
	}
	ctx, cancel := context.WithTimeout(ctx, gossipWait)
	defer cancel()
	var asked sync.WaitGroup
	for _, node := range e.core.Host.Nodes() {
		if node == e.core.Host.NodeID() {
			continue
		}
		asked.Go(func() {
			if _, err := e.core.Host.Ask(ctx, node, core.AskGossip, append([]byte(nil), text...)); err != nil {
				e.core.Log.Debug("failed to send brute-force state to a node", "node", node, "error", err)
			}
		})
	}
	asked.Wait()
}

// HearGossip applies the counts sent by another node.
func (e *People) HearGossip(_ context.Context, _ string, text []byte) ([]byte, error) {
	var all []gossipAct
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, fmt.Errorf("brute-force state: %w", err)
	}
	if e.node.Nodes == nil || !e.node.Nodes.Open.Load() {
		return nil, nil // still starting
	}
	now := e.core.Clock.UnixMilli()
	for _, t := range all[:min(len(all), gossipMax)] {
		switch who := e.signIns.of(t.Member, t.Network, t.Device); {
		case t.Passed:
			who.forget()
		case t.Member != "":
			who.count()
		case t.Forget != "":
			e.guesses.forget(e, e.core.Catalog.View(), t.Project, t.Forget)
		case !t.Actor.IsZero():
			e.publicActs.note(t.Project, t.Actor, t.Network, now)
		default:
			e.guesses.hear(core.GuesserKey{Project: t.Project, Customer: t.Customer, Network: t.Network}, t.Guess, now)
		}
	}
	return nil, nil
}
