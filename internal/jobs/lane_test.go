package jobs

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// scribe is a shard that answers at once, and writes down in which order a lane sends
// chunks and looks at the answers.
type scribe struct {
	Host
	wrote []string
	seq   uint64
	step  uint64 // from one chunk's record to the next: above 1 where others write too
	fail  uint32 // the chunk that is refused when it is sent
}

func (h *scribe) SendChunk(_ context.Context, _ int, q *shard.Import, answer func(shard.Reply, error)) {
	h.wrote = append(h.wrote, fmt.Sprint("send ", q.Chunk))
	if q.Chunk == h.fail {
		answer(shard.Reply{Outcome: coupon.Reevaluate}, nil)
		return
	}
	h.seq += h.step
	answer(shard.Reply{Seq: h.seq}, nil)
}

func (h *scribe) IssueChunk(_ context.Context, _ int, q *shard.Import) (shard.Reply, error) {
	h.wrote = append(h.wrote, fmt.Sprint("ask ", q.Chunk))
	h.seq += h.step
	return shard.Reply{Seq: h.seq}, nil
}

// Without this a job would leave the disk and the shard waiting for each other, or have
// two chunks before every redemption that comes beside it (J5).
func TestChunksPipelineOnIdleShard(t *testing.T) {
	f := func(h *scribe, want string) {
		t.Helper()
		h.seq = 7
		w := &jobRun{r: &Runner{shardSlots: []chan struct{}{make(chan struct{}, chunksInFlight)}, met: mustMetrics(t)}, job: &catalog.Job{}, halted: make(chan struct{})}
		w.r.cfg.Host = h
		l := lane{w: w}
		for n := range uint32(5) {
			p := &preparedChunk{q: w.head(n + 1), settle: func(shard.Reply) error {
				h.wrote = append(h.wrote, fmt.Sprint("read ", n+1))
				return nil
			}}
			if err := l.next(t.Context(), p); err != nil {
				t.Fatal(err)
			}
		}
		if err := l.settle(t.Context()); err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(h.wrote, strings.Split(want, ", ")) {
			t.Errorf("got  %s\nwant %s", strings.Join(h.wrote, ", "), want)
		}
	}
	f(&scribe{step: 2}, "send 1, read 1, send 2, read 2, send 3, read 3, send 4, read 4, send 5, read 5")
	f(&scribe{step: 1}, "send 1, read 1, send 2, read 2, send 3, send 4, read 3, send 5, read 4, read 5")
	f(&scribe{step: 1, fail: 4}, "send 1, read 1, send 2, read 2, send 3, send 4, read 3, send 5, ask 4, read 4, read 5")
}
