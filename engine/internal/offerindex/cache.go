package offerindex

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/viewcache"
	"github.com/scrip-engine/scrip/promo"
)

// Cache holds the newest index of each project.
type Cache = viewcache.Cache[Index, *Index]

// ruleCompiler returns false for a nil or unreadable rule.
type ruleCompiler func(*catalog.ValidationRule) (*promo.Rules, bool)

// NewCache returns an empty cache.
func NewCache(d *domain.Service, compile ruleCompiler) *Cache {
	return &Cache{Empty: func(project uint32) *Index {
		return &Index{domain: d, compile: compile, project: project, sharedTables: newTables()}
	}}
}
