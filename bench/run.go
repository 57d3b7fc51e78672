package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
)

type phase struct {
	label  string
	load   Load
	shape  Shape
	sets   []*Set
	script func(lane int, l *Ledger) Script
	// audit, if set, adds the scenario's own checks after unknown redemptions are resolved.
	audit func(context.Context, *Audit) error
	// protocol, if set, wraps that of shape.shop.
	protocol func(*shopProtocol) Protocol
	observe  Observer // may be nil
}

type scenario interface {
	// prepare sets up all runs, before the first of them is measured.
	prepare(ctx context.Context, b *bench) error
	run(ctx context.Context, b *bench, run int) error
	// conclude adds figures derived from all runs.
	conclude(b *bench)
}

type bench struct {
	*Config
	report *Report
	codes  Codes
	prefix string // of names and keys of this measurement
	next   uint64 // first unreserved code index
	sets   []*Set
	keys   Counter
	rng    *rand.Rand

	besideSets Plan // what the scenario creates in addition to sets
}

// Run runs a benchmark. It returns a report even on error, unless c is invalid. Audit violations
// are in Report.Failures.
func Run(ctx context.Context, c *Config) (*Report, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	s, err := newScenario(c)
	if err != nil {
		return nil, err
	}
	if c.Say == nil {
		c.Say = func(string, ...any) {}
	}
	b := newBench(c)
	err = b.measure(ctx, s)
	if err != nil && ctx.Err() != nil {
		// The client would misreport cancellation as an unavailable target.
		err = fmt.Errorf("stopped before the end: %w", ctx.Err())
	}
	return b.report, err
}

func newBench(c *Config) *bench {
	return &bench{Config: c, report: newReport(c), codes: NewCodes(c.Seed), prefix: Name(c.Seed) + "-", rng: rand.New(rand.NewPCG(c.Seed, 1))}
}

// Name returns the name prefix of all data created with seed.
func Name(seed uint64) string { return fmt.Sprintf("b%08x", uint32(mix(seed))) }

