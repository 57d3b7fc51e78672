package main

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const recordedFile = "internal/dev/benchcheck/recorded.txt"

func main() {
	record := flag.Bool("record", false, "write what is measured now into "+recordedFile)
	only := flag.String("only", "", "run only benchmarks whose name contains this text")
	flag.Parse()
	if err := run(*record, *only); err != nil {
		fmt.Fprintln(os.Stderr, "benchcheck:", err)
		os.Exit(1)
	}
}

func run(record bool, only string) error {
	text, err := os.ReadFile(recordedFile)
	if err != nil {
		return err
	}
	wanted, err := parseRecorded(text)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "benchcheck-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // best effort
	selected := func(r row) bool { return strings.Contains(r.name, only) }
	if !slices.ContainsFunc(wanted, selected) {
		return fmt.Errorf("-only: no benchmark name contains %q", only)
	}
	if !countsInstructions {
		fmt.Println("benchcheck: instructions are counted only on linux/amd64; checking allocations")
	}
	benchmarks := runner{binary: filepath.Join(dir, "bench.test"), record: record}
	var worse int
	got := slices.Clone(wanted)
	for i := range wanted {
		if !selected(wanted[i]) {
			continue
		}
		got[i], err = benchmarks.run(&wanted[i])
		if err != nil {
			return fmt.Errorf("%s %s: %w", wanted[i].pkg, wanted[i].name, err)
		}
		verdict := wanted[i].compare(&got[i])
		if verdict != "" {
			worse++
		}
		if got[i].wholeProcess() && countsInstructions {
			verdict = fmt.Sprintf("%.0f instructions  %s", got[i].instructions, verdict)
		}
		fmt.Printf("%-12s %-37s %6.2f allocs %8.0f B  %s\n", got[i].pkg, got[i].name, got[i].allocs, got[i].bytes, verdict)
	}
	if record {
		var out bytes.Buffer
		for i := range got {
			got[i].write(&out)
		}
		return os.WriteFile(recordedFile, out.Bytes(), 0o644)
	}
	if worse > 0 {
		return fmt.Errorf("%d benchmarks are worse than recorded; fix the regression, or run make bench-check BENCH_FLAGS=-record and explain it in the commit", worse)
	}
	return nil
}
