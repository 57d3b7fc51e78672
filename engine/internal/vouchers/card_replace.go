package vouchers

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// This file supports replacing a lost gift card.

// ReplacementCardRequest returns a request for an empty card with the same terms as card.
func (svc *Service) ReplacementCardRequest(card *tables.CodeView) (*wire.VoucherCreate, error) {
	v := svc.core.Catalog.View()
	p, shown := v.Project(card.Project), svc.render.FullVoucher(v, card)
	w := &wire.VoucherCreate{Type: wire.VoucherGift, CampaignID: shown.CampaignID, DrawPIN: shown.HasPIN,
		Gift:     &wire.Gift{Amount: wire.Some[int64](0), Currency: money.Currency(card.Currency).String(), Origin: domain.OriginNames[card.Mask.Origin()]},
		Category: string(card.Category), AdditionalInfo: string(card.Info), Metadata: card.Metadata,
		HolderOnly: wire.Some(card.Mask&tables.SpecHolderOnly != 0)}
	if card.From != tables.AlwaysFrom {
		w.StartDate = wire.Time(card.From)
	}
	w.ExpirationDate = svc.replacementExpiry(card)
	if m := v.Campaign(card.Campaign); m == nil || m.Deleted != 0 {
		w.CampaignID = ""
	}
	if w.Redemption.Quantity = wire.Cleared[int64](); card.Limit != tables.Unlimited {
		w.Redemption.Quantity = wire.Some(max(1, card.Limit-card.Used))
	}
	if card.PerCustomer != 0 {
		w.Redemption.PerCustomer = wire.Some(card.PerCustomer)
	}
	added, err := svc.isAddedByHolder(card, shown.CampaignID)
	if err != nil {
		return nil, err
	}
	// the owner may have been erased
	if shown.HolderID != "" && !added && svc.domain.FindCustomer(p, shown.HolderID, new(tables.CustomerView)) {
		w.HolderID = shown.HolderID
	}
	if d := svc.render.TermsOf(v, p, card.Code); d != nil {
		if own, ok := svc.domain.Terms.Of(d); ok {
			if own.Rule != "" {
				w.ValidationRules = []string{own.Rule}
			}
			if own.CompiledSchedule != nil {
				w.Schedule = shown.Schedule
			}
		}
	}
	return w, nil
}

// yearsWithoutExpiry dates a card that must outlive its campaign's end, which only an own date can do.
const yearsWithoutExpiry = 100

// replacementExpiry returns the own expiration that makes a new card last as long as card, or 0.
func (svc *Service) replacementExpiry(card *tables.CodeView) wire.Time {
	campaign := svc.core.Catalog.View().Campaign(card.Campaign)
	expiry := domain.CodeExpiry(card, campaign)

	campaignEnd := int64(tables.AlwaysUntil)
	if campaign != nil && campaign.Deleted == 0 && campaign.End != 0 {
		campaignEnd = campaign.End
	}

	switch {
	case card.Until == tables.AlwaysUntil && expiry == campaignEnd:
		return 0
	case expiry == tables.AlwaysUntil:
		return wire.Time(time.UnixMilli(card.Created).UTC().AddDate(yearsWithoutExpiry, 0, 0).UnixMilli())
	}

	return wire.Time(expiry)
}

// TransferBalance atomically moves a disabled card's whole balance to another card. It is idempotent.
func (svc *Service) TransferBalance(ctx context.Context, c *core.Call, from, to *tables.CodeView, reason string) error {
	q := shard.Transfer{Project: to.Project, Ordinal: to.Ordinal, FromSlot: from.Slot, FromOrdinal: from.Ordinal, Replaces: true,
		Details: svc.domain.AppendActor(journal.AppendDetail(nil, journal.TagReason, []byte(reason)), c)}
	reply, err := svc.domain.ProposeChange(ctx, c, svc.core.ShardOf(to.Slot), nil, func(index uint64) []byte {
		return shard.AppendTransfer(svc.core.Command(c, journal.KindTransfer, to.Slot, core.Identity{}, index), &q)
	})
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.LookAgain: // enabled concurrently
		return core.ConcurrentModification(c)
	case reply.Outcome != coupon.OK:
		return core.Declined(c, reply.Outcome, "")
	case reply.Seq == 0: // nothing was left to move
		return nil
	}
	for _, seq := range [...]uint64{reply.Seq - 1, reply.Seq} { // adjacent records, since money has no expiring lots
		out, of, err := svc.RenderBalance(c, svc.core.ShardOf(to.Slot), seq)
		if err != nil { // the money has moved
			svc.domain.LogAuditDeferred(err)
			continue
		}
		svc.auditOwnBalanceChange(ctx, c, of, out)
	}
	return nil
}
