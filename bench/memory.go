package bench

import (
	"context"
	"time"
)

// memoryEvery is long because a scrape takes milliseconds; one per second would affect p99.9.
const memoryEvery = 5 * time.Second

// watchMemory samples the target's memory. stop returns the peak in MiB, or 0 if unavailable.
func (b *bench) watchMemory(ctx context.Context) (stop func() float64) {
	if b.Target.Metrics == nil {
		return func() float64 { return 0 }
	}
	done, most := make(chan struct{}), make(chan int64)
	go func() {
		ticker := time.NewTicker(memoryEvery)
		defer ticker.Stop()
		peak := int64(0)
		for last := false; ; {
			pollCtx, cancel := context.WithTimeout(ctx, memoryEvery)
			if metrics, err := b.Target.Metrics(pollCtx); err == nil { // may fail under overload
				peak = max(peak, int64(metrics["process_resident_memory_bytes"]))
			}
			cancel()
			if last {
				most <- peak
				return
			}
			select {
			case <-ticker.C:
			case <-done:
				last = true
			}
		}
	}()
	return func() float64 { close(done); return float64(<-most) / (1 << 20) }
}
