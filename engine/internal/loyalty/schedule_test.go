package loyalty

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// A schedule determines when the referral (r) and earnings (e) workers run: after each action, and
// at the end. Slashes separate the sequences of consecutive actions, which repeat.
type schedule struct{ afterAction, atEnd string }

var schedules = []schedule{
	{afterAction: "re"},
	{afterAction: "er"},
	{afterAction: "r", atEnd: "e"},
	{afterAction: "e", atEnd: "re"},
	{afterAction: "/re", atEnd: "re"},
	{afterAction: "r//er", atEnd: "re"},
	{atEnd: "er"},
}

// run performs each lifecycle on its own order. It returns the orders and their rewards, and checks
// that a replay changes none.
func (s schedule) run(t *testing.T, earningRules string, lifecycles [][]string) (orders []*referredOrder, rewards []orderRewards) {
	w := newWorld(t, 1)
	w.referral("")
	w.club(earningRules)
	w.Create(discountCode, tenPercent)

	steps := 0
	for i, actions := range lifecycles {
		orders = append(orders, w.newReferredOrder(fmt.Sprint("order-", i)))
		steps = max(steps, len(actions))
	}

	sequences := strings.Split(s.afterAction, "/")

	var earnings earningsRun
	for step := range steps {
		w.Advance(time.Minute)

		for i, actions := range lifecycles {
			if step < len(actions) {
				orders[i].try(actions[step])
			}
		}

		w.runWorkers(sequences[step%len(sequences)], &earnings)
	}
	w.runWorkers(s.atEnd, &earnings)

	for _, o := range orders {
		rewards = append(rewards, o.earned())
	}

	entries := make([]int, len(orders))
	for i, o := range orders {
		entries[i] = w.countEntries(o.name)
	}

	w.Advance(longOutage)
	w.settleAll()

	for i, o := range orders {
		// An order that was inactive whenever the worker saw it can get its first entries from a replay.
		if got := w.countEntries(o.name); entries[i] > 0 && got != entries[i] {
			t.Errorf("%v, %+v: after a replay, ledger entries = %d, want %d", o.history, s, got, entries[i])
		}

		if got := o.earned(); got != rewards[i] {
			t.Errorf("%v, %+v: after a replay, rewards = %+v, want %+v", o.history, s, got, rewards[i])
		}
	}

	return orders, rewards
}

// countEntries includes the entries without an amount, since each has an event.
func (w *world) countEntries(order string) int {
	w.OK(w.Customers.AwaitViews(w.Context()))

	found, err := w.Domain.Views.Order(w.Call.Caller.Project, []byte(order))
	w.OK(err)

	return len(found.Earned)
}

func (w *world) runWorkers(sequence string, earnings *earningsRun) {
	for _, worker := range sequence {
		w.OK(w.Customers.AwaitViews(w.Context()))

		if worker == 'r' {
			w.OK(w.loyalty.settleReferrals(w.Context(), referralPrograms(w.Core.Catalog.View())[0]))
		} else {
			w.OK(w.loyalty.settleOrders(w.Context(), earnings))
		}
	}
}

func TestRewardsOfOrderLifecycles(t *testing.T) {
	// The order starts with four mugs at 10.00. The friend gets 4.00, and a point for each 1.00.
	checkLifecycles(t, pointForEuro, map[string]orderRewards{
		"refer grow":                                 {400, 50, 1},
		"refer shrink return":                        {200, 10, 1},
		"refer cancel pay":                           {0, 40, 0},
		"refer suspend pay":                          {400, 40, 1},
		"refer undo-referral pay":                    {0, 40, 0},
		"refer undo-referral discount":               {0, 40, 0},
		"refer suspend undo-referral pay":            {0, 40, 0},
		"refer return return return pay-less":        {100, 10, 1},
		"refer return return return pay-less return": {0, 0, 0},
		"refer shrink return return grow":            {400, 30, 1},
		"refer return suspend pay-less":              {100, 10, 1},

		"discount refer pay return undo-discount shrink": {400, 20, 1},
	})
}

// A return after the last rollback continues the sale, but is no new purchase.
func TestPointsOfContinuedSales(t *testing.T) {
	checkLifecycles(t, pointForEuro, map[string]orderRewards{
		"card return undo-card return":            {points: 0},
		"card return undo-card return return":     {points: 0},
		"card return undo-card pay":               {points: 30},
		"card return undo-card return pay":        {points: 20},
		"card return undo-card pay return":        {points: 20},
		"card return undo-card return pay return": {points: 10},
		"card return undo-card card":              {points: 40},

		"discount return undo-discount return":     {points: 0},
		"discount return undo-discount return pay": {points: 20},
	})
}

