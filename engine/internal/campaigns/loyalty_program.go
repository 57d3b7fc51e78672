package campaigns

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// compileProgram validates the settings specific to loyalty programs.
func compileProgram(c *core.Call, req *wire.CampaignCreate, p *catalog.Publishing) (err error) {
	isProgram := req.Voucher != nil && req.Voucher.Type == wire.VoucherLoyalty
	if p.AutoJoin = req.AutoJoin; p.AutoJoin && !isProgram {
		return core.Field(c, wire.KeyNotSupported, "auto_join", domain.OnlyOfPrograms)
	}
	p.Tiers, err = domain.CompileTiersExpiration(c, isProgram, req.TiersExpiration)
	return err
}

// patchProgram adds those settings to an update and returns the requested card template. Unchanged
// values are omitted, because clients echo them.
func patchProgram(c *core.Call, m *catalog.Campaign, req *wire.CampaignUpdate, body *catalog.UpdateCampaign) (*wire.CampaignVoucher, error) {
	isProgram := m.Voucher.Type == wire.VoucherLoyalty || m.Ordinal == noCampaign
	if on, requested := req.AutoJoin.Get(); requested && on != m.AutoJoin {
		if !isProgram {
			return nil, core.Field(c, wire.KeyNotSupported, "auto_join", domain.OnlyOfPrograms)
		}
		body.AutoJoin = catalog.Set(on)
	}
	switch stored, err := domain.CompileTiersExpiration(c, isProgram, &req.TiersExpiration.Value); {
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
		return nil, core.Field(c, wire.KeyNotSupported, "loyalty_card", domain.OnlyOfPrograms)
	case req.Voucher != nil:
		return nil, core.Field(c, wire.KeyInvalidCampaignParams, "loyalty_card", "cannot be combined with voucher, which has its own value")
	}
	return &wire.CampaignVoucher{LoyaltyCard: req.LoyaltyCard}, nil
}
