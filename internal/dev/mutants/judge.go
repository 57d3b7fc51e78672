package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
)

type verdict struct {
	caught bool
	passed bool     // the test ran and passed despite the mutant
	tests  []string // failed tests, in order
	reason string   // set if not caught
	output string   // go test output, if not caught
}

// event is a line of go test -json, as `go doc test2json` and `go help
// buildjson` describe it.
type event struct {
	Action      string
	Package     string
	Test        string
	Output      string
	FailedBuild string
}

// readEvents treats non-JSON lines, which child processes may write, as output.
func readEvents(r io.Reader) ([]event, error) {
	const lineBytesMax = 16 << 20 // output lines can be very long
	var events []event
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, lineBytesMax)
	for lines.Scan() {
		var e event
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			e = event{Action: "output", Output: lines.Text() + "\n"}
		}
		events = append(events, e)
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("read go test's output: %w", err)
	}
	return events, nil
}

func judge(events []event) verdict {
	var output strings.Builder
	var failed, unfinished []string
	ran, buildFailed, timedOut, packageFailed := false, false, false, false
	for _, e := range events {
		output.WriteString(e.Output)
		top, _, _ := strings.Cut(e.Test, "/")
		switch {
		case e.Action == "build-fail" || e.FailedBuild != "":
			buildFailed = true
		case e.Action == "output" && strings.HasPrefix(e.Output, "panic: test timed out after "):
			timedOut = true
		case e.Action == "run":
			ran = true
			unfinished = append(unfinished, e.Test)
		case e.Action == "fail" && e.Test == "":
			packageFailed = true
		case e.Action == "fail" && !slices.Contains(failed, top):
			failed = append(failed, top)
		}
		if e.Test != "" && slices.Contains([]string{"pass", "fail", "skip"}, e.Action) {
			unfinished = slices.DeleteFunc(unfinished, func(name string) bool { return name == e.Test })
		}
	}
	// A test that crashed or exited has caught the mutant.
	for _, name := range unfinished {
		if top, _, _ := strings.Cut(name, "/"); packageFailed && !slices.Contains(failed, top) {
			failed = append(failed, top)
		}
	}
	v := verdict{tests: failed, output: output.String()}
	switch {
	case buildFailed:
		v.reason = "does not compile"
	case timedOut:
		v.reason = "out of time, which a slow machine is too"
	case !ran:
		v.reason = "no test ran: its -run matches none"
	case len(failed) == 0 && packageFailed:
		v.reason = "the package failed, but none of its tests did"
	case len(failed) == 0:
		v.passed = true
		v.reason = "MISSED: the test passes with the code broken"
	default:
		return verdict{caught: true, tests: failed}
	}
	return v
}
