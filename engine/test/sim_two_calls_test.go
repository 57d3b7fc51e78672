package test

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

// simTwoCalls is the condition under which the cluster redeems orders as paid, while the twin marks them as
// paid in a third call.
const simTwoCalls = "two calls"

// hasTwoCalls selects half of the seeds, and spares those on which mutants rely.
func hasTwoCalls(seed uint64) bool { return seed >= shopsim.FirstGrocerSeed && seed%4 >= 2 }

func (p *simPlan) useTwoCalls() {
	p.conditions = append(p.conditions, simTwoCalls)
	p.workload = p.workload.WithReversalsByOrder()
}

// TestTwoCallsEqualThree compares two healthy servers, which is fast enough for many shops.
//
//test:norace
func TestTwoCallsEqualThree(t *testing.T) {
	t.Parallel()

	for i := range *simShops {
		seed := shopsim.FirstGrocerSeed + *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			plan := simPlan{seed: seed, workload: shopsim.GenerateOrders(seed, 20)}
			plan.useTwoCalls()

			compareHealthyServers(t, plan)
		})
	}
}

// compareHealthyServers runs a plan's workload without its faults, on a single server in place of the cluster.
// It returns the IDs that the twin has assigned.
func compareHealthyServers(t *testing.T, plan simPlan) shopsim.IDs {
	s := &simulation{t: t, plan: plan, clock: clock.NewFakeMilli(shopsim.Epoch), coverage: shopsim.NewCoverage(nil)}
	defer s.stopMachines()

	s.startTwin()
	s.cluster = s.startStandalone(s.newNode("server", vfs.NewMem()), shopsim.IDs{})

	for _, step := range slices.Concat(plan.workload.Setup, plan.workload.Traffic, plan.workload.Closing, plan.workload.Audit) {
		for _, op := range append([]shopsim.Operation{step}, step.Extras...) {
			s.activity = op.String()
			s.advance(op.Delay, s.twin, s.cluster)
			s.compare(s.choosePayment(op), 0, nil, s.cluster)
		}
	}

	s.compareOrderEvents(s.cluster)

	return s.twin.ids
}

// choosePayment decides whether op pays for its order. It must precede the first attempt.
func (s *simulation) choosePayment(op shopsim.Operation) shopsim.Operation {
	if s.plan.has(simTwoCalls) && op.MayPay() {
		order := s.expect(op.ReadOrder())
		op.IsPaid = order.Status == http.StatusNotFound || order.Fields["status"] == wire.OrderCreated
	}

	return op
}

// expectInThreeCalls runs and books an operation on the twin, which always pays in a separate call.
func (s *simulation) expectInThreeCalls(op shopsim.Operation) shopsim.Response {
	unpaid := op
	unpaid.IsPaid = false

	response := s.expect(unpaid)
	s.book(unpaid, response)

	if op.IsPaid && response.Succeeded() {
		s.book(op.ThirdCall(), s.expect(op.ThirdCall()))
	}

	return response
}

func (s *simulation) compareResponses(op shopsim.Operation, got, want shopsim.Response) error {
	if !s.plan.has(simTwoCalls) {
		return op.Compare(got, want)
	}

	if op.IsPaid && got.Succeeded() && got.Fields["paid"] != "true" {
		return errors.New("the redemption did not confirm the payment")
	}

	return op.Compare(got.WithoutRequestedStatus(), want.WithoutRequestedStatus())
}

// compareOrderEvents requires that two calls emit the events of three, once each.
func (s *simulation) compareOrderEvents(d *simDeployment) {
	if !s.plan.has(simTwoCalls) {
		return
	}

	s.activity = "comparing events"

	s.eventually(func() error {
		got, want := s.countOrderEvents(d), s.countOrderEvents(s.twin)

		for event, count := range want {
			if got[event] != count {
				return d.explain(fmt.Errorf("%s occurs %d times, want %d", event, got[event], count))
			}

			delete(got, event)
		}

		// Only shrinking can remove every order.
		if lacksOrders := len(want) == 0 && !s.plan.isShrunk; len(got) > 0 || lacksOrders {
			return d.explain(fmt.Errorf("besides %d expected events: %v", len(want), got))
		}

		return nil
	})
}

// countOrderEvents omits order.updated, which a retried PUT emits again.
func (s *simulation) countOrderEvents(d *simDeployment) map[string]int {
	counts := map[string]int{}
	query := url.Values{"limit": {"100"}}

	for {
		page := s.perform(d, 0, shopsim.Operation{Request: shopsim.Request{Method: http.MethodGet, Path: "/v1/events?" + query.Encode()}}).Fields

		for path, order := range page {
			event, isOfOrder := strings.CutSuffix(path, "data.order_source_id")
			if kind := page[event+"type"]; isOfOrder && kind != "order.updated" {
				counts[fmt.Sprintf("%s of %s for %s", kind, order, page[event+"data.amount"])]++
			}
		}

		if page["has_more"] != "true" {
			return counts
		}

		query.Set("cursor", page["next_cursor"])
	}
}
