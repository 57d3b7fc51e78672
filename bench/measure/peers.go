package main

import (
	"context"
	"errors"
	"os"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

// The systems, by the names that reports give them.
const (
	systemScrip    = "Scrip"
	systemEngine   = "Scrip, in process"
	systemBare     = "bare handler"
	systemFloor    = "floor"
	systemService  = "Go service on Redis"
	systemPostgres = "PostgreSQL"
)

const (
	loadHot       = "one hot code"
	loadCustomer  = "one hot code, per-customer limit"
	loadFull      = "one hot code, full response"
	loadUnique    = "unique codes"
	loadBatch     = "batches of 100 unique codes"
	loadUnknown   = "declines: unknown code"
	loadExhausted = "declines: exhausted code"
	loadAny       = "any request"
)

const (
	// orderAmount matches package bench.
	orderAmount = 10_000
	// customersNamed is large enough to cause cache misses.
	customersNamed = 100_000
	// responseTimeout also bounds the final drain.
	responseTimeout = 10 * time.Second
)

type peersSettings struct {
	Binary   string        `json:"-"`
	Dir      string        `json:"-"`
	Rounds   int           `json:"rounds"`
	Duration time.Duration `json:"duration"`
	WarmUp   time.Duration `json:"warm_up"`
	// Requests ends a run by count, so tests do not depend on machine speed.
	Requests int64 `json:"-"`
	// Connections of the loads; 1 is for latency.
	Connections []int `json:"connections"`
	// BatchTime is shorter because batches use up codes quickly, and each must be imported and
	// audited.
	BatchTime  time.Duration `json:"batch_duration"`
	BatchCodes uint64        `json:"batch_codes"`
	Quick      bool          `json:"quick"`
	// Only names one system; empty is all.
	Only string `json:"only,omitempty"`
}

type peersRun struct {
	peersSettings
	report *peersReport
	round  int
	seed   uint64
	logf   func(format string, args ...any)
}

func (p *peersRun) run(ctx context.Context) error {
	if err := requireDisk(p.Dir); err != nil {
		return err
	}
	for p.round = 1; p.round <= p.Rounds; p.round++ {
		if err := p.device(ctx); err != nil {
			return err
		}
		for _, system := range []struct {
			name string
			do   func(context.Context, string) error
		}{
			{systemScrip, p.scrip}, {systemEngine, p.engine}, {systemBare, p.bare}, {systemPostgres, p.postgres},
		} {
			if p.Only != "" && p.Only != system.name {
				continue
			}
			err := p.inDirectory(ctx, system.name, system.do)
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			if err != nil { // still report the other systems
				p.report.fail("round %d, %s: the turn broke off: %v", p.round, system.name, err)
				p.logf("%s: FAILED: %v", system.name, err)
			}
		}
	}
	return p.device(ctx) // after the last round
}

func (p *peersRun) inDirectory(ctx context.Context, name string, do func(context.Context, string) error) error {
	dir, err := os.MkdirTemp(p.Dir, "turn-")
	if err != nil {
		return err
	}
	p.logf("round %d of %d: %s", p.round, p.Rounds, name)
	err = do(ctx, dir)
	return errors.Join(err, os.RemoveAll(dir), removeIfThere(dir+".log"))
}

func removeIfThere(path string) error {
	if err := os.Remove(path); err != nil && !os.IsNotExist(err) {
		return err
	}
	return nil
}

func (p *peersRun) device(ctx context.Context) error {
	d, err := bench.MeasureDevice(ctx, p.Dir)
	if err == nil {
		p.report.Device = append(p.report.Device, *d)
	}
	return err
}

func (p *peersRun) load(connections int) bench.Load {
	return bench.Load{Connections: connections, Threads: 1, Requests: p.Requests, WarmUp: p.WarmUp, Duration: p.Duration, Timeout: responseTimeout, Grace: responseTimeout}
}

func (p *peersRun) nextSeed() uint64 { p.seed++; return p.seed }

func (p *peersRun) peerLoad(name string, connections int, rateMax uint64) *bench.PeerLoad {
	l := &bench.PeerLoad{Label: name, Load: p.load(connections), Seed: p.nextSeed(), Count: 1}
	switch name {
	case loadCustomer:
		l.Customers = customersNamed
	case loadUnique:
		l.Unique, l.Count = true, p.codesFor(connections, rateMax)
	}
	return l
}

// codesFor returns an upper bound on the unique codes a run consumes.
func (p *peersRun) codesFor(connections int, rateMax uint64) uint64 {
	if p.Requests > 0 {
		return uint64(p.Requests)
	}
	perSecond := min(rateMax, 10_000*uint64(connections))
	return uint64((p.WarmUp+p.Duration).Seconds()*float64(perSecond)) + 1000
}

func (p *peersRun) missing(hint string) {
	if p.round == 1 {
		p.logf("%s", hint)
		p.report.NotMeasured = append(p.report.NotMeasured, hint)
	}
}

// record records a run. An audit error fails the report without stopping other runs.
func (p *peersRun) record(system, load string, connections int, r *bench.Result, audit error) {
	s := sampleOf(p.round, r)
	if audit != nil {
		s.Failure = audit.Error()
		p.report.fail("round %d, %s, %s, %d connections: %v", p.round, system, load, connections, audit)
	}
	p.report.cell(system, load, connections).Runs = append(p.report.cell(system, load, connections).Runs, s)
	p.logf("  %-32s %3d connections: %s redemptions/s, %s answers/s, p50 %.3f ms, p99 %.3f ms%s", load, connections,
		thousands(s.Rate), thousands(s.Answers), s.P50, s.P99, failureText(s.Failure))
}

func failureText(f string) string {
	if f == "" {
		return ""
	}
	return "; FAILED: " + f
}
