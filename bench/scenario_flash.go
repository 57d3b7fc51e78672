package bench

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// flashSale has customers compete for one limited code or for single-use codes. The number of
// winners must be exact.
type flashSale struct {
	uses   int64 // of all codes together
	codes  uint64
	units  unitSale
	people int64
	within time.Duration
	sets   []*Set

	reserved []reservedRun // empty without reservations
}

const (
	flashTime = 3 * time.Second
	// flashP99Max is the highest acceptable p99 latency.
	flashP99Max = 250 // milliseconds
)

func newFlashSale(c *Config) *flashSale {
	s := &flashSale{uses: c.Limit, codes: 1, people: c.People, within: c.Within}
	if c.Codes > 1 {
		s.codes, s.uses = c.Codes, int64(c.Codes)
	}
	if c.Units > 0 {
		s.units, s.uses = unitSale{c.Limit, c.Units}, (c.Limit+c.Units-1)/c.Units
	}
	if s.people == 0 {
		s.people = s.uses * c.Crowd
	}
	switch {
	case c.Load.Open():
		s.within = time.Duration(float64(s.people) / c.Load.Rate * float64(time.Second))
	case s.within == 0:
		s.within = flashTime
	}
	return s
}

func (s *flashSale) prepare(ctx context.Context, b *bench) error {
	if s.uses < 1 || s.people < 1 || s.within <= 0 {
		return fmt.Errorf("invalid sale: %d customers for %d uses in %v", s.people, s.uses, s.within)
	}
	settings := &b.report.Settings
	settings.Rate, settings.Arrivals = s.rate(), b.Load.Arrivals.String()
	settings.WarmUp, settings.Duration, settings.Codes = 0, s.within.Seconds(), s.codes
	for run := range b.Runs {
		set := b.newSet(fmt.Sprintf("flash-%d", run+1), s.codes)
		set.units = s.units
		if s.units.total == 0 {
			set.Limit = s.uses / int64(s.codes)
		}
		s.sets = append(s.sets, set)
	}
	if b.Reserve > 0 {
		settings.Answers = "full"
		if b.Target.Admin == nil || b.Target.Address == "" {
			return errNeedsAdmin
		}
	}
	return b.fill(ctx, s.sets...)
}

func (s *flashSale) rate() float64 { return float64(s.people) / s.within.Seconds() }

func (s *flashSale) run(ctx context.Context, b *bench, run int) error {
	set := s.sets[run]
	load := b.Load
	load.Requests, load.WarmUp, load.Rate = s.people, 0, s.rate()
	// Arrivals are random, so allow slack. The request count ends the run.
	load.Duration = 2*s.within + time.Second
	shape := b.shape()
	if b.Reserve > 0 {
		return s.runWithReservations(ctx, b, &phase{label: "flash-sale", load: load, shape: shape, sets: []*Set{set}}, run)
	}
	shape.Customers = true
	if s.units.total > 0 {
		shape.orders = s.units.orders()
	}
	var comers, codes Counter
	result, err := b.runPhase(ctx, &phase{
		label: "flash-sale", load: load, shape: shape, sets: []*Set{set},
		script: func(lane int, l *Ledger) Script {
			p := b.picker(set, true, &codes, lane)
			p.again = true
			return &crowd{redeemScript{ledger: l, codes: p, keys: &b.keys}, &comers}
		},
	}, run)
	if err != nil {
		return err
	}
	if result.Audit == nil {
		return nil
	}
	won := result.Audit.Acknowledged + result.Audit.Settled
	b.Say("run %d: %d of %d won, declined: %s", run+1, won, load.Requests, formatCounts(result.Refusals))
	if want := min(s.uses, load.Requests-result.Dropped-result.Unfinished); won != want {
		b.fail("run %d: %d customers won, and there were %d uses", run+1, won, want)
	}
	return nil
}

