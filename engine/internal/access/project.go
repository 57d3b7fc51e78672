package access

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Project reads the caller's project.
func (p *Service) Project(ctx context.Context, c core.Call) (*wire.Project, error) {
	if err := p.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	return p.renderProject(domain.ProjectOf(&c, v)), nil
}

// UpdateProject updates the project's settings. They apply to redemptions once it returns.
func (p *Service) UpdateProject(ctx context.Context, c core.Call, req *wire.ProjectUpdate) (*wire.Project, error) {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	if err := checkFixed(&c, domain.ProjectOf(&c, p.core.Catalog.View()), req); err != nil {
		return nil, err
	}
	body := &catalog.UpdateProject{Project: c.Caller.Project, RevokeQuoteTokens: req.RevokeQuoteTokens}
	if err := p.patchCurrency(ctx, &c, req.Currency, body); err != nil {
		return nil, err
	}
	if req.IdempotencySource != "" {
		body.IdempotencySource = catalog.Set(req.IdempotencySource)
	}
	if req.EmailIdentity != "" {
		body.EmailIdentity = catalog.Set(req.EmailIdentity)
	}
	switch window := req.RollbackWindowSeconds; {
	case window.Null:
		body.RollbackWindow = catalog.Clear[int64]()
	case window.Set && (window.Value < 1 || window.Value > rollbackWindowSecondsMax):
		return nil, core.Field(&c, wire.KeyInvalidPayload, "rollback_window_seconds",
			fmt.Sprintf("must be from 1 to %d, or null for no window", rollbackWindowSecondsMax))
	case window.Set:
		body.RollbackWindow = catalog.Set(window.Value * 1000)
	}
	if err := p.patchSettings(ctx, &c, req, body); err != nil {
		return nil, err
	}
	if err := p.patchApprovals(&c, req.Releases, body); err != nil {
		return nil, err
	}
	if err := patchNotGoods(&c, domain.ProjectOf(&c, p.core.Catalog.View()), req, body); err != nil {
		return nil, err
	}
	reply, err := p.core.ChangeCatalog(ctx, &c, core.OpUpdate, req, body)
	if err != nil {
		return nil, err
	}
	if err := p.core.RaiseFence(ctx, &c, reply.Fence); err != nil {
		return nil, err
	}
	return p.renderProject(p.core.Catalog.View().Project(c.Caller.Project)), nil
}

// checkFixed rejects changes to settings that are fixed at creation, or the same in all projects.
func checkFixed(c *core.Call, p *catalog.Project, req *wire.ProjectUpdate) error {
	const fixed = "is fixed when a project is created: create a new one with scrip projects create"
	if req.CaseSensitive.Or(p.CaseSensitive) != p.CaseSensitive {
		return core.Field(c, wire.KeyNotSupported, "case_sensitive", fixed)
	}
	return checkConstants(c, req)
}

// checkSettings validates the settings that do not depend on the project.
func checkSettings(c *core.Call, req *wire.ProjectUpdate) error {
	if n, ok := req.SessionsPerCustomer.Get(); ok && (n < 1 || n > coupon.SessionsPerCustomerMax) {
		return core.Field(c, wire.KeyInvalidPayload, "sessions_per_customer",
			fmt.Sprintf("must be from 1 to %d", coupon.SessionsPerCustomerMax))
	}

	if n, ok := req.GoodwillADay.Get(); ok && (n < 1 || n > money.AmountMax) {
		return core.Field(c, wire.KeyInvalidPayload, "goodwill_a_day", "must be an amount above 0, or null for none")
	}

	if n, ok := req.CardSalesADay.Get(); ok && (n < 1 || n > money.AmountMax) {
		return core.Field(c, wire.KeyInvalidPayload, "card_sales_a_day", "must be an amount above 0, or null for none")
	}

	if strings.ContainsFunc(req.DisplayName.Value, unicode.IsControl) { // used in email subjects
		return core.Field(c, wire.KeyInvalidPayload, "display_name", "is too long, or has control characters")
	}

	return nil
}

