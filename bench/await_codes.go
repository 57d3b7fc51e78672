package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

const (
	quietMost = 5 * time.Second
	// refusalsMost consecutive rejected probes abort the benchmark.
	refusalsMost = 6
	// lookTimeout cuts the client's retries short.
	lookTimeout = 3 * time.Second
)

// awaitCodes runs makeCodes and reports progress. It aborts if the server keeps rejecting writes,
// for example on a full disk, since the job would wait indefinitely.
func (b *bench) awaitCodes(ctx context.Context, s *Set, makeCodes func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- makeCodes(ctx) }()
	looks := time.NewTicker(quietMost)
	defer looks.Stop()
	began := time.Now()
	for refusals := 0; ; {
		select {
		case err := <-done:
			return err
		case <-looks.C:
		}
		why := s.refused(ctx, b.Target.Admin)
		if why == nil {
			refusals = 0
			b.Say("still creating %d codes for %s after %v", s.Count, s.Campaign, time.Since(began).Round(time.Second))
			continue
		}
		refusals++
		b.Say("no codes for %s after %v; the server is rejecting writes: %v", s.Campaign, time.Since(began).Round(time.Second), why)
		if refusals == refusalsMost {
			cancel()
			<-done // only reports the cancellation
			return fmt.Errorf("%s still lacks its %d codes after %v; the server is rejecting writes: %w",
				s.Campaign, s.Count, time.Since(began).Round(time.Second), why)
		}
	}
}

// refused returns nil if the server accepts writes. It probes by creating a duplicate campaign,
// which has no effect.
func (s *Set) refused(ctx context.Context, a Admin) error {
	ctx, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()
	err := a.CreateCampaign(ctx, s.campaign())
	var answer *wire.Error
	switch {
	case !errors.As(err, &answer):
		return err
	case answer.Key == wire.KeyDuplicateFound:
		return nil
	}
	return answer // without the client's attempts
}
