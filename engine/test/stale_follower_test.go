package test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/clock"
	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// staleScenario holds the lines of one paragraph of testdata/stale_follower.txt.
type staleScenario struct {
	given, missed, requests, then []string
}

// TestStaleFollower sends requests to a follower that has missed the writes which they depend on,
// and compares the results with those of a single server (P1).
//
//test:norace
func TestStaleFollower(t *testing.T) {
	suite.Parallel(t)

	s := &simulation{
		t:       t,
		plan:    simPlan{conditions: []string{simLaggingFollowers}},
		clock:   clock.NewFakeMilli(shopsim.Epoch),
		network: faultnet.New(rand.New(rand.NewPCG(1, 2))),
	}
	defer s.shutDown()

	s.startTwin()
	s.startCluster()

	copies := 0
	for _, scenario := range readStaleScenarios(t) {
		for _, request := range scenario.requests {
			copies++
			scenario.run(s, request, copies)
		}
	}
}

func readStaleScenarios(t *testing.T) (scenarios []staleScenario) {
	text, err := os.ReadFile("testdata/stale_follower.txt")
	if err != nil {
		t.Fatal(err)
	}

	for paragraph := range strings.SplitSeq(strings.TrimSpace(string(text)), "\n\n") {
		var scenario staleScenario

		for line := range strings.SplitSeq(paragraph, "\n") {
			switch {
			case strings.HasPrefix(line, "//"):
			case strings.HasPrefix(line, "given"):
				scenario.given = append(scenario.given, line)
			case strings.HasPrefix(line, "missed"):
				scenario.missed = append(scenario.missed, line)
			case strings.HasPrefix(line, "then"):
				scenario.then = append(scenario.then, line)
			default:
				scenario.requests = append(scenario.requests, line)
			}
		}

		scenarios = append(scenarios, scenario)
	}

	return scenarios
}

// run sends one request of the scenario. After an election the nodes swap roles, which delays the
// run and changes no result.
func (sc staleScenario) run(s *simulation, request string, number int) {
	const leader, follower = 0, 1

	write := func(lines []string) {
		for _, line := range lines {
			s.activity = line
			_, op := parseStaleLine(line, number)

			for _, response := range []shopsim.Response{s.expect(op), s.perform(s.cluster, leader, op)} {
				if !response.Succeeded() {
					s.must(fmt.Errorf("status = %s, want a success", response))
				}
			}
		}
	}

	write(sc.given)
	s.catchUp()
	s.lagFollowers()
	write(sc.missed)

	s.activity = request
	status, op := parseStaleLine(request, number)

	want := s.expect(op)
	if strconv.Itoa(want.Status) != status {
		s.must(fmt.Errorf("the twin returned %s", want))
	}

	s.must(s.perform(s.cluster, follower, op).Compare(want))

	for _, line := range sc.then {
		_, read := parseStaleLine(line, number)
		s.converge(s.cluster, leader, read)
	}
}

func parseStaleLine(line string, number int) (role string, op shopsim.Operation) {
	fields := append(strings.SplitN(strings.ReplaceAll(line, "#", strconv.Itoa(number)), " ", 4), "")

	role, op.Binds, _ = strings.Cut(fields[0], "@")
	op.Request = shopsim.Request{Method: fields[1], Path: "/v1" + fields[2], Body: fields[3]}

	if op.Method == http.MethodPost {
		op.Key = fmt.Sprintf("key-%d-%x", number, sha256.Sum256([]byte(line)))
	}

	return role, op
}

// catchUp returns once every node has applied all writes.
func (s *simulation) catchUp() {
	s.endLag()

	for _, n := range s.cluster.nodes {
		s.eventually(func() error {
			ctx, cancel := context.WithTimeout(s.t.Context(), simTimeout)
			defer cancel()

			p := s.processOf(n)
			call := p.campaigns.Default()

			return p.core.Barrier(ctx, &call)
		})
	}
}
