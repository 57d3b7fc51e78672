package campaigns

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// compileJoinBy returns the sign-up deadline of a new campaign, or 0.
func (svc *Service) compileJoinBy(c *core.Call, p *catalog.Project, req *wire.CampaignCreate) (int64, error) {
	campaign := &catalog.Campaign{TimeZone: req.TimeZone, Start: int64(req.StartDate)}
	campaign.JoinBy = svc.resolveDeadline(p, campaign, req.JoinBy)

	campaign.Voucher.Type = wire.VoucherDiscount
	if req.Voucher != nil {
		campaign.Voucher.Type = req.Voucher.Type
	}

	return campaign.JoinBy, checkJoinBy(c, campaign)
}

// patchJoinBy adds a change of the sign-up deadline to body, which must already contain the
// requested dates and time zone. An unchanged deadline is left out.
func (svc *Service) patchJoinBy(c *core.Call, m *catalog.Campaign, requested wire.Opt[wire.Time], body *catalog.UpdateCampaign) error {
	project := domain.ProjectOf(c, svc.core.Catalog.View())

	deadline := svc.resolveDeadline(project, body.On(m), requested.Or(0))
	if requested.Set && deadline != m.JoinBy {
		body.JoinBy = catalog.Set(deadline)
	}

	return checkJoinBy(c, body.On(m))
}

// resolveDeadline interprets a date without a time as it would an expiration date.
func (svc *Service) resolveDeadline(p *catalog.Project, m *catalog.Campaign, deadline wire.Time) int64 {
	svc.domain.ResolveDates(p, m, new(wire.Time), &deadline)

	return int64(deadline)
}

func checkJoinBy(c *core.Call, m *catalog.Campaign) error {
	switch {
	case m.JoinBy == 0:
		return nil
	case m.Voucher.Type != wire.VoucherDiscount:
		return core.Field(c, wire.KeyInvalidCampaignParams, "join_by", "does not apply to codes of type "+m.Voucher.Type)
	case m.JoinBy <= m.Start:
		return core.Field(c, wire.KeyInvalidCampaignParams, "join_by", "must be after start_date")
	}

	return nil
}
