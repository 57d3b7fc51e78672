package bench

import (
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/rehearsal"
	"github.com/scrip-engine/scrip/wire"
)

// Rehearsal is the result of rehearsing a shop's own sale.
type Rehearsal struct {
	Sale     string `json:"sale"`
	Currency string `json:"currency"`
	// Held is set if every shopper got their responses, and their p99 latency was acceptable.
	Held     bool                `json:"held"`
	Findings []Finding           `json:"findings"`
	Shoppers rehearsal.Totals    `json:"shoppers"`
	Points   int64               `json:"points"`
	Declines []rehearsal.Decline `json:"declines"`
	Stock    *rehearsal.Stock    `json:"stock,omitempty"`
	// Cores is the server's mean CPU usage until the last order that got the sale.
	Cores float64 `json:"server_cores"`

	StepSeconds float64 `json:"step_seconds"`
	Steps       []Step  `json:"steps"`
}

// Finding answers one of a team's questions.
type Finding struct {
	Question string `json:"question"`
	Answer   string `json:"answer"`
}

// Step describes a part of a sale. Shoppers count at the time of their quote.
type Step struct {
	Shoppers int64   `json:"shoppers"`
	Paid     int64   `json:"paid"`
	Declined int64   `json:"declined"`
	P50      float64 `json:"p50_ms"`
	P99      float64 `json:"p99_ms"`
}

func (s *rehearsalScenario) conclude(b *bench) {
	r := &Rehearsal{
		Sale: s.crowd.Name, Currency: s.crowd.Currency, Shoppers: s.crowd.Totals(), Points: s.crowd.Points,
		Declines: s.crowd.Declines(), StepSeconds: s.course.step.Seconds(),
	}

	reservation, lastSale := s.crowd.ReservationOf(b.Reserve), s.addSteps(r)
	r.Stock, r.Cores = s.crowd.Stock(reservation, s.course.step, len(r.Steps)), s.course.coresUntil(lastSale)

	load := assessLoad(b.report.Phases[0])
	r.Held = load.held()

	r.Findings = []Finding{
		{"Did the machine hold?", load.answer()},
		{"When did it sell out?", r.sellOutAnswer(reservation)},
		{"What did it cost?", r.costAnswer()},
		{"Who was declined?", r.declineAnswer()},
		{"How much headroom is left?", r.headroomAnswer(b.report.Machine.Cores, s.rate())},
		{"Did the limits hold?", auditAnswer(b.report.Phases[0].Runs[0].Audit)},
	}

	b.report.Rehearsal, b.report.Notes = r, append(b.report.Notes, s.crowd.Notes...)
	b.report.Answer = fmt.Sprintf("%s shoppers came for %s within %s: %s paid, %s abandoned their quote, and %s were declined.",
		formatThousands(s.people), r.Sale, Spoken(s.within), formatThousands(r.Shoppers.Paid), formatThousands(r.Shoppers.Abandoned),
		formatThousands(r.Shoppers.Declined))

	if !r.Held {
		b.fail("the machine did not hold")
	}
}

// addSteps returns the time of the last order that got the sale.
func (s *rehearsalScenario) addSteps(r *Rehearsal) (lastSale time.Duration) {
	r.Steps = make([]Step, max(len(s.course.latencies), 1))

	for i, latencies := range s.course.latencies {
		r.Steps[i].P50, r.Steps[i].P99 = millis(latencies.ValueAtPercentile(50)), millis(latencies.ValueAtPercentile(99))
	}

	for _, visit := range s.crowd.Visits {
		if visit.At == 0 { // never sent
			continue
		}

		step := &r.Steps[min(s.course.stepOf(visit.At), len(r.Steps)-1)]
		step.Shoppers++

		switch visit.Outcome {
		case rehearsal.Declined:
			step.Declined++
		case rehearsal.Paid:
			step.Paid++

			if visit.HasSale() {
				lastSale = max(lastSale, visit.At)
			}
		}
	}

	return lastSale
}

func (l loadResult) answer() string {
	latency := fmt.Sprintf("p99 latency was %s ms", number(l.p99))

	switch {
	case l.lost > 0:
		return fmt.Sprintf("No. %s requests were rejected, not sent or got no response, and %s.", formatThousands(l.lost), latency)
	case !l.held():
		return fmt.Sprintf("No. Every request got a response, but %s, above the %d ms that a checkout can wait.", latency, flashP99Max)
	}

	return fmt.Sprintf("Yes. Every request got a response, and %s.", latency)
}

func (r *Rehearsal) formatStock(amount int64) string {
	if r.Stock.IsMoney {
		return wire.Money(amount, r.Currency)
	}

	return formatThousands(amount)
}

