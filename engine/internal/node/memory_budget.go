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

// budgetSpare of a budget, one part in so many, must be free for a shop to go on.
const budgetSpare = 16

// What Apply goes by travels through the log: a budget that was changed in a
// configuration file must not change what the entries before it meant. Of several nodes none
// changes it by starting, or it would be that of whoever leads: an operator does, with
// setMemoryBudget, and a node without memory for it gets no vote.

// ProposeSettings brings the configured budget to every shard, and after a restore a
// generation of ids that no state before it has given out, to the catalog too.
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

// newBudget is what a shard's budget has to become; 0 when it is right. A default that
// follows the machine never falls below what the shard holds already: a directory that
// moved to a smaller machine would refuse every change of a working shop.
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

// drawGeneration draws one by chance, since several directories may be restored
// from one backup and must not agree.
func drawGeneration(not uint16) uint16 {
	var b [2]byte
	for {
		rand.Read(b[:]) // never fails
		if g := binary.LittleEndian.Uint16(b[:]); g != 0 && g != not {
			return g
		}
	}
}

// setMemoryBudget changes how much memory the records may take on every node of a cluster. All of
// them have to be there, and to have so much.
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

// memoryBudgetMin has room for the settings of a shop and some thousand codes.
const memoryBudgetMin = 16 << 20

// MemoryBudget is what the records of all shards may take.
func (e *Node) MemoryBudget() (bytes int64) {
	for _, g := range e.Shards {
		bytes += g.State.Memory().Budget
	}
	return bytes
}

// lacksMemory is why this node cannot hold what all replicas may come to hold. A budget that somebody
// gave it bounds it too.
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
