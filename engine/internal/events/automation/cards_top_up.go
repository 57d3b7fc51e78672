package automation

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// TopUpCard sells credit for a gift card that is in use, within the amounts of its product and the seller's daily
// limit. It is idempotent by source ID.
func (s *Service) TopUpCard(ctx context.Context, c core.Call, ref string, req *wire.CardTopUp) (*wire.BalanceResponse, error) {
	if err := s.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}

	if wire.Unnamed(req.SourceID) {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "source_id", "is required: it identifies the sale and makes retries safe")
	}

	p := s.project(c.Caller.Project)
	at, closed := s.core.LocationOf(&c, s.core.Catalog.View())

	admit := func(card *tables.CodeView) error {
		if closed != nil {
			return closed
		}

		return p.admitTopUp(ctx, &c, card, req)
	}

	change := &wire.BalanceChange{Amount: wire.Some(req.Amount), SourceID: req.SourceID}

	return s.vouchers.ChangeSoldBalance(ctx, c, ref, change, vouchers.Sale{At: at, Admit: admit})
}

func (p *project) admitTopUp(ctx context.Context, c *core.Call, card *tables.CodeView, req *wire.CardTopUp) error {
	_, terms, err := p.productOfCard(ctx, c, p.core.Catalog.View().Campaign(card.Campaign), req.Amount)
	if err != nil {
		return err
	}

	switch {
	case card.Issued == 0 && card.Balance == 0:
		return core.Fail(c, wire.KeyInvalidVoucher, "The card is blank: activate it instead")
	case card.Disabled:
		return core.Fail(c, wire.KeyVoucherDisabled, "")
	case card.Until <= p.core.Clock.UnixMilli():
		return core.Fail(c, wire.KeyVoucherExpired, "")
	}

	if err := checkCardAmount(c, card, terms, req.Amount); err != nil {
		return err
	}

	name := p.core.FingerprintOf(core.OpBalance, fmt.Append(nil, card.Slot, card.Ordinal, req.Amount), []byte(req.SourceID))

	return p.orderState.ChargeTopUp(ctx, c, p.settings(), name, req.Amount)
}
