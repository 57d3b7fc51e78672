package shopsim

import (
	"fmt"
	"slices"
)

const (
	// scenarioInterval is the number of steps for each scenario of one kind.
	scenarioInterval = 80

	// The parts of a scenario are this many steps apart.
	scenarioGapMin, scenarioGapMax = 8, 20

	scenarioCode = "SCENARIO"
)

// scenario is a scripted sequence whose results are known. Unlike an interlude, it spreads over several
// steps, so that faults, archiving and a restore happen between a write and the request that relies on it.
type scenario struct {
	name  string // unique, and the prefix of its orders, customers and keys
	kind  Kind
	setup []Operation
	parts [][]Operation // at least three; each joins another step
	audit []Operation   // reads whose results hold from the last part on

	// expires is set if the results change once a day passes between two parts.
	expires bool
}

// WithScenarios returns the workload with scenarios (G4). The last of each kind ends in Closing.
func (w Workload) WithScenarios() Workload {
	d := newDice(w.seed, scenarioStream)

	w.Setup = slices.Concat(w.Setup, scenarioSetup())
	w.Audit = slices.Concat(w.Audit, []Operation{report("/v1/liability?campaign=" + soldCardCampaign)})
	w.Traffic = slices.Clone(w.Traffic)

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, provisionalStatus(d, fmt.Sprint("provisional-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, copiedLines(d, fmt.Sprint("copied-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, cardHold(d, fmt.Sprint("hold-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, unusableCard(d, fmt.Sprint("unusable-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, spentCard(d, fmt.Sprint("spent-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, payouts(fmt.Sprint("payout-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, quoteTokens(fmt.Sprint("token-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, mailing(fmt.Sprint("mailing-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, grocersCart(fmt.Sprint("grocer-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, atTheCounter(fmt.Sprint("counter-", start)))
	}

	for _, start := range scenarioStarts(d, len(w.Traffic)) {
		w.addScenario(d, start, portalRewards(fmt.Sprint("portal-", start)))
	}

	return w
}

// scenarioSetup creates what all scenarios share. The code's reservations last for a day.
func scenarioSetup() []Operation {
	discount := reusable(object{"type": "AMOUNT", "amount_off": 100})

	var s shop
	s.setUp(post("/v1/campaigns", object{"name": scenarioCode, "voucher": discount, "session_ttl_max": day.Seconds()}))
	s.addCode(scenarioCode, scenarioCode)
	s.addCardSales()

	return script("scenarios", kindSetUp, s.setup)
}

// scenarioStarts returns ascending steps, of which the last leaves no room for three parts.
func scenarioStarts(d dice, steps int) (starts []int) {
	last := max(steps-d.between(1, 2*scenarioGapMin), 0)

	for start := d.between(10, scenarioInterval/2); start < last; start += scenarioInterval {
		starts = append(starts, start)
	}

	return append(starts, last)
}

// addScenario attaches a scenario from the given step on. Parts that do not fit open the closing.
func (w *Workload) addScenario(d dice, step int, s scenario) {
	w.Setup = append(w.Setup, script(s.name, kindSetUp, s.setup)...)

	var closing []Operation
	var previous string

	for i, part := range s.parts {
		name := fmt.Sprint(s.name, "-", i)
		part = following(previous, script(name, s.kind, part))

		part[len(part)-1].completes = name
		previous = name

		if step >= len(w.Traffic) {
			closing = append(closing, part...)
			continue
		}

		w.Traffic[step].Extras = slices.Concat(w.Traffic[step].Extras, part)
		step = w.stepAfter(step, d.between(scenarioGapMin, scenarioGapMax), s.expires)
	}

	w.Closing = slices.Concat(closing, w.Closing)
	w.Audit = append(w.Audit, following(previous, s.audit)...)
}

// stepAfter returns the step that is gap later, or with isSameDay the last one before days pass.
func (w *Workload) stepAfter(step, gap int, isSameDay bool) int {
	for next := step + 1; isSameDay && next <= step+gap && next < len(w.Traffic); next++ {
		if w.Traffic[next].Delay >= day {
			return next - 1
		}
	}

	return step + gap
}

// script prepares operations that the accountant ignores. Their keys start with name.
func script(name string, kind Kind, operations []Operation) []Operation {
	for i := range operations {
		op := &operations[i]

		// The replay of a new API key has no secret, so each attempt creates another.
		if op.takesKey() && op.Path != keysPath {
			op.Key = fmt.Sprint(name, "-key-", i)
		}

		op.Kind, op.Delay, op.isUnbooked = kind, stepDelay, true
	}

	return operations
}

// following makes operations depend on a part, so that they are skipped if it was removed (G2).
func following(part string, operations []Operation) []Operation {
	for i := range operations {
		operations[i].follows = part
	}

	return operations
}

// IsScripted reports whether op belongs to a part of a scenario.
func (op Operation) IsScripted() bool { return slices.Contains(scenarioKinds, op.Kind) }

// scenarioCheckout returns a request that applies the scenarios' code to an order.
func scenarioCheckout(order object) object {
	return object{"redeemables": []object{voucher(scenarioCode).entry}, "order": order}
}
