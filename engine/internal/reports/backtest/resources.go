package backtest

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// memoryMax caps a run, which also takes at most one part in memoryShare of the unused budget.
	// Journal records fill up to half of that before they are archived.
	memoryMax, memoryShare = 256 << 20, 3

	// While the server commits more than busyRate records a second, each goroutine of a run works
	// for workSlice and then rests for restSlice.
	busyRate   = 200
	rateWindow = 20 * time.Millisecond
	workSlice  = 150 * time.Microsecond
	restSlice  = 3 * time.Millisecond
	// stepsPerCheck amortizes reading the clock.
	stepsPerCheck = 8
)

// checkMemory fails a run that has outgrown its share of memory (B4).
func (r *run) checkMemory() error {
	var unused int64
	for _, g := range r.core.Shards {
		unused += g.State.Pressure().Room
	}
	if r.sourceBytes.Load()+r.replayBytes.Load() > min(memoryMax, unused/memoryShare) {
		return core.Fail(r.call, wire.KeyCapacity, "The backtest needs more memory than checkouts can spare. Use fewer orders, or increase --memory-budget")
	}
	return nil
}

// pacer throttles one goroutine while the server is busy (B4).
type pacer struct {
	run             *run
	steps           int
	sampled, rested time.Time
	records         uint64 // in the journal when sampled
	busy            bool
}

// step accounts for a unit of work, and returns an error if the run must stop.
func (p *pacer) step(ctx context.Context) error {
	p.steps++
	if p.steps%stepsPerCheck != 0 {
		return nil
	}
	if elapsed := time.Since(p.sampled); elapsed >= rateWindow {
		var records uint64
		for _, g := range p.run.core.Shards {
			records += g.State.LastSeq()
		}
		p.busy = float64(records-p.records) > busyRate*elapsed.Seconds()
		p.sampled, p.records = time.Now(), records
		if err := p.run.checkMemory(); err != nil {
			return err
		}
	}
	if p.busy && time.Since(p.rested) >= workSlice {
		select {
		case <-time.After(restSlice):
		case <-ctx.Done():
		}
		p.rested = time.Now()
	}
	return ctx.Err()
}
