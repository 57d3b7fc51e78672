package jobs

import (
	"context"
	"time"
)

// Jobs can saturate the CPUs, so they pause in proportion to other writers' activity to keep
// redemptions fast. They do not pause on an idle server.

// throttle pauses in proportion to others, the number of concurrent writes.
func throttle(ctx context.Context, others uint64, limit time.Duration) error {
	if others == 0 {
		return nil
	}
	return pause(ctx, throttleDelay(others, limit))
}

func throttleDelay(others uint64, limit time.Duration) time.Duration {
	return time.Duration(min(others, uint64(limit/throttlePerWrite))) * throttlePerWrite
}

// throttled wraps each with throttling.
func (r *Runner) throttled(ctx context.Context, each func(record) error) func(record) error {
	rows, before := 0, r.written()
	return func(row record) error {
		if rows++; rows%throttleRows == 0 {
			if err := throttle(ctx, r.written()-before, rowThrottleMax); err != nil {
				return err
			}
			before = r.written()
		}
		return each(row)
	}
}

func (r *Runner) written() (sum uint64) {
	for s := range r.cfg.Host.Shards() {
		sum += r.cfg.Host.Written(s)
	}
	return sum
}
