package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

const (
	// quietMost is how long the making of codes may take without a word: a server
	// makes a million in less.
	quietMost = 5 * time.Second
	// refusalsMost looks in a row that find changes refused end the measurement.
	refusalsMost = 6
	// lookTimeout bounds one look, whose client would try again for longer.
	lookTimeout = 3 * time.Second
)

// awaitCodes carries out what makes the codes of a set. A server that takes no changes,
// since its disk is full for example, lets such a job wait for as long as that lasts.
// So people are told when it takes long, and it ends when the server goes on refusing.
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
			<-done // says only that it was told to end
			return fmt.Errorf("%s still lacks its %d codes after %v; the server is rejecting writes: %w",
				s.Campaign, s.Count, time.Since(began).Round(time.Second), why)
		}
	}
}

// refused is why the server takes no changes; nil when it does. It asks for the set's
// campaign once more, which changes nothing: there is one of that name.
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