// patchSettings adds the requested limit, reservation and stacking settings to body.
func (e *Service) patchSettings(ctx context.Context, c *core.Call, req *wire.ProjectUpdate, body *catalog.UpdateProject) (err error) {
	if err := e.domain.CheckZone(c, wire.KeyInvalidPayload, "time_zone", req.TimeZone.Value); err != nil {
		return err
	}
	if err := checkSettings(c, req); err != nil {
		return err
	}
	body.DisplayName = domain.PatchOf(req.DisplayName)
	body.CardSalesADay = domain.PatchOf(req.CardSalesADay)
	body.GoodwillADay = domain.PatchOf(req.GoodwillADay)
	body.TimeZone, body.SessionsPerCustomer = domain.PatchOf(req.TimeZone), domain.PatchOf(req.SessionsPerCustomer)
	if body.PublicKeys, err = patchPublicKeys(c, req.PublicKeys); err != nil {
		return err
	}
	p := *domain.ProjectOf(c, e.core.Catalog.View())
	if req.Defaults == wire.DefaultsVoucherify && req.Defaults != p.Defaults && p.Stacking.Conflict != "" {
		body.Stacking.Conflict = catalog.Clear[string]() // Voucherify has no such rule
	}
	if err := e.patchDefaults(ctx, c, &p, req.Defaults, body); err != nil {
		return err
	}
	if body.SessionSeconds, err = patchSessionSeconds(c, &p, req.SessionTTLMax); err != nil {
		return err
	}
	rules, err := campaigns.PatchStacking(c, e.core.Catalog.View(), &p, req.StackingRules)
	if _, set := rules.NoEffect.Get(); !set {
		rules.NoEffect = body.Stacking.NoEffect
	}
	if !req.StackingRules.Value.ConflictRule.Set && !req.StackingRules.Null {
		rules.Conflict = body.Stacking.Conflict
	}
	body.Stacking = rules
	return err
}

// rollbackWindowSecondsMax is ten years.
const rollbackWindowSecondsMax = 10 * 366 * 24 * 3600

func sessionsPerCustomer(p *catalog.Project) int64 {
	return cmp.Or(p.SessionsPerCustomer, coupon.SessionsPerCustomerDefault)
}

func (e *Service) renderProject(p *catalog.Project) *wire.Project {
	out := &wire.Project{ID: p.ID, Name: p.Name, Currency: p.Currency, CaseSensitive: p.CaseSensitive, Defaults: domain.DefaultsName(p),
		EmailIdentity:     cmp.Or(p.EmailIdentity, domain.EmailAddress),
		IdempotencySource: p.IdempotencySource, RollbackWindowSeconds: wire.Cleared[int64](),
		TimeZone: domain.ZoneName(p.TimeZone), SessionsPerCustomer: sessionsPerCustomer(p), StackingRules: domain.StackingRules(p),
		GoodwillADay: wire.Cleared[int64](), CardSalesADay: wire.Cleared[int64](),
		PublicKeys: renderPublicKeys(&p.PublicKeys),
		NotGoods:   wire.NotGoods{Shipping: orEmpty(p.Shipping), Fees: orEmpty(p.Fees)},
		CreatedAt:  wire.Time(p.Created), UpdatedAt: wire.Time(p.Updated), Object: "project"}
	out.Releases, out.DisplayName = campaigns.RenderApprovalSettings(p.Releases), p.DisplayName
	out.SessionTTLMax = domain.SessionSecondsOf(p)
	out.Empty = e.isKnownEmpty(p)
	setConstants(out)
	if p.GoodwillADay != 0 {
		out.GoodwillADay = wire.Some(p.GoodwillADay)
	}
	if p.CardSalesADay != 0 {
		out.CardSalesADay = wire.Some(p.CardSalesADay)
	}
	if p.RollbackWindow != 0 {
		out.RollbackWindowSeconds = wire.Some(p.RollbackWindow / 1000)
	}
	return out
}
