package shopsim

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"
)

const (
	// stepDelay exceeds the ten seconds within which a write of unknown outcome can take effect
	// (P5), so a lost attempt never overtakes a later operation.
	stepDelay = 15 * time.Second
	day       = 24 * time.Hour

	// retryWindow is the number of recent writes that may be retried. Together they span far less
	// than the day for which keys are kept (P3).
	retryWindow = 40
	// concurrentActivities is the number of checkouts and other activities that interleave.
	concurrentActivities = 3
	// closingSample is the number of keys replayed, and of orders returned, at the end.
	closingSample = 8
	// closingTraffic is the number of ordinary operations that follow them.
	closingTraffic = 12
)

// Epoch is the time at which a workload starts, in Unix milliseconds.
const Epoch = 1_800_000_000_000

// Workload is the life of one shop. Its parts run in the order of the fields.
type Workload struct {
	// Setup creates the shop. Each operation must succeed.
	Setup []Operation
	// Traffic interleaves order lifecycles with staff actions, over months.
	Traffic []Operation
	// Closing replays keys, returns old orders and resumes the traffic. It must start within
	// 12 hours after Traffic.
	Closing []Operation
	// Audit reads all balances, counters and budgets. It may run at any time after Setup.
	Audit []Operation
	// Barriers await all background workers that the shop uses.
	Barriers []Barrier

	seed uint64
}

// Generate returns the workload of a seed, with the given number of operations in its traffic.
func Generate(seed uint64, operations int) Workload {
	g := generator{shop: newShop(seed)}
	w := g.generate(seed, func(steps, _ int) bool { return steps < operations })
	g.addInterludes(&w)
	g.addPlans(&w)

	if seed >= FirstGrocerSeed {
		g.addReportedOrders(&w)
		g.addStockFeeds(&w)
		g.addProgramEdits(&w)
	}

	return w
}

// GenerateOrders is Generate for a traffic that starts the given number of orders. It has no
// interludes, which need a cluster to be of use.
func GenerateOrders(seed uint64, orders int) Workload {
	g := generator{shop: newShop(seed)}

	return g.generate(seed, func(_, started int) bool { return started < orders })
}

func (g *generator) generate(seed uint64, continues func(steps, orders int) bool) Workload {
	w := Workload{Audit: slices.Concat(g.shop.audit, g.shop.automaticAudit), Barriers: g.shop.barriers(), seed: seed}

	w.Setup = g.scheduleAll(g.shop.setup)

	for continues(len(w.Traffic), g.orders) {
		step := g.next()
		step.Extras = append(step.Extras, g.scheduleAll(g.shop.season.maybeEdit())...)
		w.Traffic = append(w.Traffic, step)
	}

	w.Closing = g.closing()

	return w
}

// generator interleaves a shop's activities into one sequence.
type generator struct {
	shop       *shop
	activities [concurrentActivities][]Operation // the remaining operations of each

	erased []string // source IDs of customers

	orders    int
	keys      int
	sold      []*order
	retryable []Operation
}

func (g *generator) next() Operation {
	s := g.shop
	if len(g.retryable) > 0 && s.chance(6) {
		return pick(s.dice, g.retryable...)
	}

	activity := &g.activities[s.IntN(concurrentActivities)]
	if len(*activity) == 0 {
		*activity = g.newActivity()
	}

	op := g.schedule((*activity)[0])
	*activity = (*activity)[1:]

	if s.chance(2) {
		op.Delay = time.Duration(pick(s.dice, 1, 2, 8, 35, 70)) * day
		g.retryable = nil // their keys may expire
	}
	g.allowRetry(op)

	if op.Kind == kindErase {
		g.erased = append(g.erased, path.Base(path.Dir(op.Path)))
	}

	return op
}

func (g *generator) newActivity() []Operation {
	s := g.shop
	if s.chance(15) {
		return s.staffAction()
	}

	if len(g.sold) > concurrentActivities && s.chance(65) {
		recent := g.sold[max(len(g.sold)-8, 0):]
		o := pick(s.dice, pick(s.dice, recent, g.sold)...)
		o.followUp()

		return o.take()
	}

	g.orders++
	o := newOrder(s, fmt.Sprint("order-", g.orders))
	o.checkOut()

	if o.sale != nil {
		g.sold = append(g.sold, o)
	}

	return o.take()
}

// schedule gives an operation its delay and idempotency key.
func (g *generator) schedule(op Operation) Operation {
	op.Delay = stepDelay

	if op.takesKey() {
		g.keys++
		op.Key = fmt.Sprint("key-", g.keys)
	}

	op.Extras = g.scheduleAll(op.Extras)

	return op
}

func (op Operation) takesKey() bool {
	isKeyedPost := op.Method == http.MethodPost && !slices.Contains([]Kind{kindValidate, kindReserve, kindBatch}, op.Kind)
	deletesFromCatalog := op.Method == http.MethodDelete && op.editsTerms()

	return isKeyedPost || deletesFromCatalog
}

func (g *generator) scheduleAll(operations []Operation) []Operation {
	for i, op := range operations {
		operations[i] = g.schedule(op)
	}

	return operations
}

func (g *generator) allowRetry(op Operation) {
	if op.Key == "" {
		return
	}

	op.retries = op.Kind
	op.Kind = kindRetry
	op.Extras = nil
	op.Delay = stepDelay

	g.retryable = append(g.retryable, op)
	if len(g.retryable) > retryWindow {
		g.retryable = g.retryable[1:]
	}
}

// rewritesOrderOfErased reports whether a retry is one that only a restored server accepts (docs/adr/0096).
func (g *generator) rewritesOrderOfErased(retry Operation) bool {
	isNamed := func(customer string) bool {
		return strings.Contains(retry.Body, `"customer":{"source_id":"`+customer+`"`)
	}

	return retry.retries == kindRecord && slices.ContainsFunc(g.erased, isNamed)
}

func (g *generator) closing() []Operation {
	operations := slices.DeleteFunc(sample(g.shop.dice, closingSample, g.retryable), g.rewritesOrderOfErased)

	for _, o := range sample(g.shop.dice, closingSample, g.sold) {
		o.returnItem()
		o.read()

		for _, op := range o.take() {
			operations = append(operations, g.schedule(op))
		}
	}

	for range closingTraffic {
		operations = append(operations, g.next())
	}

	return operations
}
