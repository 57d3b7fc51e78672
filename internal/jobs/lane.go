package jobs

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

type preparedChunk struct {
	q *shard.Import
	// settle handles the shard's reply.
	settle func(shard.Reply) error
	// result is nil until the chunk is sent.
	result chan chunkResult
}

type chunkResult struct {
	reply shard.Reply
	err   error
}

// lane sends a job's chunks to one shard in order, preparing each while the previous one is
// applied.
//
// On an otherwise idle shard it pipelines chunks. With other writers it keeps one in flight (J5)
// and pauses in proportion to their writes.
type lane struct {
	w    *jobRun
	s    int
	sent *preparedChunk // awaiting its reply
	last uint64         // journal sequence of the last completed chunk
	// alone is set if the last two chunks were adjacent in the journal.
	alone bool
	// others counts the records between them.
	others uint64
}

// next sends p and settles its predecessor. Errors stop the job.
func (l *lane) next(ctx context.Context, p *preparedChunk) error {
	if l.alone && l.sent != nil {
		if err := l.send(ctx, p); err != nil {
			return err
		}
	}
	err := l.settle(ctx)
	if err == nil && p.result == nil {
		if err = throttle(ctx, l.others, throttleMax); err == nil {
			err = l.send(ctx, p)
		}
	}
	if p.result != nil {
		l.sent = p
	}
	return err
}

func (l *lane) send(ctx context.Context, p *preparedChunk) error {
	if err := l.w.syncRejects(ctx); err != nil {
		return err
	}
	turn := l.w.r.shardSlots[l.s]
	select {
	case turn <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	p.result = make(chan chunkResult, 1)
	start := time.Now()
	l.w.r.cfg.Host.SendChunk(ctx, l.s, p.q, func(reply shard.Reply, err error) {
		<-turn
		l.w.r.met.chunkSeconds.Observe(time.Since(start).Seconds())
		p.result <- chunkResult{reply, err}
	})
	return nil
}

// settle awaits the in-flight chunk and retries it if needed. Chunk numbers make that idempotent
// (J6).
func (l *lane) settle(ctx context.Context) error {
	p := l.sent
	if l.sent = nil; p == nil {
		return nil
	}
	a := <-p.result
	rejected := a.err == nil && a.reply.Outcome != coupon.OK
	if rejected && l.w.haltReason() != nil {
		return nil // not applied, and the job is halted
	}
	if rejected || a.err != nil || a.reply.Replayed {
		var err error
		if a.reply, err = l.w.issue(ctx, l.s, p.q); err != nil {
			return err
		}
	}
	l.alone = a.reply.Seq == l.last+1
	if l.others = 0; l.last != 0 && a.reply.Seq > l.last {
		l.others = a.reply.Seq - l.last - 1
	}
	l.last = a.reply.Seq
	return p.settle(a.reply)
}
