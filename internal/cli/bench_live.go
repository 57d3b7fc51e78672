package cli

import (
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

const (
	// liveEvery is the fastest readable refresh interval.
	liveEvery = 250 * time.Millisecond
	// plainEvery is the progress interval without a terminal.
	plainEvery = 2 * time.Second
)

// watchBench shows progress, except in JSON mode, until the caller calls stop.
func (a *app) watchBench(c *bench.Config) (stop func()) {
	if a.json {
		c.Say = nil
		return func() {}
	}
	c.Live = new(bench.Live)
	w := &watcher{app: a, live: c.Live, messages: make(chan string, 16), done: make(chan struct{}), ended: make(chan struct{})}
	c.Say = func(format string, args ...any) { w.messages <- fmt.Sprintf(format, args...) }
	go w.run()
	return func() { close(w.done); <-w.ended }
}

// watcher is the only writer during a benchmark, so messages and progress do not interleave.
type watcher struct {
	*app
	live        *bench.Live
	messages    chan string
	done, ended chan struct{}
	lines       int // height of the progress block
	before      bench.LiveView
	at          time.Time
}

func (w *watcher) run() {
	defer close(w.ended)
	every := plainEvery
	if w.stderrTTY {
		every = liveEvery
	}
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	w.at = time.Now()
	for {
		select {
		case text := <-w.messages:
			w.erase()
			w.notef("%s", text)
		case <-ticker.C:
			w.refresh()
		case <-w.done:
			w.erase()
			return
		}
	}
}

// refresh shows progress since the previous call.
func (w *watcher) refresh() {
	v, now := w.live.Look(), time.Now()
	seconds := now.Sub(w.at).Seconds()
	units, moved := v.Units-w.before.Units, v.Label == w.before.Label && v.Elapsed > w.before.Elapsed
	w.before, w.at = v, now
	if !moved {
		return
	}
	counts := fmt.Sprintf("%d succeeded, %d declined, %d unknown, %d failed",
		v.Classes[bench.Succeeded], v.Classes[bench.Refused], v.Classes[bench.Unknown], v.Classes[bench.Failed])
	if shed := v.Classes[bench.Shed]; shed > 0 {
		counts += fmt.Sprintf(", %d shed", shed)
	}
	rate := fmt.Sprintf("%.0f redemptions/s, latency mean %v max %v", float64(units)/seconds,
		v.Mean.Round(time.Microsecond), v.Max.Round(time.Microsecond))
	if !w.stderrTTY {
		w.notef("%s: %v: %s; %s; %d waiting", v.Label, v.Elapsed.Round(time.Second/10), rate, counts, v.Waiting)
		return
	}
	w.erase()
	w.drawBlock(v, rate, counts)
}

func (w *watcher) drawBlock(v bench.LiveView, rate, counts string) {
	const width = 40
	filled := int(min(1, v.Elapsed.Seconds()/max(v.Total.Seconds(), 0.001)) * width)
	lines := []string{
		fmt.Sprintf("%s  [%s%s] %v of %v", v.Label, strings.Repeat("=", filled), strings.Repeat(" ", width-filled),
			v.Elapsed.Round(time.Second/10), v.Total),
		"  " + rate,
		"  " + counts,
		fmt.Sprintf("  %d in flight, %d waiting", v.InFlight, v.Waiting),
	}
	w.notef("%s", strings.Join(lines, "\n"))
	w.lines = len(lines)
}

func (w *watcher) erase() {
	if w.lines > 0 {
		_, _ = fmt.Fprintf(w.err, "\x1b[%dA\x1b[J", w.lines) // best effort
		w.lines = 0
	}
}
