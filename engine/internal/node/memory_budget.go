package node

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// budgetSpare requires 1/16 of the budget to be free for normal operation.
const budgetSpare = 16

// The budget affects Apply, so it is replicated through the log; a configuration change must not
// alter how earlier entries replay. In a cluster only setMemoryBudget changes it, so that it does
// not depend on which node leads. A node with too little memory is not promoted.

// ProposeSettings replicates the configured budget to every shard. After a restore it also gives
// the shards and the catalog a new ID generation.
func (n *Node) ProposeSettings(ctx context.Context, restored bool) error {
	if restored {
		if err := n.ProposeGeneration(ctx); err != nil {
			return fmt.Errorf("settings of the catalog: %w", err)
		}
	}
	if limit := tables.BudgetBytesMax * int64(len(n.Shards)); n.Settings.MemoryBudgetBytes > limit {
		return fmt.Errorf("a memory budget of %d GiB exceeds the maximum of %d GiB", n.Settings.MemoryBudgetBytes>>30, limit>>30)
	}
	for _, g := range n.Shards {
		q := shard.Settings{Budget: n.newBudget(g)}
		if len(n.Host.Nodes()) > 1 {
			q.Budget = 0 // see setMemoryBudget
		}
		if restored {
			q.Generation = randomGeneration(g.State.Generation())
		}
		if q == (shard.Settings{}) || !leads(g, n) {
			continue
		}
		cmd := shard.AppendSettings(n.Command(&core.Call{}, journal.KindSettings, core.FirstSlot(g.Index, len(n.Shards)), core.Identity{}, 0), &q)
		reply, err := n.Propose(ctx, g, cmd)
		if err == nil && reply.Outcome != coupon.OK {
			err = &core.OutcomeError{Outcome: reply.Outcome}
		}
		if err != nil {
			return fmt.Errorf("settings of shard %d: %w", g.Index, err)
		}
	}
	return nil
}

// newBudget returns a shard's new budget, or 0 if unchanged. A derived budget never shrinks below
// current usage; otherwise moving to a smaller machine would block all writes.
func (n *Node) newBudget(g *core.ShardGroup) int64 {
	want, has := n.Settings.MemoryBudgetBytes/int64(len(n.Shards)), g.State.Memory()
	held := has.Logical > want-want/budgetSpare
	if n.Settings.BudgetDerived && has.Budget > want && held {
		n.Log.Warn("records exceed this machine's default memory budget; the shard keeps its current budget. Add memory or set --memory-budget",
			"shard", g.Index, "held_bytes", has.Logical, "budget_bytes", has.Budget, "default_bytes", want)
		want = has.Budget
	}
	if all := want * int64(len(n.Shards)); !n.Settings.Memory.Fits(all) {
		n.Log.Warn("the memory budget exceeds available memory: the process may be OOM-killed before it rejects writes with capacity",
			"budget_bytes", all, "memory_bytes", n.Settings.Memory.Bytes, "of", n.Settings.Memory.Source)
	}
	if want == has.Budget {
		return 0
	}
	return want
}

func (n *Node) ProposeGeneration(ctx context.Context) error {
	g := randomGeneration(n.Catalog.View().Cluster().Generation)
	_, err := n.Change(ctx, catalog.Header{NotAfter: n.NotAfter()}, &catalog.SetGeneration{Generation: g})
	return err
}

// randomGeneration is random so that directories restored from one backup issue different IDs.
func randomGeneration(not uint16) uint16 {
	var b [2]byte
	for {
		rand.Read(b[:]) // never fails
		if g := binary.LittleEndian.Uint16(b[:]); g != 0 && g != not {
			return g
		}
	}
}

// setMemoryBudget changes a cluster's memory budget. Every node must be reachable and have enough
// memory.
func (n *Node) setMemoryBudget(ctx context.Context, bytes int64) error {
	c := &core.Call{}
	if len(n.Host.Nodes()) == 1 {
		return core.Field(c, wire.KeyInvalidQueryParams, "bytes", "applies only to clusters: restart this server with a different --memory-budget")
	}
	shards := int64(len(n.Shards))
	if bytes < memoryBudgetMin || bytes > tables.BudgetBytesMax*shards {
		return core.Field(c, wire.KeyInvalidQueryParams, "bytes", fmt.Sprintf("must be from %d MiB to %d MiB", memoryBudgetMin>>20, tables.BudgetBytesMax*shards>>20))
	}
	for _, node := range n.Host.Nodes() {
		shortfall, err := n.Host.Ask(ctx, node, core.RPCMemory, binary.LittleEndian.AppendUint64(nil, uint64(bytes)))
		if err == nil && len(shortfall) > 0 {
			err = errors.New(string(shortfall))
		}
		if err != nil {
			return core.Field(c, wire.KeyInvalidQueryParams, "bytes", fmt.Sprintf("cannot be %d MiB on node %s: %v", bytes>>20, nameOf(n.Nodes.present(), node), err))
		}
	}
	for _, g := range n.Shards {
		q := shard.Settings{Budget: bytes / shards}
		reply, err := n.Propose(ctx, g, shard.AppendSettings(n.Command(c, journal.KindSettings, core.FirstSlot(g.Index, len(n.Shards)), core.Identity{}, 0), &q))
		if err == nil && reply.Outcome != coupon.OK {
			err = &core.OutcomeError{Outcome: reply.Outcome}
		}
		if err != nil {
			return core.Replication(c, err)
		}
	}
	n.Log.Warn("an operator changed the memory budget of the cluster", "budget_bytes", bytes)
	return nil
}

// memoryBudgetMin fits a shop's settings and a few thousand codes.
const memoryBudgetMin = 16 << 20

// MemoryBudget returns the memory limit for all shards' records.
func (n *Node) MemoryBudget() (bytes int64) {
	for _, g := range n.Shards {
		bytes += g.State.Memory().Budget
	}
	return bytes
}

// memoryShortfall explains why budget exceeds this node's memory or configured budget, or returns "".
func (n *Node) memoryShortfall(budget int64) string {
	own := n.Settings.MemoryBudgetBytes
	if n.Settings.BudgetDerived && n.Settings.Memory.Fits(budget) || !n.Settings.BudgetDerived && own >= budget {
		return ""
	}
	return fmt.Sprintf("the memory budget of the cluster is %d MiB, and that of this node %d MiB: give the node more memory or a larger --memory-budget, or lower the cluster's (scrip cluster memory-budget)",
		budget>>20, own>>20)
}

func (n *Node) handleMemory(_ context.Context, _ string, request []byte) ([]byte, error) {
	if len(request) < 8 {
		return nil, errors.New("no budget in the request")
	}
	return []byte(n.memoryShortfall(int64(binary.LittleEndian.Uint64(request)))), nil
}
