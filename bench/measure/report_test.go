package main

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/bench"
)

var rewriteGolden = flag.Bool("rewrite", false, "write testdata anew")

func TestReportGolden(t *testing.T) {
	machine := bench.Machine{CPU: "a processor", Cores: 2, MemoryMiB: 24_000, Kernel: "Linux 6.1", OS: "linux/amd64", Go: "go1.26", GOMAXPROCS: 2}
	s := &scaleReport{Began: time.Date(2026, 11, 24, 3, 35, 0, 0, time.UTC), Machine: machine, Commit: "0123456789ab", Command: "make bench-scale", Version: "scrip v1",
		Settings: scaleSettings{Codes: 10_000_000, More: 50_000_000, Few: 100_000, Quick: true}, Device: bench.Fdatasync{P50: 0.1, P99: 0.3},
		Goals: []goal{newGoal("N8", "restart", goalRestart, true, " s", []float64{7.5})}, Notes: []string{"a note"}, NotMeasured: []string{"N11"}}
	golden(t, "scale.md", s.markdown())

	golden(t, "goals.txt", goalsText([]goal{
		newGoal("N1", "a rate", 100, false, "/s", []float64{90, 110, 120}),
		newGoal("N2", "a duration", 5, true, " s", []float64{7.5}),
		newGoal("N3", "an unmeasured ratio", 1, true, "", nil),
	}))
}

func golden(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *rewriteGolden {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s differs; -rewrite writes it anew. It is now:\n%s", name, got)
	}
}

// Without this a run could eat the prose of the page, or write into nothing and
// say that it wrote.
func TestOnlyTheMarkedPartIsReplaced(t *testing.T) {
	const page = "before\n<!-- measured: scale -->\n\nold\n\n<!-- end of scale -->\nafter\n"
	got, err := replacePart([]byte(page), partScale, "new\n")
	if want := strings.Replace(page, "old", "new", 1); err != nil || string(got) != want {
		t.Errorf("%q, %v", got, err)
	}
	for _, broken := range []string{"", strings.Replace(page, "end of", "", 1), page + page} {
		if _, err := replacePart([]byte(broken), partScale, "new"); err == nil {
			t.Errorf("%q was taken for a page", broken)
		}
	}
	for path, parts := range map[string][]string{pageDefault: publishedParts, readme: {partRates, partHeadline}} {
		real, err := os.ReadFile("../../" + path)
		if err != nil {
			t.Fatal(err)
		}
		for _, part := range parts {
			if _, err := replacePart(real, part, "x"); err != nil {
				t.Error(err)
			}
		}
	}
}
