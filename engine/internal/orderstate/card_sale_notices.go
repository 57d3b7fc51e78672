package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
)

const refundOnCanceledCard = "The refund went to a gift card whose sale was canceled. " +
	"If the buyer was refunded in full, remove it from the card."

// CanceledCardNotice reports a rollback that put money on a card whose sale was cancelled.
func (svc *Service) CanceledCardNotice(rollback *shard.Record) string {
	canceled, err := svc.Cards.RefundsCanceledCard(rollback)
	if err != nil { // the refund has taken effect, and the worker still emits its event
		svc.core.WarnThrottled("canceled_card", "cannot check the sale of a refunded card", "record", rollback.Seq, "error", err)
	}
	if canceled {
		return refundOnCanceledCard
	}
	return ""
}

// CancellationNotice is CanceledCardNotice for the rollbacks of a cancelled order.
func (svc *Service) CancellationNotice(o *ShopOrder) (notice string, err error) {
	err = o.EachCode(func(red *shard.Record, _ int64, active bool) error {
		if active || red.Money() == 0 || notice != "" {
			return nil
		}
		var back shard.Record
		found, err := domain.NewestRollback(svc.core.ShardOf(red.ID.Slot), red, &back)
		if found {
			notice = svc.CanceledCardNotice(&back)
		}
		return err
	})
	return notice, err
}

// ChangeNotice is CanceledCardNotice for the rollbacks of an order change, which directly precede
// its record in the journal.
func (svc *Service) ChangeNotice(g *core.ShardGroup, change *shard.Record) (string, error) {
	for seq := change.Seq - 1; seq > 0; seq-- {
		var back shard.Record
		if ok, err := domain.Record(g, seq, &back); !ok {
			return "", err
		}
		if by, ok := back.Replaced(); !ok || by.By != change.ID {
			break
		}
		if notice := svc.CanceledCardNotice(&back); notice != "" {
			return notice, nil
		}
	}
	return "", nil
}
