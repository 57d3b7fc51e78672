package bench

import (
	"context"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

const (
	// courseSteps is the number of steps in the planned duration of a sale. A late one has up to twice as many.
	courseSteps = 60
	// cpuSamples is small, because reading the metrics costs the server milliseconds.
	cpuSamples = 20
	cpuMetric  = "process_cpu_seconds_total"
)

// course records a sale over time. It is safe for concurrent use.
type course struct {
	step  time.Duration
	start time.Time

	mu        sync.Mutex
	latencies []*hdrhistogram.Histogram // of each step's responses, except rejections for load
	cpu       []cpuSample
}

type cpuSample struct {
	at      time.Duration
	seconds float64
}

func newCourse(planned time.Duration) *course {
	return &course{step: max(planned/courseSteps, time.Millisecond), start: time.Now()}
}

func (c *course) elapsed() time.Duration { return time.Since(c.start) }

// stepOf returns the index of the step with a time.
func (c *course) stepOf(at time.Duration) int { return min(int(at/c.step), 2*courseSteps) }

func (c *course) observe(request Observation) {
	const significantDigits = 2

	c.mu.Lock()
	defer c.mu.Unlock()

	step := c.stepOf(c.elapsed())
	for len(c.latencies) <= step {
		c.latencies = append(c.latencies, hdrhistogram.New(1, latencyMax, significantDigits))
	}

	if request.Class != Shed {
		_ = c.latencies[step].RecordValue(min(int64(request.Latency), latencyMax)) // clamped to the valid range
	}
}

// sampleCPU records the server's CPU time until stop is called.
func (c *course) sampleCPU(ctx context.Context, read MetricsReader) (stop func() error) {
	sample := func() error {
		metrics, err := read(ctx)
		if err == nil {
			c.cpu = append(c.cpu, cpuSample{at: c.elapsed(), seconds: metrics[cpuMetric]})
		}

		return err
	}

	stopped, result := make(chan struct{}), make(chan error, 1)

	go func() {
		poll := time.Tick(max(c.step*courseSteps/cpuSamples, time.Second))
		err := sample()

		for isLast := false; err == nil && !isLast; {
			select {
			case <-poll:
			case <-stopped:
				isLast = true
			}

			err = sample()
		}

		result <- err
	}()

	return func() error {
		close(stopped)
		return <-result
	}
}

// coresUntil returns the mean number of cores that the server used from the start until the first sample after a time.
func (c *course) coresUntil(at time.Duration) float64 {
	first, last := c.cpu[0], c.cpu[len(c.cpu)-1]

	for _, sample := range c.cpu[1:] {
		if sample.at >= at {
			last = sample
			break
		}
	}

	return ratio(last.seconds-first.seconds, (last.at - first.at).Seconds())
}
