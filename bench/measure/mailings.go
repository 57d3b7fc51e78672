package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

const (
	partMailings = "mailings"

	liveMailings = 2
	// earlyWeek is the reference. Its directory is copied, so that it can take turns with the last week's.
	earlyWeek = 5
	// sampledWeeks are the last ones, in which checkouts run while a mailing is retired.
	sampledWeeks = 5

	goalRetiredBytes   = 4
	goalBudgetBytes    = 1.5
	goalLateRestart    = 2
	goalGuessingRatio  = 0.85
	goalRetirementTail = 3
)

// mailingsRun fills a server with weekly mailings of assigned codes. Three of them take over half of its
// budget, so the expiration of the oldest makes the server retire it without a day's delay.
type mailingsRun struct {
	commonFlags

	weeks, rounds int
	codes         int64
	budget        string

	goals []goal
}

func mailingsCommand(ctx context.Context, args []string) (err error) {
	m := mailingsRun{codes: 250_000, budget: "256MiB"}

	f := flag.NewFlagSet(partMailings, flag.ContinueOnError)
	m.add(f, partMailings)
	f.IntVar(&m.weeks, "weeks", 52, "the number of mailings")
	f.IntVar(&m.rounds, "rounds", 5, "restarts and floods of guesses on each directory")

	if err := errors.Join(f.Parse(args), m.resolve(f), requireDisk(m.dir)); err != nil {
		return err
	}

	if m.quick {
		m.weeks, m.rounds, m.codes, m.budget = earlyWeek+2, 1, 31_250, "32MiB"
	}

	dir, err := os.MkdirTemp(m.dir, partMailings)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	early, last := filepath.Join(dir, "early"), filepath.Join(dir, "last")
	if err := m.fill(ctx, early, last); err != nil {
		return err
	}

	if err := m.compare(ctx, early, last); err != nil {
		return err
	}

	text := fmt.Sprintf("%d mailings of %s codes, with a budget of %s\n", m.weeks, thousands(float64(m.codes)), m.budget)
	for _, g := range m.goals {
		text += fmt.Sprintf("%s: %s%s (%s–%s)\n", g.What, short(g.Value), g.Unit, short(g.Low), short(g.High))
	}

	return m.publish(m.goals, partMailings, text, m.goals, nil)
}

func (m *mailingsRun) start(ctx context.Context, data string) (*scrip, error) {
	return startScrip(ctx, m.binary, data, "--memory-budget", m.budget)
}

// retiredSinceEarly returns the codes that are retired between earlyWeek and the last one.
func (m *mailingsRun) retiredSinceEarly() float64 { return float64(int64(m.weeks-earlyWeek) * m.codes) }

// fill sends all mailings to the directory last, and leaves a copy of earlyWeek in early.
func (m *mailingsRun) fill(ctx context.Context, early, last string) error {
	first, err := m.serveWeeks(ctx, last, 1, earlyWeek)
	if err != nil {
		return err
	}

	if err := os.CopyFS(early, os.DirFS(last)); err != nil {
		return err
	}

	rest, err := m.serveWeeks(ctx, last, earlyWeek+1, m.weeks)
	if err != nil {
		return err
	}

	growth := float64(rest.residentBytes-first.residentBytes) / m.retiredSinceEarly()
	budgetGrowth := (rest.permanentBytes - first.permanentBytes) / m.retiredSinceEarly()

	m.goals = append(m.goals,
		newGoal("R0", "budget per retired code", goalBudgetBytes, true, " bytes", []float64{budgetGrowth}),
		newGoal("R1", "memory per retired code, without a restart", goalRetiredBytes, true, " bytes", []float64{growth}),
		newGoal("R2", "checkout p99 while a mailing is retired ÷ before", goalRetirementTail, true, "", rest.tailRatios))

	return nil
}

// servedWeeks is the result of one process.
type servedWeeks struct {
	residentBytes  int64   // after the last week
	permanentBytes float64 // likewise
	tailRatios     []float64
}

func (m *mailingsRun) serveWeeks(ctx context.Context, data string, from, to int) (out servedWeeks, err error) {
	s, err := m.start(ctx, data)
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, s.stop()) }()

	for week := from; week <= to; week++ {
		began := time.Now()
		if err := m.send(ctx, s, week); err != nil {
			return out, fmt.Errorf("week %d: %w", week, err)
		}

		var tailRatio float64

		switch {
		case week <= liveMailings:
		case week > max(earlyWeek, m.weeks-sampledWeeks):
			tailRatio, err = m.expireUnderLoad(ctx, s, week-liveMailings)
			out.tailRatios = append(out.tailRatios, tailRatio)
		default:
			_, err = m.expire(ctx, s, week-liveMailings)
		}

		if err != nil {
			return out, fmt.Errorf("week %d: %w", week, err)
		}

		out.residentBytes, err = s.anonymousBytes()
		if err != nil {
			return out, err
		}

		logf("week %d: %.1f s, %d MiB", week, time.Since(began).Seconds(), out.residentBytes>>20)
	}

	if err := s.awaitIdle(ctx); err != nil {
		return out, err
	}

	out.permanentBytes, err = s.metric(ctx, "scrip_shard_permanent_bytes")

	return out, err
}
