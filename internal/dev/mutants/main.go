package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	// mutantTimeout allows for a cold build.
	mutantTimeout = 15 * time.Minute
	// testTimeout stops tests that a mutant causes to hang.
	testTimeout = "3m"
	// outputLinesMax is how much of go test's output is shown for a mutant that
	// was not caught.
	outputLinesMax = 40
)

func main() {
	listName := flag.String("list", "internal/dev/mutants/mutants.txt", "the list of mutants, relative to -root")
	rootName := flag.String("root", ".", "the root of the tree")
	only := flag.String("only", "", "run only the mutants whose names match this expression")
	byChanges := flag.Bool("changed", false, "run only the mutants affected by the files given as arguments")
	flag.Parse()
	// Clean up files and child processes on interrupt.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := runList(ctx, os.Stdout, *rootName, *listName, selection{only: *only, byChanges: *byChanges, changed: flag.Args()})
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutants:", err)
		os.Exit(1)
	}
}

// runList runs the mutants of a list and prints a line for each; it returns an
// error unless all were caught.
func runList(ctx context.Context, out io.Writer, root, listName string, s selection) error {
	wanted, err := regexp.Compile(s.only)
	if err != nil {
		return fmt.Errorf("-only: %w", err)
	}
	text, err := os.ReadFile(filepath.Join(root, listName))
	if err != nil {
		return err
	}
	list, err := parse(string(text))
	if err != nil {
		return fmt.Errorf("%s: %w", listName, err)
	}
	list = slices.DeleteFunc(list, func(m mutant) bool { return !wanted.MatchString(m.name) })
	if s.byChanges && !slices.Contains(s.changed, listName) {
		list = slices.DeleteFunc(list, func(m mutant) bool { return !m.affectedBy(s.changed) })
		if len(list) == 0 {
			fmt.Fprintln(out, "mutants: the changed files affect none")
			return nil
		}
	}
	scratch, err := os.MkdirTemp("", "mutants-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	r := runner{root: root, timeout: mutantTimeout}
	built, err := r.build(ctx, scratch, list)
	if err != nil {
		return err
	}
	caught, missed := 0, []string{}
	for i, o := range r.runAll(ctx, list, built) {
		m := list[i]
		if o.err != nil {
			return fmt.Errorf("%s: %w", m.name, o.err)
		}
		if ctx.Err() != nil {
			return errors.New("interrupted")
		}
		if o.caught {
			caught++
		} else {
			missed = append(missed, m.name)
		}
		printVerdict(out, m, o.verdict, o.took)
	}
	fmt.Fprintf(out, "mutants: %d caught, %d missed\n", caught, len(missed))
	switch {
	case caught+len(missed) == 0:
		return fmt.Errorf("no mutant in %s matches %q", listName, s.only)
	case len(missed) > 0:
		return fmt.Errorf("not caught: %s: fix the test or update the entry in %s", strings.Join(missed, ", "), listName)
	}
	return nil
}

func printVerdict(out io.Writer, m mutant, v verdict, took time.Duration) {
	outcome := "caught by " + strings.Join(v.tests, ", ")
	if !v.caught {
		outcome = "NOT CAUGHT: " + v.reason
	}
	fmt.Fprintf(out, "%-3s %-40s %s (%.1fs)\n", m.invariant(), m.name, outcome, took.Seconds())
	if v.caught {
		return
	}
	fmt.Fprintf(out, "    %s\n", m.breaks)
	lines := strings.Split(strings.TrimSpace(v.output), "\n")
	if cut := len(lines) - outputLinesMax; cut > 0 {
		fmt.Fprintf(out, "    | (%d lines before)\n", cut)
		lines = lines[cut:]
	}
	for _, line := range lines {
		fmt.Fprintln(out, "    |", line)
	}
}
