package jobs

import (
	"context"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// lanes runs one sender goroutine per shard.
type lanes[C any] struct {
	w  *jobRun
	in []chan C
	wg sync.WaitGroup
}

// openLanes starts the lanes. prepare runs sequentially per shard and returns nil to skip a chunk.
// Its error halts the job, and later chunks are dropped.
func openLanes[C any](ctx context.Context, w *jobRun, prepare func(s int, c C) (*preparedChunk, error)) *lanes[C] {
	l := &lanes[C]{w: w, in: make([]chan C, len(w.r.shardSlots))}
	for s := range l.in {
		l.in[s] = make(chan C, 1)
		l.wg.Go(func() {
			out := lane{w: w, s: s}
			for c := range l.in[s] {
				if w.haltReason() != nil {
					continue
				}
				p, err := prepare(s, c)
				if err == nil && p != nil {
					err = out.next(ctx, p)
				}
				if err != nil {
					w.halt(err)
				}
			}
			if err := out.settle(ctx); err != nil {
				w.halt(err)
			}
		})
	}
	return l
}

// send queues a chunk or returns the halt reason.
func (l *lanes[C]) send(s int, c C) error {
	select {
	case <-l.w.halted:
		return l.w.haltReason()
	case l.in[s] <- c:
		return nil
	}
}

// close drains in-flight chunks (J6) and returns the halt reason, if any.
func (l *lanes[C]) close() error {
	for _, in := range l.in {
		close(in)
	}
	l.wg.Wait()
	return l.w.haltReason()
}

// issue applies a chunk with retries, sharing the shard with other jobs (J5).
func (w *jobRun) issue(ctx context.Context, s int, q *shard.Import) (shard.Reply, error) {
	if err := w.syncRejects(ctx); err != nil {
		return shard.Reply{}, err
	}
	var reply shard.Reply
	err := w.retry(ctx, "chunk", func() error {
		var err error
		reply, err = w.issueOnce(ctx, s, q)
		if err != nil {
			return err
		}
		return chunkError(reply.Outcome)
	})
	return reply, err
}

func (w *jobRun) issueOnce(ctx context.Context, s int, q *shard.Import) (shard.Reply, error) {
	turn := w.r.shardSlots[s]
	select {
	case turn <- struct{}{}:
	case <-ctx.Done():
		return shard.Reply{}, ctx.Err()
	}
	defer func() { <-turn }()
	start := time.Now()
	reply, err := w.r.cfg.Host.IssueChunk(ctx, s, q)
	w.r.met.chunkSeconds.Observe(time.Since(start).Seconds())
	return reply, err
}

// chunkError classifies a chunk's outcome as success, job failure or retryable.
func chunkError(o coupon.Outcome) error {
	switch o {
	case coupon.OK:
		return nil
	case coupon.CapacityExceeded:
		return failf(wire.KeyCapacity, "a shard is full")
	case coupon.ResourceNotFound:
		return failf(wire.KeyResourceNotFound, "the campaign is missing on a shard")
	case coupon.Reevaluate:
		return failf(wire.KeyInternalError, "the previous chunk is missing on a shard")
	case coupon.TooLate, coupon.Stale, coupon.LookAgain:
		return temporary(o)
	}
	return failf(wire.KeyInternalError, "a shard rejected a chunk: %v", o)
}

type temporary coupon.Outcome

func (t temporary) Error() string { return "refused: " + coupon.Outcome(t).String() }

func (w *jobRun) head(chunk uint32) *shard.Import {
	return &shard.Import{
		Project: w.job.Project, Campaign: w.job.Campaign, Rules: w.rules,
		Job: w.chunkJob(), Chunk: chunk,
	}
}

func (w *jobRun) appliedChunk(s int) uint32 {
	info, _ := w.r.cfg.Host.ChunkProgress(s, w.chunkJob())
	return info.Chunk
}
