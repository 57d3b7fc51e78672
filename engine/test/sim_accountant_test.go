package test

import (
	"errors"
	"flag"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// The accountant oracle: the amounts in a healthy server's responses add up. Under faults it audits
// the twin, whose responses the cluster's must equal.

const (
	// ordersPerShop lets most limits run out without leaving the shop with no offers.
	ordersPerShop = 100
	// violationsShown bounds the output for one shop.
	violationsShown = 20
)

var (
	simLifecycles = flag.Int("sim.lifecycles", 2*ordersPerShop, "orders that TestAccountant checks")
)

// TestAccountant runs the simulation's shops without faults. See `make accountant`.
//
//test:norace
func TestAccountant(t *testing.T) {
	t.Parallel()

	shops := (*simLifecycles + ordersPerShop - 1) / ordersPerShop
	total := shopsim.NewFindings()
	var mu sync.Mutex

	t.Cleanup(func() {
		t.Logf("%d lifecycles in %d shops\n%s", shops*ordersPerShop, shops, total)

		if unchecked := total.Unchecked(); len(unchecked) > 0 {
			t.Errorf("never checked: %q", unchecked)
		}
	})

	for i := range uint64(shops) {
		seed := *simSeed + i

		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			findings := auditShop(t, seed)

			mu.Lock()
			defer mu.Unlock()

			total.Add(findings)
		})
	}
}

//test:norace
func TestAccountantWithEveryOffer(t *testing.T) {
	t.Parallel()

	auditShop(t, shopsim.FirstGrocerSeed+1)
}

// auditShop runs one shop on a new server. It skips the barriers, since no invariant depends on
// when points are earned. Later orders spend those points, so a failure may take several runs to repeat.
func auditShop(t *testing.T, seed uint64) *shopsim.Findings {
	workload := shopsim.GenerateOrders(seed, ordersPerShop)
	s := &simulation{t: t, plan: simPlan{seed: seed, workload: workload}, clock: clock.NewFakeMilli(shopsim.Epoch)}
	defer s.stopMachines()

	s.startTwin()

	for _, step := range slices.Concat(workload.Setup, workload.Traffic, workload.Closing) {
		for _, op := range append([]shopsim.Operation{step}, step.Extras...) {
			auditedTwin{s}.Advance(op.Delay)
			s.accountant.Perform(op)
		}
	}

	s.checkPromotionResults()
	s.accountant.Close()
	s.checkPromotionResults()

	findings := s.accountant.Findings()
	for _, violation := range findings.Violations[:min(len(findings.Violations), violationsShown)] {
		t.Errorf("%s\nrepeat it with: make accountant SEED=%d LIFECYCLES=%d", violation, seed, ordersPerShop)
	}

	return findings
}

func (s *simulation) startTwin() {
	s.twin = s.startStandalone(s.newNode("twin", vfs.NewMem()), shopsim.IDs{})
	s.accountant = shopsim.NewAccountant(s.plan.workload, auditedTwin{s})
}

// book passes the twin's response to the accountant.
func (s *simulation) book(op shopsim.Operation, response shopsim.Response) {
	s.accountant.Record(op, response.Status, response.Body)
	s.checkBooks()
}

// closeBooks reverses the twin's orders, so it must follow all comparisons.
func (s *simulation) closeBooks() {
	s.activity = "closing the books"
	s.accountant.Close()
	s.checkBooks()
}

func (s *simulation) checkBooks() {
	if violations := s.accountant.Findings().Violations; len(violations) > 0 {
		s.must(errors.New(violations[0]))
	}
}

// auditedTwin implements shopsim.Server.
type auditedTwin struct{ *simulation }

func (s auditedTwin) Send(request shopsim.Request) (status int, body []byte) {
	process := s.twin.nodes[0].process.Load()
	if process == nil {
		s.must(errNodeDown)
		return 0, nil
	}

	if request.Method == http.MethodGet {
		s.must(process.customers.AwaitViews(s.t.Context()))
	}

	status, body, err := process.api.Exchange(s.t.Context(), request)
	s.must(err)

	return status, body
}

func (s auditedTwin) Now() time.Time { return time.UnixMilli(s.clock.UnixMilli()).UTC() }

// Advance leaves it to the next write to replicate a short delay.
func (s auditedTwin) Advance(by time.Duration) {
	if by < time.Minute {
		s.advance(by)
		return
	}

	s.advance(by, s.twin)
}

func (s auditedTwin) Await(done func() bool) {
	s.eventually(func() error {
		if !done() {
			return errors.New("the job is still running")
		}

		return nil
	})
}
