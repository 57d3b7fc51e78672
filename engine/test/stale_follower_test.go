package test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// staleScenario holds the lines of one paragraph of testdata/stale_follower.txt.
type staleScenario struct {
	given, missed, requests, then []string
}

// TestStaleFollower sends requests to a follower that has missed the writes which they depend on,
// in either log or both, and compares the results with those of a single server (P1).
//
//test:norace
func TestStaleFollower(t *testing.T) {
	suite.Parallel(t)

	for _, lag := range simLags {
		t.Run(string(lag), func(t *testing.T) {
			t.Parallel()

			s := newStaleCluster(t)
			s.startTwin()

			var differences []error
			for _, scenario := range readStaleScenarios(t) {
				for _, request := range scenario.requests {
					differences = append(differences, scenario.run(s, lag, request, len(differences)))
				}
			}

			if err := errors.Join(differences...); err != nil {
				t.Error(err)
			}
		})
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

// run sends one request of the scenario, and returns how the follower's response differs from the twin's.
func (sc staleScenario) run(s *simulation, lag simLag, request string, number int) error {
	write := func(lines []string) {
		for _, line := range lines {
			s.activity = line
			_, op := parseStaleLine(line, number)

			for _, response := range []shopsim.Response{s.expect(op), s.perform(s.cluster, staleLeader, op)} {
				if !response.Succeeded() {
					s.must(fmt.Errorf("status = %s, want a success", response))
				}
			}
		}
	}

	write(sc.given)
	s.holdBack(lag)
	write(sc.missed)

	s.activity = request
	status, op := parseStaleLine(request, number)

	want := s.expect(op)
	if strconv.Itoa(want.Status) != status {
		s.must(fmt.Errorf("the twin returned %s", want))
	}

	if err := s.perform(s.cluster, staleFollower, op).Compare(want); err != nil {
		return fmt.Errorf("%s\n%s\n%w", strings.Join(sc.missed, "\n"), request, err)
	}

	for _, line := range sc.then {
		_, read := parseStaleLine(line, number)
		s.converge(s.cluster, staleLeader, read)
	}

	return nil
}

func parseStaleLine(line string, number int) (role string, op shopsim.Operation) {
	fields := append(strings.SplitN(strings.ReplaceAll(line, "#", strconv.Itoa(number)), " ", 4), "")

	role, op.Binds, _ = strings.Cut(fields[0], "@")
	op.Request = shopsim.Request{Method: fields[1], Path: fields[2], Body: fields[3]}

	if !strings.Contains(op.Path, "/v1/") {
		op.Path = "/v1" + op.Path
	}
	if op.Method == http.MethodPost {
		op.Key = fmt.Sprintf("key-%d-%x", number, sha256.Sum256([]byte(line)))
	}

	return role, op
}
