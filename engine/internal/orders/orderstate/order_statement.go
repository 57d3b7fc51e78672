package orderstate

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// sharesMax bounds the shares of one order, which can have 658 offers on each of 500 lines.
const sharesMax = 20_000

// RenderStatement adds an order's version, and each line's share of each offer and card.
func (svc *Service) RenderStatement(o *ShopOrder, out *wire.OrderCalculated) error {
	l, err := o.Ledger()
	if err != nil {
		return err
	}

	out.Version = l.Revision()

	if len(out.Items) != len(l.Lines) {
		return nil
	}

	statement := lineShares{items: out.Items, kept: l.Kept()}
	shares := l.RefundShares(coinOf(out.Currency))

	for i := range l.Requests {
		for _, redemption := range o.Stored(i).Children {
			if share, isActive := shares[redemption.ID]; isActive {
				statement.addRedemption(svc.offerShare(&redemption), share)
			}
		}
	}

	for _, unredeemed := range l.KeptOverLimit(&statement.kept) {
		offer := wire.OfferShare{Type: wire.ShareUnredeemed}
		if unredeemed.Code == ledger.Goodwill {
			offer.Type = wire.ShareRefund
		}

		statement.addRedemption(offer, ledger.Share{Lines: unredeemed.Shares})
	}

	if statement.count > sharesMax {
		for i := range out.Items {
			out.Items[i].Shares = nil
		}

		out.Notice = domain.JoinSentences(out.Notice, fmt.Sprintf("The lines have no shares, because there are more than %d.", sharesMax))
	}

	return nil
}

// offerShare identifies a redemption by names that reveal no code.
func (svc *Service) offerShare(redemption *journal.Record) wire.OfferShare {
	offer := wire.OfferShare{Type: wire.ShareDiscount, RedemptionID: svc.domain.RedemptionID(redemption.ID)}
	if isCardPayment(*redemption) {
		offer.Type = wire.SharePayment
	}

	if campaign := svc.core.Catalog.View().Campaign(redemption.Campaign); campaign != nil {
		offer.CampaignID = campaign.ID
	}

	return offer
}

// lineShares puts shares on the lines of a response.
type lineShares struct {
	items []wire.OrderItemCalculated // by ledger line
	kept  ledger.Kept
	count int
}

func (s *lineShares) addRedemption(offer wire.OfferShare, share ledger.Share) {
	amounts := make([]int64, len(s.items))
	for i, line := range s.kept.Lines {
		amounts[line] = share.Lines[i]
	}

	for i, amount := range share.ChargedGifts {
		if line := s.kept.ChargedGifts[i].Line; line != ledger.None {
			amounts[line] += amount
		}
	}

	for _, gift := range share.FreeGifts {
		if gift.Line != ledger.None {
			amounts[gift.Line] += gift.FreeCost()
		}
	}

	for line, amount := range amounts {
		if amount > 0 && s.count <= sharesMax {
			offer.Amount = amount
			s.items[line].Shares = append(s.items[line].Shares, offer)
			s.count++
		}
	}
}
