package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

const (
	progressInterval = 5 * time.Second
	// rejectionsMax consecutive rejected probes abort the benchmark.
	rejectionsMax = 6
	// writeProbeTimeout cuts the client's retries short.
	writeProbeTimeout = 3 * time.Second
)

// awaitCodes runs makeCodes and reports progress. It aborts if the server keeps rejecting writes,
// for example on a full disk, since the job would wait indefinitely.
func (b *bench) awaitCodes(ctx context.Context, s *Set, makeCodes func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- makeCodes(ctx) }()
	ticker := time.NewTicker(progressInterval)
	defer ticker.Stop()
	start := time.Now()
	for declines := 0; ; {
		select {
		case err := <-done:
			return err
		case <-ticker.C:
		}
		reason := s.probeWritable(ctx, b.Target.Admin)
		if reason == nil {
			declines = 0
			b.Say("still creating %d codes for %s after %v", s.Count, s.Campaign, time.Since(start).Round(time.Second))
			continue
		}
		declines++
		b.Say("no codes for %s after %v; the server is rejecting writes: %v", s.Campaign, time.Since(start).Round(time.Second), reason)
		if declines == rejectionsMax {
			cancel()
			<-done // only reports the cancellation
			return fmt.Errorf("%s still lacks its %d codes after %v; the server is rejecting writes: %w",
				s.Campaign, s.Count, time.Since(start).Round(time.Second), reason)
		}
	}
}

// probeWritable returns nil if the server accepts writes. It probes by creating a duplicate campaign,
// which has no effect.
func (s *Set) probeWritable(ctx context.Context, a Admin) error {
	ctx, cancel := context.WithTimeout(ctx, writeProbeTimeout)
	defer cancel()
	err := a.CreateCampaign(ctx, s.campaign())
	var response *wire.Error
	switch {
	case !errors.As(err, &response):
		return err
	case response.Key == wire.KeyDuplicateFound:
		return nil
	}
	return response // without the client's attempts
}
