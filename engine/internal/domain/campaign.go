package domain

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) FindCampaign(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	if err := svc.core.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	campaign, ok := v.CampaignByRef(c.Caller.Project, ref)
	if !ok {
		return nil, core.Missing(c, "campaign", ref)
	}
	return campaign, nil
}

func PatchOf[T any](w wire.Opt[T]) catalog.Patch[T] {
	switch {
	case w.Set && w.Null:
		return catalog.Clear[T]()
	case w.Set:
		return catalog.Set(w.Value)
	}
	return catalog.Patch[T]{}
}

// CountCodes counts the codes that a campaign has.
func (svc *Service) CountCodes(campaign *catalog.Campaign) (n int64) {
	if campaign == nil {
		return 0
	}
	for _, g := range svc.core.Shards {
		info, _ := g.State.Campaign(campaign.Ordinal)
		n += info.Codes
	}
	return n
}

// IsShared reports whether a campaign has one code that all customers share.
func IsShared(c *catalog.Campaign) bool {
	return c.Type == wire.CampaignStandalone && len(c.Referral) == 0 && c.Voucher.Type == wire.VoucherDiscount && c.Voucher.Quantity != 1 && !c.Voucher.HolderOnly
}

// LocationIDs returns the store and register IDs of a location; "" means none.
func LocationIDs(v catalog.View, at journal.Spot) (store, register string) {
	if at.Branch == 0 {
		return "", ""
	}
	if d := v.Document(at.Branch); d != nil {
		store = d.ID
	}
	if d := v.Document(at.Till); d != nil {
		register = d.ID
	}
	return store, register
}

// ReferralProgramOf returns a campaign's referral program, or nil.
func ReferralProgramOf(c *catalog.Campaign) *wire.ReferralProgram {
	out := new(wire.ReferralProgram)
	if c == nil || len(c.Referral) == 0 || json.Unmarshal(c.Referral, out) != nil {
		return nil
	}
	return out
}

// ErrPromotionHasNoCodes returns the error for adding codes to a promotion.
func ErrPromotionHasNoCodes(c *core.Call) *wire.Error {
	return core.Field(c, wire.KeyInvalidVoucher, "campaign", "is a promotion, which has tiers and no vouchers")
}

const OnlyOfPrograms = "is only allowed in campaigns of type " + wire.CampaignLoyaltyProgram
