package test

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/wire"
)

// The twin oracle: a deployment under faults gives the same outcomes as a healthy single server.

var errUnindexedOrders = errors.New("the node has not indexed its archived orders")

// compare runs an operation on the twin and on each deployment, starting at the given node, and
// waits for the work that it starts in the background.
func (s *simulation) compare(op shopsim.Operation, node int, faults []string, deployments ...*simDeployment) {
	if !s.twin.ids.CanSend(op) {
		return
	}

	check := s.accountant.Watch(op)
	want := s.expectInThreeCalls(op)

	if !op.Eventual {
		s.must(op.Verify(want))
	}

	for _, d := range deployments {
		switch {
		case op.Eventual:
			s.converge(d, node, op)
		case op.Completion != nil:
			got := s.perform(d, node, op)
			s.must(d.explain(errors.Join(got.CompareStatus(want), op.Verify(got))))
			s.converge(d, node, shopsim.Operation{Request: *op.Completion})
		default:
			got := s.perform(d, node, op)
			s.must(s.withLedgers(d, op, d.explain(errors.Join(s.compareResponses(op, got, want), op.Verify(got)))))
		}
	}

	s.coverage.Count(op, want, faults)

	if want.Succeeded() {
		s.awaitJob(s.twin, 0, op.Job)
		for _, d := range deployments {
			s.awaitJob(d, node, op.Job)
		}

		for _, barrier := range op.Barriers {
			s.awaitBarrier(barrier, append([]*simDeployment{s.twin}, deployments...))
		}
	}

	check()
	s.checkBooks()
}

// expect runs an operation on the twin, whose views never lag.
func (s *simulation) expect(op shopsim.Operation) shopsim.Response {
	s.onLeader(s.twin, func(ctx context.Context, p *simProcess) error { return p.customers.AwaitViews(ctx) })

	return s.perform(s.twin, 0, op)
}

// converge repeats an eventually consistent read until it agrees with the twin and the workload.
func (s *simulation) converge(d *simDeployment, node int, read shopsim.Operation) {
	s.eventually(func() error {
		got := s.perform(d, node, read)
		err := errors.Join(got.Compare(s.expect(read)), read.Verify(got))
		node = d.failOver(node)
		s.unblockWorkers()

		return d.explain(err)
	})
}

// perform retries an operation until its outcome is definite.
func (s *simulation) perform(d *simDeployment, node int, op shopsim.Operation) (response shopsim.Response) {
	isRetry := op.IsRetry && d != s.twin

	s.eventually(func() (err error) {
		response, err = d.attempt(d.nodes[node], op)
		if isRetry {
			response = op.Retried(response)
		}

		node, isRetry = d.failOver(node), true

		return err
	})

	if lacksJobID := op.Job != nil && response.Succeeded() && response.Body == nil; lacksJobID {
		response.Fields = map[string]string{"async_action_id": s.newestJob(d, node)}
	}

	d.ids.Bind(op, response)

	return response
}

// newestJob returns the ID of the job that a request with a lost response has started.
func (s *simulation) newestJob(d *simDeployment, node int) string {
	list := shopsim.Request{Method: http.MethodGet, Path: "/v1/async-actions?limit=1"}

	return s.perform(d, node, shopsim.Operation{Request: list}).Fields["async_actions.0.id"]
}

// sendAndForget makes an attempt whose response never reaches the client. The retry is compared.
func (s *simulation) sendAndForget(n *simNode, op shopsim.Operation) {
	response, err := s.cluster.attempt(n, op)
	n.config.Logger.Info("the simulation discarded a response", "response", response, "error", err)
}

// attempt sends an operation to a node, even to one that is not ready.
//
// The guarantees have one exception, which it avoids: a node that is still indexing its archive
// prices a discount as the first on its order, unless it knows of an earlier redemption.
func (d *simDeployment) attempt(n *simNode, op shopsim.Operation) (shopsim.Response, error) {
	request, bound := d.ids.Resolve(op.Request)
	if !bound {
		return shopsim.Response{}, fmt.Errorf("%s has not assigned an ID that the request needs", d.name)
	}

	if op.IsPaid {
		request = request.AsPaid()
	}

	process := n.process.Load()
	if process != nil && op.DiscountsOnly && !process.knowsAllOrders() {
		return shopsim.Response{}, errUnindexedOrders
	}

	return n.send(process, request)
}

// failOver returns the node for the next attempt. Only the victim of a fault may keep failing, so a
// client stays with any other.
func (d *simDeployment) failOver(node int) int {
	if d.nodes[node] == d.victim {
		return (node + 1) % len(d.nodes)
	}

	return node
}

// explain adds the deployment's name to a difference, which may be nil.
func (d *simDeployment) explain(difference error) error {
	if difference == nil {
		return nil
	}

	return fmt.Errorf("%s differs from the twin: %w", d.name, difference)
}

// awaitJob returns once the job with the given status request, which may be nil, is done. It polls the
// node that started the job, so that the others keep lagging.
func (s *simulation) awaitJob(d *simDeployment, node int, status *shopsim.Request) {
	if status == nil {
		return
	}

	s.eventually(func() error {
		job := s.perform(d, d.failOver(node), shopsim.Operation{Request: *status})
		if job.Fields["status"] == wire.AsyncDone {
			return nil
		}

		s.unblockWorkers()

		return fmt.Errorf("%s has not finished the job: %s", d.name, job.Body)
	})
}

// awaitBarrier returns once a background worker of each deployment has caught up.
func (s *simulation) awaitBarrier(barrier shopsim.Barrier, deployments []*simDeployment) {
	s.barriers++
	barrier.Trigger.Key = fmt.Sprint("barrier-", s.barriers)

	send := func(d *simDeployment, request shopsim.Request) shopsim.Response {
		response := s.perform(d, d.failOver(0), shopsim.Operation{Request: request})
		if !response.Succeeded() {
			s.must(fmt.Errorf("%s returned %s for %s", d.name, response, request))
		}

		return response
	}

	before := send(s.twin, barrier.Card).Balance()
	for _, d := range deployments {
		send(d, barrier.Trigger)
	}

	for _, d := range deployments {
		s.eventually(func() error {
			if send(d, barrier.Card).Balance() != before {
				return nil
			}

			s.unblockWorkers()

			return fmt.Errorf("%s has not processed %s", d.name, barrier.Trigger)
		})

		s.awaitOvertaken(d, barrier)
	}
}

// awaitOvertaken waits for the records that a barrier's trigger has overtaken.
func (s *simulation) awaitOvertaken(d *simDeployment, barrier shopsim.Barrier) {
	s.onLeader(d, func(_ context.Context, leader *simProcess) error {
		workers := leader.loyalty.Earnings()
		if barrier.IsOfReferrals {
			workers = leader.loyalty.Referrals()
		}

		if workers.IsCaughtUp() {
			return nil
		}

		s.unblockWorkers()

		return fmt.Errorf("%s has unfinished records before %s", d.name, barrier.Trigger)
	})
}
