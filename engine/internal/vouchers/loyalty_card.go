package vouchers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// FindProgram finds a loyalty program. Other campaigns are reported as not found.
func (svc *Service) FindProgram(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	program, err := svc.domain.FindCampaign(ctx, c, ref, role)
	if err != nil {
		return nil, err
	}
	if program.CampaignType != wire.CampaignLoyaltyProgram {
		return nil, core.Missing(c, "loyalty program", ref)
	}
	return program, nil
}

func (svc *Service) FindMember(ctx context.Context, c *core.Call, program, ref string) (*shard.Look, error) {
	ordinal := uint32(0)
	if program != "" {
		found, err := svc.FindProgram(ctx, c, program, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		ordinal = found.Ordinal
	} else if err := svc.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return nil, err
	}
	_, l, err := svc.domain.FindCode(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	if !l.View.InPoints() || ordinal != 0 && l.View.Campaign != ordinal {
		return nil, core.Missing(c, "member", ref)
	}
	return l, nil
}

func compilePoints(c *core.Call, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *tables.Spec) error {
	l := w.LoyaltyCard
	if l == nil {
		l = new(wire.LoyaltyCard)
	}
	if l.ExpirationRules.IsSet() {
		return core.Field(c, wire.KeyNotSupported, "loyalty_card.expiration_rules", "are set on the loyalty program, or per credit with POST /v1/loyalties/members/{code}/balance")
	}
	card, err := cardOf(c, l.Points, l.Balance, w.Redemption.RedeemedPoints, wire.KeyInvalidVoucher, "loyalty_card.points", "loyalty_card.balance")
	if err != nil || !card.set && campaign != nil {
		return err // if nil, the campaign's points apply
	}
	if _, err := redemption.PointsOf(c, &wire.LoyaltyCard{Points: wire.Opt[int64]{Value: card.initial, Set: card.set}}, wire.KeyInvalidVoucher, "loyalty_card"); err != nil {
		return err
	}
	card.fill(sp, money.Points.Numeric())
	return nil
}

// pointEntries maps gift card ledger types to those of loyalty cards.
var pointEntries = map[string]string{
	wire.CreditsAddition: wire.PointsAddition, wire.CreditsRemoval: wire.PointsRemoval,
	wire.CreditsRedemption: wire.PointsRedemption, wire.CreditsRefund: wire.PointsRefund, wire.PointsExpired: wire.PointsExpired,
}

func balanceType(rec *journal.Record) string {
	if rec.Currency == money.Points.Numeric() {
		return wire.BalanceLoyalty
	}
	return wire.BalanceGift
}
