package automation

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// salesFollower processes card sales, returns and rollbacks.
func (p *project) salesFollower() *follower.Follower {
	return follower.New(p.core, p.cursor(ordersCursor, journal.KindSale, journal.KindReturn, journal.KindRollback, journal.KindOrderRollback), follower.Consumer{
		Wants:  func(rec *journal.Record) bool { return rec.Project == p.ordinal && mayAffectSoldCards(rec) },
		Sync:   p.customers.AwaitViews,
		Keys:   p.saleKeys,
		Handle: p.inLane((*project).settleRecord),
	})
}

func mayAffectSoldCards(rec *journal.Record) bool {
	switch rec.Kind {
	case journal.KindSale:
		return journal.HasField(rec.Details, journal.TagCards)
	case journal.KindRollback:
		return isCardRefund(rec) || endsCards(rec)
	case journal.KindOrderRollback:
		return endsCards(rec)
	default:
		return true
	}
}

func endsCards(rollback *journal.Record) bool {
	return journal.HasField(rollback.Details, journal.TagCardsBack)
}

// isCardRefund reports whether rec pays money onto a card. That card's order sold no gift cards.
func isCardRefund(rec *journal.Record) bool {
	return rec.Kind == journal.KindRollback && rec.Money() > 0
}

// saleKeys returns a refunded card, or else the record's order with its customer and physical cards.
func (p *project) saleKeys(rec *journal.Record) ([]follower.Key, error) {
	if isCardRefund(rec) {
		return []follower.Key{follower.CardKey(rec.ID.Slot, rec.Ordinal)}, nil
	}

	head, err := follower.OrderHead(p.core, rec)
	if err != nil {
		return nil, err
	}

	keys := append(follower.CustomerKeys(p.core, head.Customer), follower.OrderKey(head))

	found, err := p.domain.Views.Order(p.ordinal, head.OrderName())
	if err != nil || found.Sale == (views.Ref{}) {
		return keys, err
	}

	latest, err := follower.Stored(p.core, found.Sale) // it also lists the cards of removed lines
	if err != nil {
		return nil, err
	}

	cards, err := latest.Cards()
	for i := range cards {
		keys = appendPhysicalCard(keys, &cards[i])
	}

	return keys, err
}

func appendPhysicalCard(keys []follower.Key, sold *journal.SoldCard) []follower.Key {
	for _, blank := range sold.Blank {
		keys = append(keys, follower.CardKey(blank.Slot, blank.Ordinal))
	}

	return keys
}

func (p *project) settleRecord(ctx context.Context, rec *journal.Record) error {
	if isCardRefund(rec) {
		return p.reportRefund(ctx, rec)
	}

	head, err := follower.OrderHead(p.core, rec)
	if err != nil || !follower.HasOrder(head) {
		return err
	}

	return p.settleOrder(ctx, p.core.Secret.FormatID(coupon.PrefixOrder, head.OrderID()))
}
