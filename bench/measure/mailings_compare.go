package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

const (
	guessingDuration = 2 * time.Second
	guessingCodes    = 1000
)

// restartedWeek is one round on one directory.
type restartedWeek struct {
	restart       time.Duration // until the server is ready
	residentBytes int64         // after that, once it is idle
	guessingRate  float64
}

// compare restarts two directories in turns, and floods each with guesses.
func (m *mailingsRun) compare(ctx context.Context, early, last string) error {
	var restarts, sizes, rates []float64

	// The floods write records, which would add to the later restarts.
	for _, floods := range []bool{false, true} {
		for round := range m.rounds {
			a, err := m.restart(ctx, early, floods, round)
			if err != nil {
				return err
			}

			b, err := m.restart(ctx, last, floods, round)
			if err != nil {
				return err
			}

			logf("week %d: %+v; week %d: %+v", earlyWeek, a, m.weeks, b)

			if floods {
				rates = append(rates, b.guessingRate/a.guessingRate)
				continue
			}

			restarts = append(restarts, b.restart.Seconds()/a.restart.Seconds())
			sizes = append(sizes, float64(b.residentBytes-a.residentBytes)/m.retiredSinceEarly())
		}
	}

	ratio := fmt.Sprintf("in week %d ÷ week %d", m.weeks, earlyWeek)
	m.goals = append(m.goals,
		newGoal("R3", "memory per retired code, after a restart", goalRetiredBytes, true, " bytes", sizes),
		newGoal("R4", "restart "+ratio, goalLateRestart, true, "", restarts),
		newGoal("R5", "peak rate of scrip bench guessing "+ratio, goalGuessingRatio, false, "", rates))

	return nil
}

func (m *mailingsRun) restart(ctx context.Context, data string, floods bool, round int) (out restartedWeek, err error) {
	began := time.Now()

	s, err := m.start(ctx, data)
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, s.stop()) }()

	out.restart = time.Since(began)

	if err := s.awaitIdle(ctx); err != nil {
		return out, err
	}

	out.residentBytes, err = s.anonymousBytes()
	if err == nil && floods {
		out.guessingRate, err = s.guessingRate(ctx, uint64(round+1))
	}

	return out, err
}

// guessingRate returns the responses per second to a closed loop of ten guesses for each valid code.
func (s *scrip) guessingRate(ctx context.Context, seed uint64) (float64, error) {
	t, err := s.target()
	if err != nil {
		return 0, err
	}

	load := bench.Load{Connections: loadConnections, Threads: 1, Duration: guessingDuration, Timeout: responseTimeout}

	report, err := bench.Run(ctx, &bench.Config{Scenario: "guessing", Target: t, Runs: 1, Codes: guessingCodes, Seed: seed, Load: load})
	if err != nil {
		return 0, err
	}

	if len(report.Failures) > 0 {
		return 0, fmt.Errorf("guessing: %s", strings.Join(report.Failures, "; "))
	}

	return report.Phases[0].Runs[0].AnswerRate, nil
}

// anonymousBytes returns the resident memory of the process, without the pages of files.
func (s *scrip) anonymousBytes() (int64, error) { return statusBytes(s.cmd.Process.Pid, "RssAnon") }

func (s *scrip) awaitIdle(ctx context.Context) error {
	_, err := (&target{nodes: []*scrip{s}, pids: s.pids()}).usageWhenIdle(ctx)
	return err
}
