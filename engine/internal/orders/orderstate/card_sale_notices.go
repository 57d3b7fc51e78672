package orderstate

import (
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/journal"
)

const refundOnCanceledCard = "The refund went to a gift card whose sale was canceled. " +
	"If the buyer was refunded in full, remove it from the card."

// canceledCardNotice reports a rollback that put money on a card whose sale was cancelled.
func (svc *Service) canceledCardNotice(rollback *journal.Record) string {
	canceled, err := svc.Cards.RefundsCanceledCard(rollback)
	if err != nil { // the refund has taken effect, and the worker still emits its event
		svc.core.WarnThrottled("canceled_card", "cannot check the sale of a refunded card", "record", rollback.Seq, "error", err)
	}
	if canceled {
		return refundOnCanceledCard
	}
	return ""
}

// CancellationNotice describes the card refunds of a cancelled order.
func (svc *Service) CancellationNotice(o *ShopOrder) (string, error) {
	var rollbacks []journal.Record

	err := o.EachCode(func(red *journal.Record, _ int64, active bool) error {
		if active || red.Money() == 0 {
			return nil
		}

		var back journal.Record

		found, err := domain.NewestRollback(svc.core.ShardOf(red.ID.Slot), red, &back)
		if found {
			rollbacks = append(rollbacks, back)
		}

		return err
	})

	return svc.noticeOfRefunds(rollbacks), err
}

// ChangeNotice describes the card refunds of an order change.
func (svc *Service) ChangeNotice(g *core.ShardGroup, change *journal.Record) (string, error) {
	rollbacks, err := rollbacksOfChange(g, change)

	return svc.noticeOfRefunds(rollbacks), err
}

func (svc *Service) noticeOfRefunds(rollbacks []journal.Record) (all string) {
	for i := range rollbacks {
		if notice := svc.DescribeCardRefund(&rollbacks[i]).Notice; !strings.Contains(all, notice) {
			all = domain.JoinSentences(all, notice)
		}
	}

	return all
}
