package offerindex

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/viewcache"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
)

// Cache holds the newest index of each project.
type Cache = viewcache.Cache[Index, *Index]

// ruleCompiler returns false for a nil or unreadable rule.
type ruleCompiler func(*catalog.ValidationRule) (*discount.Rules, bool)

// NewCache returns an empty cache.
func NewCache(d *domain.Service, compile ruleCompiler) *Cache {
	return &Cache{Empty: func(project uint32) *Index {
		return &Index{domain: d, compile: compile, project: project, sharedTables: newTables()}
	}}
}
