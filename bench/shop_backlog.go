package bench

import (
	"context"
	"fmt"
	"time"
)

const backlogPollInterval = 100 * time.Millisecond

// consumerProgress is the last observation of a consumer.
type consumerProgress struct {
	remaining int64
	behindFor time.Duration // since the wait began
}

// awaitConsumers polls until no consumer has anything remaining, or none has advanced for patience.
func awaitConsumers(ctx context.Context, consumers []*consumer, want effects, patience time.Duration) ([]consumerProgress, error) {
	ticker := time.NewTicker(backlogPollInterval)
	defer ticker.Stop()

	all := make([]consumerProgress, len(consumers))
	start := time.Now()
	advanced := start

	for {
		isBehind := false

		for i, c := range consumers {
			remaining, err := c.remaining(ctx, want)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", c.name, err)
			}

			if remaining != all[i].remaining {
				advanced = time.Now()
			}
			if remaining > 0 || all[i].remaining > 0 {
				all[i].behindFor = time.Since(start)
			}

			all[i].remaining = remaining
			isBehind = isBehind || remaining != 0 // a return may still remove a surplus
		}

		if !isBehind || time.Since(advanced) >= patience {
			return all, nil
		}

		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-ticker.C:
		}
	}
}
