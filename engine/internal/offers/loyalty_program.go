package offers

import (
	"bytes"
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// FindProgram finds a loyalty program. Other campaigns are reported as not found.
func (svc *Offers) FindProgram(ctx context.Context, c *core.Call, ref, role string) (*catalog.Campaign, error) {
	program, err := svc.FindCampaign(ctx, c, ref, role)
	if err != nil {
		return nil, err
	}
	if program.CampaignType != wire.CampaignLoyaltyProgram {
		return nil, core.Missing(c, "loyalty program", ref)
	}
	return program, nil
}

func (svc *Offers) FindMember(ctx context.Context, c *core.Call, program, ref string) (*shard.Look, error) {
	of := uint32(0)
	if program != "" {
		found, err := svc.FindProgram(ctx, c, program, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		of = found.Ordinal
	} else if err := svc.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return nil, err
	}
	_, l, err := svc.FindCode(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	if !l.View.InPoints() || of != 0 && l.View.Campaign != of {
		return nil, core.Missing(c, "member", ref)
	}
	return l, nil
}

const onlyOfPrograms = "is only allowed in campaigns of type " + wire.CampaignLoyaltyProgram

// compileProgram validates the settings specific to loyalty programs.
func compileProgram(c *core.Call, req *wire.CampaignCreate, p *catalog.Publishing) (err error) {
	isProgram := req.Voucher != nil && req.Voucher.Type == wire.VoucherLoyalty
	if p.AutoJoin = req.AutoJoin; p.AutoJoin && !isProgram {
		return core.Field(c, wire.KeyNotSupported, "auto_join", onlyOfPrograms)
	}
	p.Tiers, err = compileTiersExpiration(c, isProgram, req.TiersExpiration)
	return err
}

// patchProgram adds those settings to an update and returns the requested card template. Unchanged
// values are omitted, because clients echo them and older nodes do not support them.
func patchProgram(c *core.Call, m *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) (*wire.CampaignVoucher, error) {
	isProgram := m.Voucher.Type == wire.VoucherLoyalty || m.Ordinal == noCampaign
	if on, requested := req.AutoJoin.Get(); requested && on != m.AutoJoin {
		if !isProgram {
			return nil, core.Field(c, wire.KeyNotSupported, "auto_join", onlyOfPrograms)
		}
		body.AutoJoin = catalog.Set(on)
	}
	switch stored, err := compileTiersExpiration(c, isProgram, &req.TiersExpiration.Value); {
	case err != nil:
		return nil, err
	case !req.TiersExpiration.Set || bytes.Equal(stored, m.Tiers):
	case stored == nil:
		body.Tiers = catalog.Clear[json.RawMessage]()
	default:
		body.Tiers = catalog.Set(stored)
	}
	switch {
	case req.LoyaltyCard == nil || *req.LoyaltyCard == wire.LoyaltyCard{}:
		return req.Voucher, nil
	case !isProgram:
		return nil, core.Field(c, wire.KeyNotSupported, "loyalty_card", onlyOfPrograms)
	case req.Voucher != nil:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "loyalty_card", "cannot be combined with voucher, which has its own value")
	}
	return &wire.CampaignVoucher{LoyaltyCard: req.LoyaltyCard}, nil
}