func (s *flashSale) conclude(b *bench) {
	b.report.Figures = append(b.report.Figures,
		Figure{Name: "winners a run", Value: float64(s.outcome().paid)}, Figure{Name: "customers a run", Value: float64(s.people)})
	if s.units.total > 0 {
		b.report.Figures = append(b.report.Figures,
			Figure{Name: "units a run", Value: float64(s.units.total)}, Figure{Name: "units a customer", Value: float64(s.units.perCustomer)})
	}
	if p := b.report.phase("flash-sale"); p != nil {
		b.report.Answer = s.summary(p) + s.abandonmentNote(b.Reserve)
	}
}

// loadResult is the worst of a sale's runs.
type loadResult struct {
	p99  float64 // of the slowest kind of request, in milliseconds
	lost int64   // requests without a result
}

func assessLoad(p *Phase) (worst loadResult) {
	for _, r := range p.Runs {
		lost := r.Dropped + r.Unfinished

		for _, k := range r.Kinds {
			worst.p99 = max(worst.p99, k.At["p99"])
			lost += k.Unknown + k.Failed + k.Shed
		}

		worst.lost = max(worst.lost, lost)
	}

	return worst
}

func (l loadResult) held() bool { return l.lost == 0 && l.p99 <= flashP99Max }

// summary assesses the machine by its worst run.
func (s *flashSale) summary(p *Phase) string {
	load := assessLoad(p)
	slowest, lost := load.p99, load.lost
	won, abandoned := s.outcome().paid, s.outcome().abandoned
	outcome := formatThousands(won) + " succeeded"
	if abandoned > 0 {
		outcome += ", " + formatThousands(abandoned) + " abandoned their reservation"
	}
	stock := formatThousands(s.uses) + " uses"
	if s.units.total > 0 {
		stock = fmt.Sprintf("%s units (at most %s each)", formatThousands(s.units.total), formatThousands(s.units.perCustomer))
	}
	text := fmt.Sprintf("%s customers arrived within %v for %s: %s, %s were declined, and p99 latency was %s ms.",
		formatThousands(s.people), Spoken(s.within), stock, outcome, formatThousands(max(0, s.people-won-abandoned-lost)), number(slowest))
	switch {
	case lost > 0:
		return text + " " + formatThousands(lost) + " got no response. This machine is too slow."
	case !load.held():
		return text + " Latency is high: this machine is too slow."
	}
	return text + " This machine is fast enough."
}

// Spoken formats d without trailing zero units: 5m, not 5m0s.
func Spoken(d time.Duration) string {
	text := d.Round(time.Second).String()
	for _, nothing := range []string{"m0s", "h0m"} {
		if strings.HasSuffix(text, nothing) {
			text = text[:len(text)-2]
		}
	}
	return text
}

func formatThousands(n int64) string {
	text := strconv.FormatInt(n, 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

type crowd struct {
	redeemScript
	comers *Counter
}

// Next redeems as a new customer.
func (s *crowd) Next(op *Op) bool {
	if !s.redeemScript.Next(op) {
		return false
	}
	op.Customer = 1 + s.comers.take(1)
	return true
}

type giftCards struct {
	balance int64
	sets    []*Set
}

const (
	// hotCards is small enough to keep every card contended.
	hotCards = 10
	// cardBalance lasts for a million redemptions from hotCards.
	cardBalance = 55_000_000
)

func (s *giftCards) prepare(ctx context.Context, b *bench) error {
	if s.balance == 0 {
		s.balance = cardBalance
	}
	for run := range b.Runs {
		set := b.newSet(fmt.Sprintf("cards-%d", run+1), orElse(b.Codes, hotCards))
		set.Balance = s.balance
		s.sets = append(s.sets, set)
	}
	return b.fill(ctx, s.sets...)
}

func (s *giftCards) run(ctx context.Context, b *bench, run int) error {
	set := s.sets[run]
	shape := b.shape()
	shape.Credits = true
	_, err := b.runPhase(ctx, &phase{
		label: "gift-cards", load: b.Load, shape: shape, sets: []*Set{set},
		script: func(lane int, l *Ledger) Script {
			p := b.picker(set, false, nil, lane)
			return &redeemScript{ledger: l, codes: p, keys: &b.keys, customers: b.Customers,
				credits: func() int64 { return creditsMin + p.rng.Int64N(creditsMax-creditsMin+1) }}
		},
	}, run)
	return err
}

func (s *giftCards) conclude(*bench) {}
