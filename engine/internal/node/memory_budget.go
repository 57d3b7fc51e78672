package node

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// budgetSpare requires 1/16 of the budget to be free for normal operation.
const budgetSpare = 16

// The budget affects Apply, so it is replicated through the log; a configuration change must not
// alter how earlier entries replay. In a cluster only setMemoryBudget changes it, so that it does
// not depend on which node leads. A node with too little memory is not promoted.

// ProposeSettings replicates the configured budget to every shard. After a restore it also gives
// the shards and the catalog a new ID generation.
func (e *Node) ProposeSettings(ctx context.Context, restored bool) error {
	if restored {
		if err := e.ProposeGeneration(ctx); err != nil {
			return fmt.Errorf("settings of the catalog: %w", err)
		}
	}
	if most := shard.BudgetBytesMax * int64(len(e.Shards)); e.Settings.MemoryBudgetBytes > most {
		return fmt.Errorf("a memory budget of %d GiB exceeds the maximum of %d GiB", e.Settings.MemoryBudgetBytes>>30, most>>30)
	}
	for _, g := range e.Shards {
		q := shard.Settings{Budget: e.newBudget(g)}
		if len(e.Host.Nodes()) > 1 {
			q.Budget = 0 // see setMemoryBudget
		}
		if restored {
			q.Generation = drawGeneration(g.State.Generation())
		}
		if q == (shard.Settings{}) || !leads(g, e) {
			continue
		}
		if err := e.VersionFor(ctx, shard.BudgetNeeds(q.Budget)); err != nil {
			return fmt.Errorf("a memory budget of %d GiB: %w", e.Settings.MemoryBudgetBytes>>30, err)
		}
		cmd := shard.AppendSettings(e.Command(&core.Call{}, shard.KindSettings, core.FirstSlot(g.Index, len(e.Shards)), core.Identity{}, 0), &q)
		reply, err := e.Propose(ctx, g, cmd)
		if err == nil && reply.Outcome != coupon.OK {
			err = &core.Refusal{Outcome: reply.Outcome}
		}
		if err != nil {
			return fmt.Errorf("settings of shard %d: %w", g.Index, err)
		}
	}
	return nil
}

// newBudget returns a shard's new budget, or 0 if unchanged. A derived budget never shrinks below
// current usage; otherwise moving to a smaller machine would block all writes.
func (e *Node) newBudget(g *core.ShardGroup) int64 {
	want, has := e.Settings.MemoryBudgetBytes/int64(len(e.Shards)), g.State.Memory()
	held := has.Logical > want-want/budgetSpare
	if e.Settings.BudgetFollows && has.Budget > want && held {
		e.Log.Warn("records exceed this machine's default memory budget; the shard keeps its current budget. Add memory or set --memory-budget",
			"shard", g.Index, "held_bytes", has.Logical, "budget_bytes", has.Budget, "default_bytes", want)
		want = has.Budget
	}
	if all := want * int64(len(e.Shards)); !e.Settings.Memory.Holds(all) {
		e.Log.Warn("the memory budget exceeds available memory: the process may be OOM-killed before it rejects writes with capacity",
			"budget_bytes", all, "memory_bytes", e.Settings.Memory.Bytes, "of", e.Settings.Memory.Of)
	}
	if want == has.Budget {
		return 0
	}
	return want
}

func (e *Node) ProposeGeneration(ctx context.Context) error {
	g := drawGeneration(e.Catalog.View().Cluster().Generation)
	_, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, &catalog.SetGeneration{Generation: g})
	return err
}

// drawGeneration is random so that directories restored from one backup issue different IDs.
func drawGeneration(not uint16) uint16 {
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
func (e *Node) setMemoryBudget(ctx context.Context, bytes int64) error {
	c := &core.Call{}
	if len(e.Host.Nodes()) == 1 {
		return core.Field(c, wire.KeyInvalidQueryParams, "bytes", "applies only to clusters: restart this server with a different --memory-budget")
	}
	shards := int64(len(e.Shards))
	if bytes < memoryBudgetMin || bytes > shard.BudgetBytesMax*shards {
		return core.Field(c, wire.KeyInvalidQueryParams, "bytes", fmt.Sprintf("must be from %d MiB to %d MiB", memoryBudgetMin>>20, shard.BudgetBytesMax*shards>>20))
	}
	if err := e.VersionFor(ctx, shard.BudgetNeeds(bytes/shards)); err != nil {
		return core.Replication(c, err)
	}
	for _, node := range e.Host.Nodes() {
		lacks, err := e.Host.Ask(ctx, node, core.AskMemory, binary.LittleEndian.AppendUint64(nil, uint64(bytes)))
		if err == nil && len(lacks) > 0 {
			err = errors.New(string(lacks))
		}
		if err != nil {
			return core.Field(c, wire.KeyInvalidQueryParams, "bytes", fmt.Sprintf("cannot be %d MiB on node %s: %v", bytes>>20, nameOf(e.Nodes.present(), node), err))
		}
	}
	for _, g := range e.Shards {
		q := shard.Settings{Budget: bytes / shards}
		reply, err := e.Propose(ctx, g, shard.AppendSettings(e.Command(c, shard.KindSettings, core.FirstSlot(g.Index, len(e.Shards)), core.Identity{}, 0), &q))
		if err == nil && reply.Outcome != coupon.OK {
			err = &core.Refusal{Outcome: reply.Outcome}
		}
		if err != nil {
			return core.Replication(c, err)
		}
	}
	e.Log.Warn("an operator changed the memory budget of the cluster", "budget_bytes", bytes)
	return nil
}

// memoryBudgetMin fits a shop's settings and a few thousand codes.
const memoryBudgetMin = 16 << 20

// MemoryBudget returns the memory limit for all shards' records.
func (e *Node) MemoryBudget() (bytes int64) {
	for _, g := range e.Shards {
		bytes += g.State.Memory().Budget
	}
	return bytes
}

// lacksMemory explains why budget exceeds this node's memory or configured budget, or returns "".
func (e *Node) lacksMemory(budget int64) string {
	own := e.Settings.MemoryBudgetBytes
	if e.Settings.BudgetFollows && e.Settings.Memory.Holds(budget) || !e.Settings.BudgetFollows && own >= budget {
		return ""
	}
	return fmt.Sprintf("the memory budget of the cluster is %d MiB, and that of this node %d MiB: give the node more memory or a larger --memory-budget, or lower the cluster's (scrip cluster memory-budget)",
		budget>>20, own>>20)
}

func (e *Node) answerMemory(_ context.Context, _ string, question []byte) ([]byte, error) {
	if len(question) < 8 {
		return nil, errors.New("no budget in the request")
	}
	return []byte(e.lacksMemory(int64(binary.LittleEndian.Uint64(question)))), nil
}
