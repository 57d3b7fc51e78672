package events

import (
	"context"
	"errors"
	"hash/fnv"
	"sync"

	"github.com/scrip-engine/scrip/internal/delivery/queues"
)

const (
	// sinkLanes limits the messages in flight without pipelining.
	sinkLanes = 128
	// pipelineMin is the smallest batch that repays the round trips of setting up a pipeline.
	pipelineMin = 8
)

// publish sends a batch. It returns the messages to retry and the error of one of them.
func (l *sinkWorker) publish(ctx context.Context, batch []*queues.Message) (left []*queues.Message, err error) {
	if l.to == nil {
		connecting, cancel := context.WithTimeout(ctx, sinkTimeout)
		defer cancel()
		if l.to, err = l.e.queues.OpenSink(connecting, &l.body.Settings); err != nil {
			l.to = nil
			return batch, err
		}
	}
	shared := l.mayShareBroker()
	for _, m := range batch {
		m.Shared = shared
	}
	if left, err = l.pipeline(ctx, batch); err != nil {
		return left, err
	}
	return l.publishInLanes(ctx, left)
}

// pipeline sends what the broker allows without waiting for each confirmation, and returns the
// rest. Retries are not pipelined, because a broker that keeps rejecting would reorder them further.
func (l *sinkWorker) pipeline(ctx context.Context, batch []*queues.Message) (left []*queues.Message, err error) {
	if len(batch) < pipelineMin || l.state.Failing != 0 {
		return batch, nil
	}

	confirmed, err := l.publishTogether(ctx, batch, l.body.Pipeline)
	for i, m := range batch {
		if !confirmed[i] {
			left = append(left, m)
		}
	}

	// On a shared broker, a round would change the IDs by which events are deduplicated.
	if err != nil || l.body.Pipeline || batch[0].Shared {
		return left, err
	}

	return l.publishInRounds(ctx, left)
}

// publishTogether calls PublishBatch, and counts the confirmed messages.
func (l *sinkWorker) publishTogether(ctx context.Context, batch []*queues.Message, mayReorder bool) ([]bool, error) {
	ctx, cancel := context.WithTimeout(ctx, sinkTimeout)
	defer cancel()

	confirmed := make([]bool, len(batch))
	err := l.to.PublishBatch(ctx, batch, confirmed, mayReorder)

	sent := 0
	for _, isConfirmed := range confirmed {
		if isConfirmed {
			sent++
		}
	}
	l.countSent(sent)

	return confirmed, err
}

// publishInLanes sends each message once its predecessor with the same key is confirmed.
func (l *sinkWorker) publishInLanes(ctx context.Context, batch []*queues.Message) (left []*queues.Message, err error) {
	lanes := map[uint32][]*queues.Message{}
	for _, m := range batch {
		h := fnv.New32a()
		_, _ = h.Write([]byte(m.Key)) // never fails
		n := h.Sum32() % sinkLanes
		lanes[n] = append(lanes[n], m)
	}
	var wg sync.WaitGroup
	var mu sync.Mutex // guards left, err and the state
	for _, lane := range lanes {
		wg.Go(func() {
			for i, m := range lane {
				sending, cancel := context.WithTimeout(ctx, sinkTimeout)
				failed := l.to.Publish(sending, m)
				cancel()
				mu.Lock()
				var rejection *queues.Refusal
				switch {
				case failed == nil:
					l.countSent(1)
				case errors.As(failed, &rejection):
					l.reject(m.ID, m.Type, rejection.Reason)
				default:
					left, err = append(left, lane[i:]...), failed
					mu.Unlock()
					return
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	return left, err
}

func (l *sinkWorker) countSent(n int) {
	l.state.Sent += int64(n)
	l.e.sinks.total.WithLabelValues("sent").Add(float64(n))
}
