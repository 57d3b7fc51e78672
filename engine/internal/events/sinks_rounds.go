package events

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/internal/delivery/queues"
)

// publishInRounds sends the first message of every key together, then the second, and so on. No round
// has two messages with one key, so a rejection cannot reorder them. It returns the messages of keys
// that had a rejection, and those that remain when a round would be too small.
func (l *sinkWorker) publishInRounds(ctx context.Context, batch []*queues.Message) (left []*queues.Message, err error) {
	byKey := queuesByKey(batch)

	for len(byKey) >= pipelineMin && err == nil {
		round := make([]*queues.Message, len(byKey))
		for i, queue := range byKey {
			round[i] = queue[0]
		}

		var confirmed []bool
		confirmed, err = l.publishTogether(ctx, round, true)

		remaining := byKey[:0]
		for i, queue := range byKey {
			switch {
			case !confirmed[i]:
				left = append(left, queue...)
			case len(queue) > 1:
				remaining = append(remaining, queue[1:])
			}
		}
		byKey = remaining
	}

	return append(left, slices.Concat(byKey...)...), err
}

// queuesByKey groups messages by key, and keeps the order within each key.
func queuesByKey(batch []*queues.Message) (queues [][]*queues.Message) {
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
