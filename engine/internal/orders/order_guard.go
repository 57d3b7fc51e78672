package orders

import (
	"context"
	"errors"
	"net/http"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Operations on one order use optimistic concurrency control. An attempt notes the journal
// position, reads the order and proposes a command with shard.FlagOrderGuard. The shard rejects
// the command if another operation modified the order in between, and the engine retries.

// errConflict reports that an attempt had no effect because its reads were out of date.
var errConflict = errors.New("order modified concurrently")

// onCurrentRedemption calls attempt with the redemption that resolve returns, and the journal
// position from before it was resolved. An order change gives redemptions new IDs, so a rejection
// is final only if the ID is still current afterwards.
func onCurrentRedemption[T any](ctx context.Context, c *core.Call, g *core.ShardGroup,
	resolve func() (coupon.ID, error), attempt func(id coupon.ID, seen uint64) (*T, error),
) (*T, error) {
	var rejection error
	var rejected coupon.ID
	for range domain.AttemptsMax {
		seen := g.State.LastSeq()
		id, err := resolve()
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}
		if rejection != nil && id == rejected {
			return nil, rejection
		}
		out, err := attempt(id, seen)
		if e, ok := errors.AsType[*wire.Error](err); ok && e.Code == http.StatusBadRequest {
			rejection, rejected = err, id
		} else if !errors.Is(err, errConflict) {
			return out, err
		}
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return nil, core.Replication(c, err)
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The order was modified concurrently; try again")
}

// proposeReversal proposes a rollback or return whose reads are current as of the journal position
// seen. It returns errConflict if they no longer are.
func (svc *Service) proposeReversal(ctx context.Context, c *core.Call, g *core.ShardGroup, r reversal) (shard.Reply, error) {
	until, err := svc.orderState.RollbackUntil(c, g, r.redemption)
	if err != nil {
		return shard.Reply{}, domain.HistoryError(c, err)
	}
	if err := svc.orderState.ExpectRefunds(ctx, c, r.refunded()); err != nil {
		return shard.Reply{}, err
	}
	reply, err := svc.domain.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
		h := svc.core.Header(c, r.kind, r.redemption.Slot, r.id, index)
		h.ValidUntil, h.Seen = until, r.seen
		h.Flags |= r.flags | shard.FlagOrderGuard
		return append(core.StartCommand(&h), r.body...)
	})
	if err == nil && reply.Outcome == coupon.LookAgain {
		err = errConflict
	}
	if err == nil && reply.Outcome == coupon.OK && !reply.Replayed {
		svc.orderState.DeliverRefunds(ctx, g, reply.Seq)
	}
	return reply, err
}

// reversal is an encoded rollback or return command and the inputs of its header.
type reversal struct {
	kind       journal.Kind
	flags      uint16
	id         core.Identity
	redemption coupon.ID
	seen       uint64
	body       []byte
	children   []shard.Rollback // nil for a single redemption
}

// refunded returns the redemptions that the command refunds.
func (r *reversal) refunded() []coupon.ID {
	if r.kind == journal.KindRollback {
		return []coupon.ID{r.redemption}
	}

	ids := make([]coupon.ID, len(r.children))
	for i := range r.children {
		ids[i] = r.children[i].Redemption
	}

	return ids
}