// A worker that first sees an order after its rollback credits it at the payment, which restates a return.
func TestPointsAfterRestatedReturn(t *testing.T) {
	checkLifecycles(t, pointForEuro, map[string]orderRewards{
		"card return undo-card pay-less grow":        {points: 50},
		"card return undo-card return pay-less grow": {points: 50},
	})
}

const pointForEuroPaid = `[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_TOTAL_AMOUNT",
	"order":{"total_amount":{"every":100,"points":1}}}}]`

func TestPointsOfOrdersPaidByCard(t *testing.T) {
	checkLifecycles(t, pointForEuroPaid, map[string]orderRewards{
		"card return pay":                  {points: 0},
		"card return pay undo-card":        {points: 0},
		"card return undo-card pay":        {points: 30},
		"card-part undo-card pay":          {points: 40},
		"card-part discount undo-card pay": {points: 36},
		"card-part pay undo-card":          {points: 10},
		"card-part cancel undo-card pay":   {points: 40},
		"card-part pay pay-nothing":        {points: 0},
	})
}

// checkLifecycles checks the rewards of each lifecycle on every schedule.
func checkLifecycles(t *testing.T, earningRules string, want map[string]orderRewards) {
	t.Helper()

	names := slices.Sorted(maps.Keys(want))

	var lifecycles [][]string
	for _, name := range names {
		lifecycles = append(lifecycles, strings.Fields(name))
	}

	for _, s := range schedules {
		orders, got := s.run(t, earningRules, lifecycles)

		for i, name := range names {
			if !slices.Equal(orders[i].history, lifecycles[i]) {
				t.Errorf("%s: only %v succeeded", name, orders[i].history)
			}
			if got[i] != want[name] {
				t.Errorf("[%s], %+v: rewards = %+v, want %+v", name, s, got[i], want[name])
			}
		}
	}
}

//test:norace
func TestRewardsDoNotDependOnTheSchedule(t *testing.T) {
	t.Run("amount", func(t *testing.T) { compareSchedules(t, pointForEuro, 1) })
	t.Run("total", func(t *testing.T) { compareSchedules(t, pointForEuroPaid, 2) })
}

// randomLifecycles returns sequences of actions, of which an order's state may rule out some.
func randomLifecycles(seed uint64) [][]string {
	beginnings := []string{
		"refer", "discount refer", "discount", "card", "card-part", "card return",
		"card return undo-card", "refer return undo-referral return",
	}
	random := rand.New(rand.NewPCG(seed, seed))
	actions := slices.Sorted(maps.Keys(orderActions))

	lifecycles := make([][]string, suite.Size(60, 1500))
	for i := range lifecycles {
		lifecycles[i] = strings.Fields(beginnings[i%len(beginnings)])

		for range 1 + random.IntN(8) {
			lifecycles[i] = append(lifecycles[i], actions[random.IntN(len(actions))])
		}
	}

	return lifecycles
}

func compareSchedules(t *testing.T, earningRules string, seed uint64) {
	lifecycles := randomLifecycles(seed)

	_, want := schedules[0].run(t, earningRules, lifecycles)

	for _, s := range schedules[1:] {
		orders, got := s.run(t, earningRules, lifecycles)

		for i, o := range orders {
			if got[i] != want[i] {
				t.Errorf("%v, %+v: rewards = %+v, want %+v", o.history, s, got[i], want[i])
			}
		}
	}
}

// Schedules can agree on a wrong result, so this checks the result itself.
//
//test:norace
func TestReturnNeverRaisesRewards(t *testing.T) {
	const seed = 3

	w := newWorld(t, 1)
	w.referral("")
	w.club(pointForEuro)
	w.Create(discountCode, tenPercent)

	var earnings earningsRun

	for i, actions := range randomLifecycles(seed) {
		o := w.newReferredOrder(fmt.Sprint("order-", i))

		for _, action := range append(actions, "return") {
			before := o.earned()

			w.Advance(time.Minute)
			o.try(action)
			w.runWorkers("re", &earnings)

			after := o.earned()
			hasRisen := after.points > before.points || after.credit > before.credit || after.activeRewards > before.activeRewards

			if action == "return" && hasRisen {
				t.Errorf("seed %d, %v: rewards = %+v, want at most %+v", seed, o.history, after, before)
			}
		}
	}
}