func (b *bench) measure(ctx context.Context, s scenario) (err error) {
	if b.report.Device.Before, err = probeDevice(ctx, b.Target.Dir); err != nil {
		return err
	}
	if open, ok := s.(interface{ close(context.Context) error }); ok {
		defer func() { err = errors.Join(err, open.close(ctx)) }()
	}
	if err := s.prepare(ctx, b); err != nil {
		return fmt.Errorf("set up: %w", err)
	}
	for run := range b.Runs {
		if err := s.run(ctx, b, run); err != nil {
			return fmt.Errorf("run %d: %w", run+1, err)
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	s.conclude(b)
	b.report.Device.After, err = probeDevice(ctx, b.Target.Dir)
	return err
}

func (b *bench) shape() Shape {
	return Shape{Codes: b.codes, KeyPrefix: b.prefix, Amount: orderAmount, Customers: b.Customers > 0, Full: b.Full}
}

// orderAmount of every order, in minor units: 100.00.
const orderAmount = 10_000

// newSet reserves codes for a campaign.
func (b *bench) newSet(name string, codes uint64) *Set {
	s := &Set{Campaign: b.prefix + name, First: b.next, Count: codes}
	b.next += codes
	b.sets = append(b.sets, s)
	return s
}

func (b *bench) fill(ctx context.Context, sets ...*Set) error {
	if b.Target.Admin == nil {
		return nil
	}
	for _, s := range sets {
		if err := s.check(); err != nil {
			return err
		}
		b.Say("importing %d codes into %s", s.Count, s.Campaign)
		if err := s.create(ctx, b.Target.Admin); err != nil {
			return err
		}
		err := b.awaitCodes(ctx, s, func(ctx context.Context) error { return s.fill(ctx, b.Target.Admin, b.codes, nil) })
		if err != nil {
			return err
		}
	}
	return nil
}

// runPhase runs, audits and reports one phase.
func (b *bench) runPhase(ctx context.Context, p *phase, run int) (*Result, error) {
	done, err := b.drivePhase(ctx, p, run)
	if err != nil {
		return nil, err
	}
	return done.result, b.auditPhase(ctx, done)
}

type phaseRun struct {
	*phase
	run     int
	result  *Result
	ledgers []*Ledger
}

// drivePhase runs one phase. The caller must pass the result to bench.close.
func (b *bench) drivePhase(ctx context.Context, p *phase, run int) (*phaseRun, error) {
	b.Say("run %d of %d: %s", run+1, b.Runs, p.label)
	runtime.GC() // collect setup garbage before measuring
	ledgers := make([]*Ledger, 0, ThreadsMax)
	job := &Job{
		Load: p.load, Label: fmt.Sprintf("%s, run %d of %d", p.label, run+1, b.Runs), Address: b.Target.Address,
		Script: func(lane int) Script {
			ledgers = append(ledgers, new(Ledger))
			return p.script(lane, ledgers[len(ledgers)-1])
		},
		Protocol: func() Protocol { return b.protocol(p) },
		Live:     b.Live, Portable: b.Portable, observe: p.observe,
	}
	job.Load.Seed = mix(b.Seed + uint64(run))
	memory := b.watchMemory(ctx)
	before := cpuTime()
	tally, err := b.drive(ctx, job, p)
	peak := memory()
	if err != nil {
		return nil, err
	}
	result := newResult(run, &p.load, tally)
	result.Memory = peak
	if tally.Sent == 0 && tally.WarmUp > 0 {
		b.note("run %d of %s measured nothing, because it ended during the warm-up; shorten that, or allow more requests", run+1, p.label)
	}
	if sent := tally.Sent + tally.WarmUp; sent > 0 && b.Target.Address != "" {
		result.GeneratorCPU = float64((cpuTime() - before).Microseconds()) / float64(sent)
	}
	return &phaseRun{phase: p, run: run, result: result, ledgers: ledgers}, nil
}

func (b *bench) protocol(p *phase) Protocol {
	host, key, shape := b.Target.Address, b.Target.Key, &p.shape
	plain := NewHTTP(host, key, shape)
	if shape.shop == nil {
		return plain
	}

	shop := &shopProtocol{HTTP: plain, encoder: shape.shop.NewEncoder(host, key.AppID, key.AppToken)}
	if p.protocol != nil {
		return p.protocol(shop)
	}

	return shop
}

func (b *bench) auditPhase(ctx context.Context, c *phaseRun) (err error) {
	if b.Target.Admin != nil && len(c.sets) > 0 {
		b.Say("run %d of %d: audit", c.run+1, b.Runs)
		if c.result.Audit, err = audit(ctx, b.Target.Admin, &c.shape, c.sets, c.ledgers); err != nil {
			return err
		}
		if c.audit != nil {
			if err := c.audit(ctx, c.result.Audit); err != nil {
				return err
			}
		}
	}
	b.addAudited(c)
	return nil
}

// addAudited reports a run, and fails it if its audit has violations.
func (b *bench) addAudited(c *phaseRun) {
	if a := c.result.Audit; a != nil && !a.Clean() {
		b.fail("run %d of %s: the audit found: %s", c.run+1, c.label, strings.Join(a.Violations, "; "))
	}

	b.report.add(c.phase, c.result)
}

func (b *bench) drive(ctx context.Context, job *Job, p *phase) (*Tally, error) {
	if b.Target.Address != "" {
		return Drive(ctx, job)
	}
	return driveEngine(ctx, job, b.Target.Engine, &p.shape)
}

func (b *bench) note(format string, args ...any) {
	b.report.Notes = append(b.report.Notes, fmt.Sprintf(format, args...))
}

func (b *bench) fail(format string, args ...any) {
	b.report.Failures = append(b.report.Failures, fmt.Sprintf(format, args...))
}

// Scenarios returns the scenario names.
func Scenarios() []string {
	names := make([]string, 0, len(scenarioTable))
	for _, s := range scenarioTable {
		names = append(names, s.name)
	}
	return names
}

func newScenario(c *Config) (scenario, error) {
	i := slices.IndexFunc(scenarioTable, func(s scenarioEntry) bool { return s.name == c.Scenario })
	if i < 0 {
		return nil, fmt.Errorf("scenario: %q is not one of %s", c.Scenario, strings.Join(Scenarios(), ", "))
	}
	return scenarioTable[i].make(c), nil
}

var errNeedsAdmin = errors.New("this scenario requires a target with a full API")
