package jobs

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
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
	step := r.rowThrottle(ctx)
	return func(row record) error {
		if err := step(); err != nil {
			return err
		}
		return each(row)
	}
}

// scanRows visits the rows of a row job's file, with throttling.
func (r *Runner) scanRows(src *source, visit func(*Row, *csvrows.Error)) (notes []string, err error) {
	step := r.rowThrottle(src.ctx)

	return src.rows(func(row *Row, bad *csvrows.Error) error {
		visit(row, bad)
		return step()
	})
}

// rowThrottle returns a function to call once per row.
func (r *Runner) rowThrottle(ctx context.Context) func() error {
	rows, before := 0, r.written()

	return func() error {
		rows++
		if rows%throttleRows != 0 {
			return nil
		}

		err := throttle(ctx, r.written()-before, rowThrottleMax)
		before = r.written()

		return err
	}
}

func (r *Runner) written() (sum uint64) {
	for s := range r.cfg.Host.Shards() {
		sum += r.cfg.Host.Written(s)
	}
	return sum
}
