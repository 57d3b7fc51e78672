package bulk

import (
	"context"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Withdrawing a retired code revives it, and a job can have more of them than fit in memory.

const (
	// A shard is nearly full once it has less room than the commands in flight may revive.
	revivedInFlightBytes = 1 << 20
	// revivedShare limits the growth of such a shard to 1/revivedShare of its budget.
	revivedShare = 128
)

// revivalLimiter has the codes that a withdrawal revives retired again, before they take the room of
// checkouts.
type revivalLimiter struct {
	bulk     *Bulk
	inFlight *sync.WaitGroup
	// baseline is the shard's permanent memory at the start, or after it last made room.
	baseline int64
}

// admit waits until a withdrawal may proceed, and returns it without the codes that it would not change.
// A repeated withdrawal thus resumes, instead of reviving the same codes again.
func (l *revivalLimiter) admit(ctx context.Context, g *core.ShardGroup, q shard.Withdraw) (*shard.Withdraw, error) {
	if g.State.LastRetirement() == 0 {
		return &q, nil
	}

	var err error
	if q.Codes, err = codesToChange(g.State, &q); err != nil {
		return nil, err
	}

	return &q, l.makeRoom(ctx, g)
}

func (l *revivalLimiter) makeRoom(ctx context.Context, g *core.ShardGroup) error {
	if l.baseline == 0 {
		l.baseline = g.State.Pressure().Permanent
	}

	if g.State.RoomForMany() >= revivedInFlightBytes {
		return nil
	}

	l.inFlight.Wait()

	if pressure := g.State.Pressure(); pressure.Permanent < l.baseline+pressure.Budget/revivedShare {
		return nil
	}

	err := l.bulk.node.MakeRoom(ctx, g)
	l.baseline = g.State.Pressure().Permanent

	return err
}

// codesToChange relies on a withdrawn code reading as disabled.
func codesToChange(state *shard.Shard, q *shard.Withdraw) (codes []journal.CodePlace, err error) {
	var look shard.Look

	for _, place := range q.Codes {
		if err := state.Lookup(&shard.Query{ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &look); err != nil {
			return nil, err
		}

		if !look.View.Deleted && look.View.Disabled == q.Back {
			codes = append(codes, place)
		}
	}

	return codes, nil
}
