package render

import (
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
)

// Service converts stored objects to API objects.
type Service struct {
	core   *core.Core
	domain *domain.Service

	Buffers sync.Pool // of *Buffer

	lastLargeOrder atomic.Pointer[largeOrder]
}

// New returns the service of one engine.
func New(c *core.Core, d *domain.Service) *Service {
	return &Service{core: c, domain: d}
}
