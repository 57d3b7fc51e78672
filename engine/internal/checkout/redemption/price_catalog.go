package redemption

import (
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// CatalogAt returns a version of a project's catalog, with the engine's caches.
func (svc *Service) CatalogAt(v catalog.View, p *catalog.Project) pricing.Catalog {
	return pricing.Catalog{View: v, Project: p, Decoded: decodedCatalog{svc}}
}

// decodedCatalog is the engine's pricing.Decoded.
type decodedCatalog struct{ svc *Service }

func (d decodedCatalog) ZoneOf(p *catalog.Project, c *catalog.Campaign) *time.Location {
	return d.svc.domain.ZoneOf(p, c)
}

func (d decodedCatalog) ZoneOfProject(p *catalog.Project) *time.Location {
	return d.svc.domain.ZoneOfProject(p)
}

func (d decodedCatalog) ProductsAt(v catalog.View, project uint32) *productindex.Index {
	return d.svc.domain.ProductsAt(v, project)
}

func (d decodedCatalog) RulesOf(rule *catalog.ValidationRule) *discount.Rules {
	rules, _ := d.svc.Rules.Of(rule) // nil if it is unreadable

	return rules
}

func (decodedCatalog) HierarchyOf(category *catalog.Document) int64 {
	return domain.RenderCategory(category).Hierarchy
}

// ItemAt resolves an order line for evaluating rules at a given time.
func (svc *Service) ItemAt(project uint32, item *wire.OrderItem, at int64) discount.Item {
	v := svc.core.Catalog.View()

	return pricing.NewItemList(svc.CatalogAt(v, v.Project(project)), []wire.OrderItem{*item}, at).Order.Items[0]
}

// IsMerchandise reports whether a line is neither shipping, a fee nor a gift card that the order sells.
func (svc *Service) IsMerchandise(project uint32, item *wire.OrderItem) bool {
	v := svc.core.Catalog.View()
	product := svc.domain.LineProduct(v, project, item)

	return orderlines.IsMerchandise(v.Project(project), &product, item)
}
