package access

import (
	"context"
	"errors"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// patchCurrency adds a new currency to body. Most stored amounts name no currency, so only an empty
// project can change it.
func (p *Service) patchCurrency(ctx context.Context, c *core.Call, requested string, body *catalog.UpdateProject) error {
	project := domain.ProjectOf(c, p.core.Catalog.View())
	if requested == "" || strings.EqualFold(requested, project.Currency) {
		return nil
	}

	if err := p.customers.AwaitViews(ctx); err != nil {
		return domain.ViewError(c, err)
	}

	isEmpty, err := p.isEmpty(project)
	if err != nil {
		return domain.ViewError(c, err)
	}

	if !isEmpty {
		return core.Field(c, wire.KeyNotSupported, "currency", "cannot be changed once the project has data")
	}

	currency, err := money.ParseCurrency(requested)
	if err != nil {
		return core.Field(c, wire.KeyInvalidPayload, "currency", err.Error())
	}

	body.Currency = catalog.Set(currency.String())

	return nil
}

// isEmpty reports whether a project has no data, as far as the views have indexed it.
func (p *Service) isEmpty(project *catalog.Project) (bool, error) {
	if p.core.Catalog.View().HasData(project) {
		return false, nil
	}

	counts, _, err := p.domain.Views.ProjectCounts(project.Ordinal)
	if err != nil || counts != (views.Counts{}) {
		return false, err
	}

	for _, kind := range [...]views.ListKind{views.Customers, views.Orders} {
		page, err := p.domain.Views.List(views.ListQuery{Kind: kind, Project: project.Ordinal, Limit: 1})
		if err != nil || len(page.Refs) > 0 {
			return false, err
		}
	}

	return true, nil
}

// isKnownEmpty is isEmpty for reading the settings, which must also work while the views are rebuilt.
func (p *Service) isKnownEmpty(project *catalog.Project) bool {
	isEmpty, err := p.isEmpty(project)
	if err != nil && !errors.Is(err, views.ErrNotReady) {
		p.core.WarnThrottled("project-empty", "failed to check whether a project has data", "project", project.Name, "error", err)
	}

	return isEmpty
}
