package orderstate

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
)

// The rollback that refunds a paid order takes back its sold gift cards and earned points. The order keeps
// its status, so that the customer can pay again, and the rollback's record marks the sale as undone
// (docs/adr/0099).

// AppendUndone adds that mark to the details of a rollback, with the gift cards that it cancels.
func (svc *Service) AppendUndone(ctx context.Context, c *core.Call, o *ShopOrder, details []byte) ([]byte, error) {
	cards, err := svc.CardsOf(o)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	// An older node would restore the cards, so only an order without any is refunded during an upgrade.
	if len(cards) == 0 && !svc.core.Features().Has(feature.UndoneSales) {
		return details, nil
	}

	var back journal.CardsBack

	for _, card := range cards {
		if !card.Ended {
			back.Count, back.Amount, back.Currency = back.Count+1, back.Amount+card.Amount, uint32(o.Sale.Currency)
		}
	}

	return journal.AppendCardsBack(journal.AppendDetail(details, journal.TagUndone, []byte{1}), back), svc.RequireUndoneSales(ctx, c)
}

// IsUndone reports whether a rollback has undone an order, and the customer has not paid again. A new
// redemption shows such a payment, as does a paid status that follows an unpaid one.
func (svc *Service) IsUndone(c *core.Call, o *ShopOrder, l *ledger.Ledger) (bool, error) {
	last, endedAt := lastEnded(l)
	if last == ledger.None || l.IsActive() {
		return false, nil
	}

	rollback, err := svc.EndOf(&l.Requests[last])
	if err != nil || !rollback.Undoes() {
		return false, domain.WireError(c, err)
	}

	writes, err := svc.Writes(c, o)
	if err != nil {
		return false, err
	}

	for _, write := range slices.Backward(writes) {
		if isPaid := write.Uses > 0; !isPaid || !endedAt.IsBefore(write) {
			return isPaid, nil
		}
	}

	return true, nil
}

// isUndoneSinceWrite reports whether a rollback has undone an order after its latest write, whose gift cards
// are then outdated.
func (svc *Service) isUndoneSinceWrite(o *ShopOrder) (bool, error) {
	records, err := o.decodeRequests()
	if err != nil {
		return false, err
	}

	for i := range records.Requests {
		request := &records.Requests[i]
		if !request.IsRolledBack() || request.Redemptions.EndedAt().IsBefore(o.Sale) {
			continue
		}

		rollback, err := svc.EndOf(request)
		if err != nil || rollback.Undoes() {
			return err == nil, err
		}
	}

	return false, nil
}

// NeedsPayment reports whether a redemption with a paid status must write the order: it is unpaid, or a
// rollback has cancelled its gift cards.
func (svc *Service) NeedsPayment(o *ShopOrder) (bool, error) {
	if !o.IsPaid() {
		return true, nil
	}

	n, err := svc.AfterReturns(o)
	if n == nil {
		return false, err
	}

	if slices.ContainsFunc(n.Held(), func(k int) bool { return n.Cards[k].Ended }) {
		return true, nil
	}

	return svc.isUndoneSinceWrite(o)
}

// applyRollbacks cancels the stored cards that a rollback has taken back. It reports whether the order is
// still undone.
func (s *cardSale) applyRollbacks(ch *OrderWrite, was *ShopOrder) (isUndone bool, err error) {
	if len(s.was) == 0 {
		return false, nil
	}

	if ch.followsUndo, err = s.e.isUndoneSinceWrite(was); err != nil {
		return false, err
	}

	if ch.followsUndo {
		endAll(s.was)
	}

	l, err := was.Ledger()
	if err != nil {
		return false, err
	}

	return s.e.IsUndone(s.c, was, l)
}

func endAll(cards []journal.SoldCard) {
	for k := range cards {
		cards[k].Ended = true
	}
}
