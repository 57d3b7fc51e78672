package orders

import (
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// UnspendableNotice explains why a card's balance cannot currently be spent, or returns "".
func (svc *Service) UnspendableNotice(v *tables.CodeView) string {
	var reasons, remedies []string
	addIf := func(is bool, against, remedy string) {
		if is {
			reasons, remedies = append(reasons, against), append(remedies, remedy)
		}
	}
	now := svc.core.Clock.UnixMilli()
	addIf(v.Disabled, "it is disabled", "it is enabled")
	addIf(v.Until <= now, "it expired at "+coupon.FormatInstant(v.Until), "its expiration date is extended")
	addIf(v.Limit != tables.Unlimited && v.Used >= v.Limit, "it was redeemed "+domain.FormatTimes(v.Used)+" and can be redeemed only "+domain.FormatTimes(v.Limit), "its limit is raised")
	m := svc.core.Catalog.View().Campaign(v.Campaign)
	forHolder := v.Mask&tables.SpecHolderOnly != 0 || m != nil && m.Voucher.HolderOnly
	addIf(forHolder && v.Holder == (coupon.ID{}), "it is restricted to its owner but has none", "it is assigned to a customer")
	if m != nil {
		addIf(!m.Active, "its campaign is disabled", "the campaign is enabled")
		addIf(domain.CampaignEndOf(v, m) <= now, "its campaign ended at "+coupon.FormatInstant(m.End), "the campaign is extended")
	}
	if len(reasons) == 0 {
		return ""
	}
	return "The balance cannot be spent: " + strings.Join(reasons, ", and ") + ". It becomes available once " + strings.Join(remedies, " and ") + "."
}

// describeRefund describes the card that a rollback or return credited. replacement is nil unless it was
// a deleted gift card.
func (svc *Service) describeRefund(g *core.ShardGroup, rec *journal.Record) (notice string, replacement *wire.ReplacementCard) {
	if rec.Gift == 0 {
		return "", nil
	}

	refund := svc.orderState.DescribeCardRefund(rec)
	if refund.IsMoved {
		return refund.Notice, refund.Replacement
	}

	var l shard.Look
	if err := g.State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &l); err != nil {
		svc.domain.LogOmitted(err)
		return "", nil
	}

	isMoneyPreview := rec.Seq == 0 && rec.Money() > 0
	isDeleted := !l.View.Found || svc.domain.IsDeleted(&l.View)

	switch {
	case isDeleted && isMoneyPreview:
		return "The card was deleted, so the refund goes to a replacement.", nil
	case isDeleted:
		return "The balance cannot be spent: the card was deleted.", nil
	case isMoneyPreview && domain.CodeExpiry(&l.View, svc.core.Catalog.View().Campaign(l.View.Campaign)) <= svc.core.Clock.UnixMilli():
		return domain.JoinSentences(refund.Notice, "The card has expired, so the refund extends it."), nil
	}

	return domain.JoinSentences(refund.Notice, svc.UnspendableNotice(&l.View)), nil
}
