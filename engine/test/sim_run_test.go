package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// simulation is one run of a plan. Real time never decides a verdict, except that a run fails once
// it has made no progress for the suite's patience.
type simulation struct {
	t        *testing.T
	plan     simPlan
	coverage *shopsim.Coverage

	clock    *clock.Fake // shared by all nodes
	network  *faultnet.Net
	bucket   Bucket
	location *buckettest.Server // nil without simArchiveLocation
	machines []*simNode         // every node of the run
	twin     *simDeployment
	cluster  *simDeployment

	accountant *shopsim.Accountant // audits the twin

	episode *simEpisode // nil while the cluster is healthy
	heal    func()      // ends the episode

	barriers     int // used so far
	stepsStarted int
	activity     string
	cause        error // of the failure that ended the run
}

func (s *simulation) run(t *testing.T) {
	s.t = t
	s.clock = clock.NewFakeMilli(shopsim.Epoch)
	s.network = faultnet.New(rand.New(rand.NewPCG(s.plan.seed, 2)))
	s.bucket = Bucket{Endpoint: buckettest.New(t).URL, PathStyle: true}
	defer s.shutDown()

	s.setUp()
	for _, step := range s.plan.steps {
		s.stepsStarted++
		s.runStep(step)
	}

	s.endEpisode()
	s.checkRecovered()
	s.replayWorkers()
	s.compareOrderEvents(s.cluster)
	if s.plan.has(simArchiveLocation) {
		s.checkArchiveBounded()
	}
	s.checkReplicas()
	s.checkBackups()
	s.closeBooks()
}

func (s *simulation) shutDown() {
	s.stopMachines()
	s.network.Wait()
}

func (s *simulation) stopMachines() {
	for _, n := range s.machines {
		n.stop()
	}
	for _, n := range s.machines {
		n.closing.Wait()
	}
}

func (s *simulation) setUp() {
	s.activity = "startup"
	s.startTwin()
	s.startCluster()

	for _, op := range s.plan.workload.Setup {
		s.activity = op.String()
		s.advance(op.Delay)

		// A busy machine can make any request time out, so each must be safe to repeat.
		s.sendAndForget(s.cluster.nodes[1], op)

		s.book(op, s.perform(s.twin, 0, op))
		if response := s.perform(s.cluster, 0, op); !response.Succeeded() {
			s.t.Fatalf("%s: the cluster returned %s", op, response)
		}
	}

	if s.plan.has(simArchiveLocation) {
		s.createOutageCode()
	}
}

func (s *simulation) runStep(step simStep) {
	if step.episode != s.episode {
		s.endEpisode()
	}

	s.activity = step.String()
	step.op = s.choosePayment(step.op)
	s.lagShards(step.lag)
	s.advance(step.op.Delay, s.twin, s.cluster)

	if step.chore != nil {
		s.endLag()
		step.chore.run(s)
	}
	if s.plan.has(simRetiredCodes) && s.episode == nil {
		s.retireCodes(s.cluster)
	}
	if step.episode != s.episode {
		s.beginEpisode(step)
	}

	s.activity = step.String()
	if s.plan.has(simArchiveLocation) {
		s.disturbArchive(step)
	}
	if step.lostResponse {
		s.loseResponse(step.node, step.op)
	}

	s.compareStep(step)
}

// loseResponse sends an operation to another node than the one that will get its retry.
func (s *simulation) loseResponse(retryNode int, op shopsim.Operation) {
	s.coverage.CountFault(simLostResponse)
	s.sendAndForget(s.cluster.nodes[(retryNode+1)%simClusterSize], op)
}

// compareStep runs a step's operation and extras. A request brings its node up to date, so each goes to
// another node than the one before.
func (s *simulation) compareStep(step simStep) {
	faults := slices.Concat(step.faults(), s.plan.conditions)
	op, node := step.op, step.node

	for _, extra := range step.op.Extras {
		next := (node + 1) % simClusterSize
		s.lagCatalog(step.lag, s.cluster.nodes[next])
		s.compare(op, node, faults, s.cluster)

		op, node = s.choosePayment(extra), next
		s.activity = fmt.Sprintf("%s\nat: %s", step, op)
		s.lagShards(step.lag)
		s.advance(op.Delay, s.twin, s.cluster)

		if step.lostResponse && op.IsScripted() && s.twin.ids.CanSend(op) {
			s.loseResponse(node, op)
			op.IsRetry = true
		}
	}

	if later := s.plan.steps[s.stepsStarted:]; len(later) > 0 && later[0].node != node {
		s.lagCatalog(step.lag, s.cluster.nodes[later[0].node])
	}
	s.compare(op, node, faults, s.cluster)
}

// beginEpisode injects the step's fault while its request is in flight. Earlier faults have healed
// by then, so a majority is always able to serve.
func (s *simulation) beginEpisode(step simStep) {
	s.checkRecovered()

	episode := step.episode
	victim, receiver := s.cluster.nodes[episode.victim], s.cluster.nodes[step.node]
	s.activity = "inject " + episode.fault.name

	if episode.victimLeads {
		s.makeLeader(victim)
	}

	var inFlight sync.WaitGroup
	defer inFlight.Wait()

	inFlight.Go(func() { s.sendAndForget(receiver, step.op) })
	s.startMoves()
	time.Sleep(episode.headStart) // sleep: varies how far the request gets; any point is valid

	s.episode = episode
	s.cluster.victim = victim
	s.heal = episode.fault.inject(s, victim, rand.New(rand.NewPCG(episode.seed, 3)))
	s.coverage.CountFault(episode.fault.name)
}

// endEpisode heals the current fault, if any. It does not wait for the victim to catch up, so the
// next requests reach a node that is still recovering.
func (s *simulation) endEpisode() {
	if s.episode == nil {
		return
	}

	s.activity = "heal " + s.episode.fault.name
	s.endLag()
	s.checkReadiness(s.cluster.victim)
	s.heal()

	s.episode = nil
	s.cluster.victim = nil
}

// advance moves the clock, and the replicated time of the given deployments.
func (s *simulation) advance(by time.Duration, deployments ...*simDeployment) {
	s.clock.Advance(by)

	for _, d := range deployments {
		s.onLeader(d, func(ctx context.Context, p *simProcess) error {
			return p.domain.Tick(ctx, new(p.campaigns.Default()), p.core.Shards[0])
		})
	}
}

// eventually repeats attempt until it succeeds. It ends the run with the last error if patience runs
// out, and at once if a node has reported a failure.
func (s *simulation) eventually(attempt func() error) {
	s.t.Helper()
	deadline := time.After(patience)

	for pause := time.Millisecond; ; pause = min(2*pause, 50*time.Millisecond) {
		err := attempt()
		if s.t.Failed() {
			s.t.Fatalf("during %s", s.activity)
		}
		if err == nil {
			return
		}

		select {
		case <-time.After(pause):
		case <-deadline:
			s.must(fmt.Errorf("no success within %s: %w", patience, err))
		}
	}
}

func (s *simulation) must(err error) {
	s.t.Helper()

	if err != nil {
		s.cause = err
		s.t.Fatalf("step %d: %s\n%v", s.stepsStarted, s.activity, err)
	}
}
