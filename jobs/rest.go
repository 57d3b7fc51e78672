package jobs

import (
	"context"
	"time"
)

// Jobs can saturate the CPUs, so they pause in proportion to other writers' activity to keep
// redemptions fast. They do not pause on an idle server.

// rest pauses in proportion to others, the number of concurrent writes.
func rest(ctx context.Context, others uint64, most time.Duration) error {
	if others == 0 {
		return nil
	}
	return pause(ctx, restFor(others, most))
}

func restFor(others uint64, most time.Duration) time.Duration {
	return time.Duration(min(others, uint64(most/restForOther))) * restForOther
}

// paced wraps each with throttling.
func (r *Runner) paced(ctx context.Context, each func(record) error) func(record) error {
	rows, before := 0, r.written()
	return func(row record) error {
		if rows++; rows%restRows == 0 {
			if err := rest(ctx, r.written()-before, restRowsMost); err != nil {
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
