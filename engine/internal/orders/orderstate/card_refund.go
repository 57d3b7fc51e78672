package orderstate

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// refundValidity is how long a customer has to spend a refund to a gift card that had expired.
const refundValidity = 90 * 24 * time.Hour

// ExtendedUntil returns the expiration that a rollback gives to an expired card.
func ExtendedUntil(rollback *journal.Record) int64 {
	return rollback.Stamp + refundValidity.Milliseconds()
}

// ExpectRefunds must precede a command that refunds redemptions, so that DeliverRefunds survives a crash.
func (svc *Service) ExpectRefunds(ctx context.Context, c *core.Call, redemptions []coupon.ID) error {
	return domain.WireError(c, svc.Cards.ExpectRefunds(ctx, c.Caller.Project, redemptions))
}

// DeliverRefunds makes the card refunds of a committed rollback, return or order change spendable. The
// leader completes what fails here, so the request still succeeds.
func (svc *Service) DeliverRefunds(ctx context.Context, g *core.ShardGroup, seq uint64) {
	rollbacks, err := rollbacksAt(g, seq)

	for i := 0; i < len(rollbacks) && err == nil; i++ {
		if rollbacks[i].Money() > 0 {
			err = svc.Cards.DeliverRefund(ctx, &rollbacks[i])
		}
	}

	if err != nil {
		svc.core.WarnThrottled("card_refund", "a refund to a gift card is not delivered yet", "record", seq, "error", err)
	}
}

// rollbacksAt returns the rollbacks of the command whose receipt is at seq.
func rollbacksAt(g *core.ShardGroup, seq uint64) ([]journal.Record, error) {
	var rec journal.Record
	if ok, err := domain.Record(g, seq, &rec); !ok {
		return nil, err
	}

	switch rec.Kind {
	case journal.KindRollback:
		return []journal.Record{rec}, nil
	case journal.KindOrderRollback, journal.KindReturn:
		children := journal.Children(nil, &rec)
		rollbacks := make([]journal.Record, len(children))

		for i, id := range children {
			if ok, err := domain.Event(g, id, &rollbacks[i]); !ok {
				return nil, err
			}
		}

		return rollbacks, nil
	}

	return rollbacksOfChange(g, &rec)
}

// rollbacksOfChange returns the rollbacks of an order change, which directly precede its record.
func rollbacksOfChange(g *core.ShardGroup, change *journal.Record) (rollbacks []journal.Record, err error) {
	for seq := change.Seq - 1; seq > 0; seq-- {
		var back journal.Record
		if ok, err := domain.Record(g, seq, &back); !ok {
			return rollbacks, err
		}

		if by, ok := back.Replaced(); !ok || by.By != change.ID {
			break
		}

		rollbacks = append(rollbacks, back)
	}

	return rollbacks, nil
}

// CardRefund describes what became of the money that a rollback put on a gift card.
type CardRefund struct {
	Notice      string
	IsMoved     bool                  // to another card
	Replacement *wire.ReplacementCard // nil unless the card was deleted
}

// DescribeCardRefund reports a refund to a card that was replaced or deleted, had expired, or whose sale was canceled.
func (svc *Service) DescribeCardRefund(rollback *journal.Record) (out CardRefund) {
	if rollback.Money() == 0 {
		return out
	}

	out.Notice = svc.canceledCardNotice(rollback)

	var l shard.Look

	query := shard.Query{Project: rollback.Project, ByPlace: true, Slot: rollback.ID.Slot, Ordinal: rollback.Ordinal}
	if err := svc.core.ShardOf(rollback.ID.Slot).State.Lookup(&query, &l); err != nil {
		svc.domain.LogOmitted(err)
		return out
	}

	if !svc.domain.IsDeleted(&l.View) {
		if l.View.Until == ExtendedUntil(rollback) {
			out.Notice = domain.JoinSentences(out.Notice, "The card had expired, and is now valid until "+coupon.FormatInstant(l.View.Until)+".")
		}

		return svc.describeForwarding(out, &l.View, rollback)
	}

	card, err := svc.Cards.ReplacementOf(rollback)
	if err != nil {
		svc.domain.LogOmitted(err)
	}

	if card != nil {
		out.IsMoved = true
		out.Replacement = &wire.ReplacementCard{VoucherID: svc.domain.VoucherID(card.Slot, card.Ordinal), Code: string(card.Code)}
		out.Notice = domain.JoinSentences(out.Notice,
			"The card was deleted, so the refund is on its replacement, "+out.Replacement.VoucherID+". Give that card's code to the customer.")
	}

	return out
}

// describeForwarding adds that a refund follows a lost card to its replacement. It omits the new code, since
// whoever paid may have stolen the old one.
func (svc *Service) describeForwarding(out CardRefund, card *tables.CodeView, rollback *journal.Record) CardRefund {
	isPreview := rollback.Seq == 0
	if !card.Disabled || card.Balance > 0 && !isPreview {
		return out
	}

	next, err := svc.Cards.SuccessorOf(card)
	if err != nil {
		svc.domain.LogOmitted(err)
	}

	if next != nil {
		out.IsMoved = true
		out.Notice = domain.JoinSentences(out.Notice,
			"The card was replaced, so the refund goes to its replacement, "+svc.domain.VoucherID(next.Slot, next.Ordinal)+
				". Check that the card's owner has that code.")
	}

	return out
}