// initialStock describes the stock before the sale, which earlier use may have reduced.
func (r *Rehearsal) initialStock() string {
	const form = "the %s %s that it had left at the start"

	if r.Stock.IsMoney {
		return fmt.Sprintf(form, r.Stock.Measure+" of", r.formatStock(r.Stock.Initial))
	}

	return fmt.Sprintf(form, r.formatStock(r.Stock.Initial), r.Stock.Measure)
}

func (r *Rehearsal) sellOutAnswer(reservation time.Duration) string {
	stock := r.Stock
	if stock == nil {
		return "It did not: no order counted toward a limit on the whole sale."
	}

	at, hasSoldOut := stock.SoldOutAt.Get()

	switch {
	case hasSoldOut && stock.Limits > 1:
		return fmt.Sprintf("After %s, %s had used %s. In all, %d of %d limits ran out.", spokenSeconds(at), stock.Owner, r.initialStock(), stock.SoldOut, stock.Limits)
	case hasSoldOut:
		return fmt.Sprintf("After %s, %s had used %s.", spokenSeconds(at), stock.Owner, r.initialStock())
	}

	answer := fmt.Sprintf("It did not. %s still has %s of %s.", stock.Owner, r.formatStock(stock.Left), r.initialStock())
	if stock.Reserved > 0 {
		answer += fmt.Sprintf(" Abandoned quotes, which reserve for %s, held %s of that when the last shopper came.", Spoken(reservation), r.formatStock(stock.Reserved))
	}

	return answer
}

func spokenSeconds(seconds float64) string {
	const exactBelow = 10

	if seconds < exactBelow {
		return fmt.Sprintf("%.1fs", seconds)
	}

	return Spoken(time.Duration(seconds * float64(time.Second)))
}

func (r *Rehearsal) costAnswer() string {
	t := &r.Shoppers
	costs := []string{wire.Money(t.Discounts, r.Currency) + " in discounts"}

	if t.Gifts > 0 {
		costs = append(costs, wire.Money(t.Gifts, r.Currency)+" from gift cards")
	}

	answer := fmt.Sprintf("%s, on %s orders that paid %s.", strings.Join(costs, " and "), formatThousands(t.Paid-t.PaidWithoutSale), wire.Money(t.Revenue, r.Currency))
	if r.Points > 0 {
		answer += fmt.Sprintf(" The shoppers earned %s points.", formatThousands(r.Points))
	}

	return answer
}

func (r *Rehearsal) declineAnswer() string {
	answer := "Nobody."
	if len(r.Declines) > 0 {
		answer = fmt.Sprintf("%s shoppers, for the reasons below.", formatThousands(r.Shoppers.Declined))
	}

	if without := r.Shoppers.PaidWithoutSale; without > 0 {
		answer += fmt.Sprintf(" %s paid without the sale, because it was sold out or reserved by other carts, did not apply to their cart or lost to another offer.", formatThousands(without))
	}

	return answer
}

// headroomShare is the part of the cores that a sale can use before requests queue.
const headroomShare = 0.7

func (r *Rehearsal) headroomAnswer(cores int, rate float64) string {
	usage := fmt.Sprintf("While it sold, the server used %.2f of %d cores", r.Cores, cores)
	factor := ratio(headroomShare*float64(cores), r.Cores)

	switch {
	case r.Cores == 0:
		return "Unknown: the server reported no CPU time."
	case !r.Held || factor < 1.1:
		return "None. " + usage + ", which it shares with the load generator."
	}

	return fmt.Sprintf("About %.1f times this crowd, or %s shoppers a second. %s; the estimate allows %.0f%% of them. Confirm it with more --people.",
		factor, formatThousands(int64(factor*rate)), usage, 100*headroomShare)
}

func auditAnswer(a *Audit) string {
	if !a.Clean() {
		return fmt.Sprintf("No. The audit found %d violations; the first: %s.", len(a.Violations)+a.More, a.Violations[0])
	}

	return fmt.Sprintf("Yes. All %s orders are paid as quoted, and agree with the sale's limits, budgets and points.", formatThousands(a.Listed))
}

// DeclineRows returns the table of declines, with its header. It is empty without any.
func (r *Rehearsal) DeclineRows() (rows [][]string) {
	if len(r.Declines) > 0 {
		rows = append(rows, []string{"Reason", "Shoppers", "On a second visit", "From", "Until"})
	}

	for _, d := range r.Declines {
		rows = append(rows, []string{d.Reason, formatThousands(d.Shoppers), formatThousands(d.Returning), spokenSeconds(d.From), spokenSeconds(d.Until)})
	}

	return rows
}
