package vouchers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A retry gets the stored outcome regardless of the current state (P3). The state machines check
// receipts first, but the engine's own prechecks may fail on a retry. They therefore neither reject
// nor write before looking for the receipt. Only the state machine decides whether a command takes
// effect.

// CampaignForJob finds a job's campaign. A keyed retry also finds one deleted since, through the
// catalog's receipt.
func (svc *Service) CampaignForJob(ctx context.Context, c *core.Call, ref, kind string) (*catalog.Campaign, error) {
	campaign, err := svc.domain.FindCampaign(ctx, c, ref, core.RoleUser)
	if err == nil && offerterms.IsPromotion(campaign) {
		return nil, domain.ErrPromotionHasNoCodes(c)
	}
	if c.Key == "" || !core.IsKey(err, wire.KeyNotFound) {
		return campaign, err
	}
	gone, ok := svc.core.Catalog.View().CampaignOfKey(c.Caller.Project, kind, svc.callersKey(c, core.OpJob), ref)
	if !ok {
		return nil, err
	}
	return gone, nil
}

// replayVoucher replays a code's receipt with the code's current state, or returns a key conflict.
func (svc *Service) replayVoucher(c *core.Call, g *core.ShardGroup, rec *journal.Record, fingerprint uint64) (*wire.Voucher, error) {
	if err := domain.SameRequest(c, rec, fingerprint); err != nil {
		return nil, err
	}
	return svc.voucherAt(c, g, rec.ID.Slot, rec.Ordinal)
}
