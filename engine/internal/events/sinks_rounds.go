package events

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/sinks"
)

// publishInRounds sends the first message of every key together, then the second, and so on. No round
// has two messages with one key, so a rejection cannot reorder them. It returns the messages of keys
// that had a rejection, and those that remain when a round would be too small.
func (l *sinkWorker) publishInRounds(ctx context.Context, to batchPublisher, batch []*sinks.Message) (left []*sinks.Message, err error) {
	queues := queuesByKey(batch)

	for len(queues) >= pipelineMin && err == nil {
		round := make([]*sinks.Message, len(queues))
		for i, queue := range queues {
			round[i] = queue[0]
		}

		var confirmed []bool
		confirmed, err = l.publishTogether(ctx, to, round, true)

		remaining := queues[:0]
		for i, queue := range queues {
			switch {
			case !confirmed[i]:
				left = append(left, queue...)
			case len(queue) > 1:
				remaining = append(remaining, queue[1:])
			}
		}
		queues = remaining
	}

	return append(left, slices.Concat(queues...)...), err
}

// queuesByKey groups messages by key, and keeps the order within each key.
func queuesByKey(batch []*sinks.Message) (queues [][]*sinks.Message) {
	indexes := map[string]int{}

	for _, m := range batch {
		i, exists := indexes[m.Key]
		if !exists {
			i = len(queues)
			indexes[m.Key] = i
			queues = append(queues, nil)
		}

		queues[i] = append(queues[i], m)
	}

	return queues
}
