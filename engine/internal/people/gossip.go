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

// Each node counts what public keys get wrong and what they change, and wrong passwords of staff, and sends it to the
// others a moment later. So whoever guesses has no more tries at several nodes than at one, but for those of that
// moment. A node that cannot be reached counts by itself.

const (
	// gossipEvery is that moment.
	gossipEvery = 100 * time.Millisecond
	// gossipMax bounds what waits to be sent: more in a moment is no shopper's, and each node stops it alone.
	gossipMax = 4096
	// gossipWait is for a node that does not answer.
	gossipWait = 2 * time.Second
)

// gossipAct is one act of a public key or a member of the staff, or an operator's word that a guesser may
// go on.
type gossipAct struct {
	Project  uint32       `json:"project"`
	Network  netip.Prefix `json:"network,omitzero"`
	Customer coupon.ID    `json:"customer,omitzero"`
	Guess    uint64       `json:"guess,omitempty"`  // the hash of a code
	Actor    coupon.Hash  `json:"actor,omitzero"`   // who changed something
	Forget   string       `json:"forget,omitempty"` // a guesser
	// Member has given a wrong password, or the right one.
	Member string `json:"member,omitempty"`
	Device string `json:"device,omitempty"`
	Passed bool   `json:"passed,omitempty"`
}

// gossip waits to be sent. A nil one is that of a node that is alone.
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

// runGossip sends it to the other nodes until ctx ends.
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

// HearGossip counts what another node has sent.
func (e *People) HearGossip(_ context.Context, _ string, text []byte) ([]byte, error) {
	var all []gossipAct
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, fmt.Errorf("brute-force state: %w", err)
	}
	if e.node.Nodes == nil || !e.node.Nodes.Open.Load() {
		return nil, nil // it is starting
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
