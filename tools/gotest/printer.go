package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// event is a line of `go test -json` output.
type event struct {
	Action, Package, Test, Output string
}

// printer renders events as plain go test output and records failures.
type printer struct {
	out     io.Writer
	verbose bool

	running map[string]*packageRun
	held    string // most recent line, not yet written
	failed  []test // top-level tests only
	passed  map[test]bool
	final   bool     // a failure rules out retries
	causes  []string // crash summaries
	err     error
}

type packageRun struct {
	tests []string // in start order
	lines map[string][]string
	ended map[string]string // pass, fail or skip
}

func (p *printer) read(events io.Reader) error {
	p.running, p.passed = map[string]*packageRun{}, map[test]bool{}
	for in := json.NewDecoder(events); ; {
		var e event
		err := in.Decode(&e)
		if errors.Is(err, io.EOF) {
			return p.err
		}
		if err != nil {
			return fmt.Errorf("go test -json: %w", err)
		}
		p.add(&e)
	}
}

func (p *printer) add(e *event) {
	switch e.Action {
	case "build-output":
		p.print(e.Output)
		return
	case "build-fail":
		p.final = true
		return
	}
	run := p.running[e.Package]
	if run == nil {
		run = &packageRun{lines: map[string][]string{}, ended: map[string]string{}}
		p.running[e.Package] = run
	}
	switch e.Action {
	case "run":
		run.tests = append(run.tests, e.Test)
	case "output":
		run.lines[e.Test] = append(run.lines[e.Test], e.Output)
	case "pass", "skip", "fail":
		if e.Test == "" {
			p.end(e.Package, run, e.Action)
			delete(p.running, e.Package)
			return
		}
		if run.ended[e.Test] = e.Action; e.Action != "fail" && !p.verbose {
			delete(run.lines, e.Test)
		}
	}
}

// end prints a finished package's output.
func (p *printer) end(name string, run *packageRun, action string) {
	blamed := false
	var output []string
	for _, t := range run.tests {
		switch run.ended[t] {
		case "pass":
			p.passed[test{name, t}] = true
		case "fail":
			if !strings.Contains(t, "/") {
				p.failed, blamed = append(p.failed, test{name, t}), true
			}
		case "":
			p.final = true // it was interrupted: a panic, a time-out
		}
		lines := slices.DeleteFunc(run.lines[t], func(l string) bool { return strings.HasPrefix(l, "=== ") })
		output = append(output, lines...)
		// The line with the outcome comes first, as without -json.
		slices.SortStableFunc(lines, func(a, b string) int { return outcome(b) - outcome(a) })
		indent := strings.Repeat("    ", strings.Count(t, "/"))
		for _, l := range lines {
			p.print(indent + l)
			p.final = p.final || action == "fail" && isFinal(l)
		}
	}
	own := run.lines[""]
	if action != "fail" && !p.verbose {
		own = own[max(0, len(own)-1):]
	}
	for _, l := range own {
		p.print(l)
		p.final = p.final || action == "fail" && isFinal(l)
	}
	p.final = p.final || action == "fail" && !blamed
	if cause := causeOf(append(output, own...)); action == "fail" && cause != "" {
		p.causes = append(p.causes, name+" crashed:\n"+cause)
	}
}

// causeOf extracts a crash message and the first stack trace.
func causeOf(lines []string) string {
	const before, after = 5, 40 // runtime diagnostics precede the message
	at := slices.IndexFunc(lines, isCrash)
	if at < 0 {
		return ""
	}
	return strings.Join(lines[max(0, at-before):min(len(lines), at+after)], "")
}

func outcome(line string) int {
	if strings.HasPrefix(strings.TrimLeft(line, " "), "--- ") {
		return 1
	}
	return 0
}

// isFinal reports whether line rules out a retry.
func isFinal(line string) bool {
	return strings.Contains(line, "WARNING: DATA RACE") || isCrash(line)
}

func isCrash(line string) bool {
	return strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ")
}

// print buffers the latest line so that summaries can be inserted before it.
func (p *printer) print(line string) {
	p.flush()
	p.held = line
}

func (p *printer) flush() {
	_, err := io.WriteString(p.out, p.held)
	p.held, p.err = "", errors.Join(p.err, err)
}

// retryable returns the tests to retry, or nil if any failure is final.
func (p *printer) retryable() []test {
	if p.final || len(p.failed) > retriesMax || slices.ContainsFunc(p.failed, func(t test) bool { return strict.MatchString(t.Name) }) {
		return nil
	}
	p.flush()
	return p.failed
}

// fail repeats crash summaries before the final FAIL, so that they survive log truncation.
func (p *printer) fail() error {
	for _, cause := range p.causes {
		p.print(cause)
	}
	p.print("FAIL\n")
	p.flush()
	return p.err
}

// pass lists flaky tests before the last line.
func (p *printer) pass(known []flaky) error {
	last := p.held
	p.held = ""
	for _, u := range known {
		p.print(fmt.Sprintf("flaky: %s of %s failed, and passed when it was tried again alone\n", u.Name, u.Package))
	}
	p.print(last)
	p.flush()
	return p.err
}
