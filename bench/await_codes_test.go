package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// stuck is a server whose imports wait for as long as refusal says why.
type stuck struct {
	*books
	created int
	ready   time.Duration // when an import is done; 0 is never
	refusal func(time.Duration) string
	began   time.Time
}

func (w *stuck) CreateCampaign(context.Context, *wire.CampaignCreate) error {
	w.created++
	key := wire.KeyDuplicateFound
	if w.created == 1 {
		return nil
	} else if reason := w.refusal(time.Since(w.began)); reason != "" {
		key = reason
	}
	e := wire.NewError(key, "")
	return &e
}

func (w *stuck) Import(ctx context.Context, _ string, _ io.Reader) (*wire.AsyncResult, error) {
	if w.ready == 0 {
		<-ctx.Done()
		e := wire.NewError(wire.KeyUnavailable, "") // as the client says it
		return nil, errors.Join(&e, ctx.Err())
	}
	time.Sleep(w.ready) // sleep: of the bubble's clock, which the test is about
	return &wire.AsyncResult{DoneCount: 5}, nil
}

// Without this bench waits for a full disk without a word, for ever.
func TestSetupReportsProgress(t *testing.T) {
	f := func(w *stuck, wantErr string, wantSaid ...string) {
		t.Helper()
		synctest.Test(t, func(t *testing.T) {
			w.books, w.began = newBooks(), time.Now()
			var said []string
			b := newBench(&Config{Runs: 1, Target: Target{Admin: w}, Say: func(format string, args ...any) { said = append(said, fmt.Sprintf(format, args...)) }})
			err := b.fill(t.Context(), b.newSet("redeem-1", 5))
			var response *wire.Error
			if wantErr == "" && err != nil || wantErr != "" && (!errors.As(err, &response) || response.Key != wantErr) {
				t.Errorf("%v, want %q", err, wantErr)
			}
			if len(said) != 1+len(wantSaid) {
				t.Fatalf("%q", said)
			}
			for i, want := range wantSaid {
				if !strings.Contains(said[1+i], want) {
					t.Errorf("%q, want %q", said[1+i], want)
				}
			}
		})
	}
	const full, slow = "is rejecting writes: ", "still creating 5 codes"
	fullUntil := func(end time.Duration) func(time.Duration) string {
		return func(at time.Duration) string {
			if at < end {
				return wire.KeyDiskFull
			}
			return ""
		}
	}
	f(&stuck{refusal: fullUntil(time.Hour)}, wire.KeyDiskFull, full, full, full, full, full, full)
	f(&stuck{refusal: fullUntil(12 * time.Second), ready: 17 * time.Second}, "", full, full, slow)
	f(&stuck{refusal: fullUntil(0), ready: 42 * time.Second}, "", slow, slow, slow, slow, slow, slow, slow, slow)
	f(&stuck{refusal: fullUntil(0), ready: time.Second}, "")
}

// Without this whoever stops a measurement is told that the server is unavailable.
func TestCancellationIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &stuck{books: newBooks(), refusal: func(time.Duration) string { return "" }}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := Run(ctx, small(t, "redeem", Target{Address: "127.0.0.1:1", Admin: w}))
		if !errors.Is(err, context.DeadlineExceeded) || !strings.HasPrefix(err.Error(), "stopped before the end") || strings.Contains(err.Error(), wire.KeyUnavailable) {
			t.Errorf("%v", err)
		}
	})
}
