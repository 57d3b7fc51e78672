package server

import (
	"context"

	"github.com/scrip-engine/scrip/internal/server/otlp"
	"github.com/scrip-engine/scrip/internal/sys/tracing"
)

// startTracing returns nil if tracing is off. An invalid configuration does not prevent startup,
// because platforms often set OTEL_* variables for every container.
func (s *server) startTracing(ctx context.Context) tracing.Tracer {
	tracer, stop, err := otlp.Start(ctx, s.settings.Version, s.settings.NodeID, s.log)
	if err != nil {
		s.log.Error("tracing is disabled", "error", err)
	} else if tracer != nil {
		s.log.Info("tracing is enabled")
	}
	s.stopTracing = stop
	return tracer
}
