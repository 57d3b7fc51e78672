package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// overload checks that an overloaded target sustains throughput, sheds excess requests quickly and
// recovers. A closed loop finds the peak rate, then an open loop offers a multiple of it. Arrivals
// beyond the generator's capacity are dropped and reported.
type overload struct {
	times float64
	batch uint64 // 0 disables batching
	sets  []*Set // one per phase and run
}

// The phases of overload, in order.
const (
	phaseHighest  = "highest load"
	phaseBefore   = "half load before"
	phaseOverload = "overload"
	phaseAfter    = "half load after"
	overPhases    = 4
)

const (
	// baselineDurationMax limits the phases other than overload.
	baselineDurationMax = 10 * time.Second
	// Overload multiplies the connections by ~, up to crowdMax.
	crowdTimes = 32
	crowdMax   = ConnectionsMax / 2
	// patience bounds the wait for a connection. It tolerates generator jitter without masking
	// target latency.
	patience = 5 * time.Millisecond
	// retryAfter matches the server's Retry-After header.
	retryAfter = time.Second
)

func newOverload(c *Config) scenario {
	s := &overload{times: c.Times}
	if c.Shares[Batch] > 0 {
		s.batch = c.BatchSize
	}
	return s
}

func (s *overload) prepare(ctx context.Context, b *bench) error {
	if s.times <= 0 {
		return errors.New("overload requires a positive multiple of the peak load")
	}
	codes := orElse(b.Codes, guessCodes)
	if codes < s.batch {
		return fmt.Errorf("%d codes are fewer than a batch of %d", codes, s.batch)
	}
	for i := range overPhases * b.Runs {
		s.sets = append(s.sets, b.newSet(fmt.Sprintf("overload-%d", i+1), codes))
	}
	return b.fill(ctx, s.sets...)
}

// run defers audits until all phases finish, since a pause would hide recovery time.
func (s *overload) run(ctx context.Context, b *bench, run int) error {
	var all []*phaseRun
	load := func(label string, l Load) (*Result, error) {
		set := s.sets[overPhases*run+len(all)]
		done, err := b.drivePhase(ctx, &phase{
			label: label, load: l, shape: b.shape(), sets: []*Set{set},
			script: func(lane int, l *Ledger) Script {
				return &redeemScript{ledger: l, codes: b.picker(set, false, nil, lane), keys: &b.keys, customers: b.Customers, batch: s.batch}
			},
		}, run)
		if err != nil {
			return nil, err
		}
		all = append(all, done)
		return done.result, nil
	}
	if err := s.phases(b, load); err != nil {
		return err
	}
	for _, done := range all {
		if err := b.auditPhase(ctx, done); err != nil {
			return err
		}
	}
	return nil
}

func (s *overload) phases(b *bench, load func(label string, l Load) (*Result, error)) error {
	calm := b.Load
	if calm.Requests == 0 { // else their number ends it
		calm.Duration = min(calm.Duration, baselineDurationMax)
	}
	highest, err := load(phaseHighest, calm)
	if err != nil {
		return err
	}
	best := highest.AnswerRate
	if best == 0 {
		return errors.New("no responses received")
	}
	calm.Rate, calm.Arrivals = best/2, Poisson
	if _, err := load(phaseBefore, calm); err != nil {
		return err
	}
	crowd := b.Load
	crowd.Connections = min(max(crowdMax, calm.Connections), crowdTimes*calm.Connections)
	crowd.Rate, crowd.Arrivals, crowd.Patience = s.times*best, Poisson, patience
	if !b.Impatient {
		crowd.RetryAfter = retryAfter
	}
	overloaded, err := load(phaseOverload, crowd)
	if err != nil {
		return err
	}
	if overloaded.Dropped > overloaded.Scheduled/100 {
		b.note("of %.0f requests per second (%s times the peak load), only %.0f were sent: no connection was free for the rest within %v",
			crowd.Rate, number(s.times), float64(overloaded.Sent)/overloaded.Seconds, patience)
	}
	_, err = load(phaseAfter, calm)
	return err
}

// steadyRate returns redemptions per second excluding the drain period, which skews short runs.
// Runs limited by request count use the overall rate.
func (r *Result) steadyRate(l *Load) float64 {
	course := r.Course[:min(len(r.Course), int(min(l.Duration, time.Duration(r.Seconds*float64(time.Second)))/slotWidth))]
	if len(course) == 0 || l.Requests > 0 {
		return r.RedemptionRate
	}
	sum := 0.0
	for _, n := range course {
		sum += float64(n)
	}
	return sum / (float64(len(course)) * slotWidth.Seconds())
}

// ratio returns 0 if b is 0, as in a phase without responses.
func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

func (s *overload) conclude(b *bench) {
	kind := Redeem.String()
	if s.batch > 0 {
		kind = Batch.String()
	}
	figure := func(name, metric, unit string, of func(run int) float64) {
		values := make([]float64, b.Runs)
		for run := range values {
			values[run] = of(run)
		}
		v := spreadOf(values)
		b.report.Figures = append(b.report.Figures, Figure{Name: name, Metric: metric, Unit: unit, Value: v.Median, Low: v.Min, High: v.Max})
	}
	at := func(label string, run int) *Result { return b.report.phase(label).Runs[run] }
	rate := func(label string, run int) float64 { return at(label, run).steadyRate(&b.Load) }
	p99 := func(label string, run int) float64 {
		if k := at(label, run).Kind(kind); k != nil {
			return k.At["p99"]
		}
		return 0
	}
	figure("offered, to the highest load", "offered", "", func(run int) float64 {
		r := at(phaseOverload, run)
		return ratio(ratio(float64(r.Sent), r.Seconds), at(phaseHighest, run).AnswerRate)
	})
	figure("redemptions a second under overload, to the highest load", "kept", "", func(run int) float64 {
		return ratio(rate(phaseOverload, run), rate(phaseHighest, run))
	})
	figure("p99 of what was accepted under overload", "accepted-p99", "ms", func(run int) float64 { return p99(phaseOverload, run) })
	figure("p99 until the others were told", "shed-p99", "ms", func(run int) float64 {
		if k := at(phaseOverload, run).Kind(kind); k != nil {
			return k.ShedAt["p99"]
		}
		return 0
	})
	figure("redemptions a second at half load, after to before", "recovered", "", func(run int) float64 {
		return ratio(rate(phaseAfter, run), rate(phaseBefore, run))
	})
	figure("p99 at half load, after to before", "recovered-p99", "", func(run int) float64 {
		return p99(phaseAfter, run) / max(p99(phaseBefore, run), 1e-3)
	})
}
