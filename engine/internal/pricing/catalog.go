package pricing

import (
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Catalog is one immutable version of a project's catalog.
type Catalog struct {
	View    catalog.View
	Project *catalog.Project
	Decoded Decoded
}

// Decoded supplies the decoded forms of catalog data, which are cached between requests.
type Decoded interface {
	saleterms.Decoded

	// RulesOf returns nil for a rule that is nil or unreadable.
	RulesOf(rule *catalog.ValidationRule) *discount.Rules
	HierarchyOf(category *catalog.Document) int64
}

// ZoneOf returns the time zone of a campaign, or the project's if that is nil.
func (c *Catalog) ZoneOf(campaign *catalog.Campaign) *time.Location {
	return c.Decoded.ZoneOf(c.Project, campaign)
}
