package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// row holds a benchmark's per-operation costs.
type row struct {
	pkg, name    string
	iterations   int
	allocs       float64
	bytes        float64
	instructions float64 // 0: not counted
}

// wholeProcess reports whether the benchmark runs a full server. Only those count instructions.
func (r *row) wholeProcess() bool { return r.instructions > 0 }

// Tolerances absorb pool refills after a collection, but not a new allocation per operation.
const (
	allocsSlack       = 0.25
	bytesSlack        = 0.05
	bytesFloor        = 64
	instructionsSlack = 0.05

	// The windows of calls are short, so batching and timers weigh more.
	callAllocsSlack       = 0.05
	callInstructionsSlack = 0.10
)

// compare describes a regression in got, or returns "".
func (r *row) compare(got *row) string {
	allowed := r.allocs + allocsSlack
	if r.wholeProcess() {
		allowed++ // background work adds a fraction, and go test truncates the average
	}

	slack := instructionsSlack
	if r.isCall() {
		allowed = r.allocs * (1 + callAllocsSlack)
		slack = callInstructionsSlack
	}

	switch {
	case got.allocs > allowed:
		return fmt.Sprintf("WORSE: %.2f allocations were recorded", r.allocs)
	case got.bytes > r.bytes+max(r.bytes*bytesSlack, bytesFloor):
		return fmt.Sprintf("WORSE: %.0f bytes were recorded", r.bytes)
	case r.instructions > 0 && got.instructions > r.instructions*(1+slack):
		return fmt.Sprintf("WORSE: %.0f instructions, %.0f were recorded", got.instructions, r.instructions)
	}
	return ""
}

func (r *row) write(w io.Writer) {
	instructions := "-"
	if r.instructions > 0 {
		instructions = strconv.FormatFloat(r.instructions, 'f', 0, 64)
	}
	fmt.Fprintf(w, "%s\t%s\t%d\t%.2f\t%.0f\t%s\n", r.pkg, r.name, r.iterations, r.allocs, r.bytes, instructions)
}

func parseRecorded(text []byte) ([]row, error) {
	var rows []row
	lines := bufio.NewScanner(bytes.NewReader(text))
	for lines.Scan() {
		f := strings.Fields(lines.Text())
		if len(f) == 0 {
			continue
		}
		if len(f) != 6 {
			return nil, fmt.Errorf("%d fields in %q, want 6", len(f), lines.Text())
		}
		r := row{pkg: f[0], name: f[1]}
		var errs [4]error
		r.iterations, errs[0] = strconv.Atoi(f[2])
		r.allocs, errs[1] = strconv.ParseFloat(f[3], 64)
		r.bytes, errs[2] = strconv.ParseFloat(f[4], 64)
		if f[5] != "-" {
			r.instructions, errs[3] = strconv.ParseFloat(f[5], 64)
		}
		for _, err := range errs {
			if err != nil {
				return nil, fmt.Errorf("%q: %w", lines.Text(), err)
			}
		}
		rows = append(rows, r)
	}
	return rows, lines.Err()
}
