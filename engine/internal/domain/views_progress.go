package domain

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// ViewsCover reports, without blocking, whether the views serve queries and include a record.
func (svc *Service) ViewsCover(g *core.ShardGroup, seq uint64) bool {
	return svc.Views.WaitFor(svc.noWait, g.Index, seq) == nil
}

// ViewsBuilt reports whether the views have caught up since they were opened or discarded. They
// may still lag. It is safe to call during startup.
func (svc *Service) ViewsBuilt() bool {
	opened := svc.Follow.Load()

	return opened != nil && opened.WaitFor(svc.noWait, 0, 0) == nil
}

// ViewsStalled reports whether an unreadable record holds up the views. It is safe to call during startup.
func (svc *Service) ViewsStalled() bool {
	opened := svc.Follow.Load()

	return opened != nil && opened.stalled()
}

// FlushViews makes the views durable as far as they are. It is safe to call during startup.
func (svc *Service) FlushViews() error {
	opened := svc.Follow.Load()
	if opened == nil {
		return nil
	}

	return opened.flush()
}

func canceledContext() context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()

	return ctx
}
