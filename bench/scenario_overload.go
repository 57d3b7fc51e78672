package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// overload asks whether a target that is offered far more than it can do goes on
// doing what it can, says no to the rest at once, and is well again when it is over.
//
// The highest load is found by a closed loop: what a target answers when it is never
// asked faster. Times that comes by an open loop, as customers do who know nothing of
// each other. Where that is more than the connections and the generator can carry, the
// rest is dropped, and the report says how much was offered.
type overload struct {
	times float64
	batch uint64 // redemptions a request; 0 is one alone
	sets  []*Set // one a phase, all phases of a run in a row
}

// The phases of overload, in order.
const (
	phaseHighest = "highest load"
	phaseBefore  = "half load before"
	phaseOver    = "overload"
	phaseAfter   = "half load after"
	overPhases   = 4
)

const (
	// briefly is the longest that the other phases take: enough for a p99 of any load
	// worth the name.
	briefly = 10 * time.Second
	// crowdTimes as many connections as for the highest load bring the overload, up to
	// crowdMax: half of what a server takes from one address.
	crowdTimes = 32
	crowdMax   = ConnectionsMax / 2
	// patience is how long a customer of the overload waits for a connection: so long
	// that a generator that is late by a turn loses none, so short that it hides nothing
	// of the target's latency.
	patience = 5 * time.Millisecond
	// retryAfter is what Scrip's answers ask for, and the least that they could.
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

// run carries out the phases one after the other, and audits them only then: a pause
// after the overload would hide how long the target needs to recover.
func (s *overload) run(ctx context.Context, b *bench, run int) error {
	var all []*carried
	load := func(label string, l Load) (*Result, error) {
		set := s.sets[overPhases*run+len(all)]
		done, err := b.load(ctx, &phase{
			label: label, load: l, shape: b.shape(), sets: []*Set{set},
			script: func(lane int, l *Ledger) Script {
				return &uses{ledger: l, codes: b.picker(set, false, nil, lane), keys: &b.keys, customers: b.Customers, batch: s.batch}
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
		if err := b.close(ctx, done); err != nil {
			return err
		}
	}
	return nil
}

func (s *overload) phases(b *bench, load func(label string, l Load) (*Result, error)) error {
	calm := b.Load
	if calm.Requests == 0 { // else their number ends it
		calm.Duration = min(calm.Duration, briefly)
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
	over, err := load(phaseOver, crowd)
	if err != nil {
		return err
	}
	if over.Dropped > over.Scheduled/100 {
		b.note("of %.0f requests per second (%s times the peak load), only %.0f were sent: no connection was free for the rest within %v",
			crowd.Rate, number(s.times), float64(over.Sent)/over.Seconds, patience)
	}
	_, err = load(phaseAfter, calm)
	return err
}

// steadyRate is redemptions a second while the arrivals lasted: the last answers come
// some time after them, and would make a short run look slow. How long that was is not
// known of a run that ended by the number of its requests.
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

// ratio is 0 where there is nothing to compare with: a phase may be too short for a
// single answer.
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
		r := at(phaseOver, run)
		return ratio(ratio(float64(r.Sent), r.Seconds), at(phaseHighest, run).AnswerRate)
	})
	figure("redemptions a second under overload, to the highest load", "kept", "", func(run int) float64 {
		return ratio(rate(phaseOver, run), rate(phaseHighest, run))
	})
	figure("p99 of what was accepted under overload", "accepted-p99", "ms", func(run int) float64 { return p99(phaseOver, run) })
	figure("p99 until the others were told", "shed-p99", "ms", func(run int) float64 {
		if k := at(phaseOver, run).Kind(kind); k != nil {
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
