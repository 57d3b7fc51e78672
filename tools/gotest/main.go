package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	retriesMax   = 3                // number of tests
	retryTimeMax = 10 * time.Minute // total across retries
)

// strict matches tests that are never retried, since even a rare failure indicates a bug.
var strict = regexp.MustCompile(`Crash|PowerLoss|Kill|Linear|Concurrent|Doctored|Model|Audit|Nemesis|Soak`)

func main() {
	r := &runner{out: os.Stdout, flakyFile: os.Getenv("GOTEST_FLAKY"), start: goTest}
	code, err := r.run(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "gotest:", err)
		os.Exit(1)
	}
	os.Exit(code)
}

// goTest starts go test, and returns its events.
func goTest(args []string) (events io.Reader, wait func() error, err error) {
	cmd := exec.Command("go", append([]string{"test", "-json"}, args...)...)
	cmd.Stderr = os.Stderr
	if events, err = cmd.StdoutPipe(); err != nil {
		return nil, nil, err
	}
	return events, cmd.Wait, cmd.Start()
}

type runner struct {
	out       io.Writer
	flakyFile string // empty for none
	start     func(args []string) (events io.Reader, wait func() error, err error)
}

// run returns the exit code.
func (r *runner) run(args []string) (int, error) {
	flags, packages := split(args)
	p := &printer{out: r.out, verbose: slices.Contains(flags, "-v")}
	code, err := r.once(p, flags, packages)
	if err != nil {
		return 1, err
	}
	known, err := readFlaky(r.flakyFile)
	if err != nil {
		return 1, err
	}
	if code != 0 {
		retries := p.retryable()
		if len(retries) == 0 || len(known)+len(retries) > retriesMax {
			return code, p.fail()
		}
		for _, t := range retries {
			left := retryTimeMax
			for _, u := range known {
				left -= u.Took
			}
			if left <= 0 {
				return code, p.fail()
			}
			began := time.Now()
			retryPrinter := &printer{out: r.out, verbose: p.verbose}
			// Later flags override earlier ones.
			only := append(slices.Clone(flags), "-count=1", "-skip=", "-run=^"+t.Name+"$", "-timeout="+left.String())
			failed, err := r.once(retryPrinter, only, []string{t.Package})
			if err != nil {
				return 1, err
			}
			if failed != 0 || !retryPrinter.passed[t] {
				return max(failed, 1), retryPrinter.fail()
			}
			retried := flaky{t, time.Since(began)}
			if err := appendFlaky(r.flakyFile, retried); err != nil {
				return 1, err
			}
			known = append(known, retried)
			p.held = retryPrinter.held
		}
	}
	return 0, p.pass(known)
}

func (r *runner) once(p *printer, flags, packages []string) (int, error) {
	events, wait, err := r.start(slices.Concat(flags, packages))
	if err != nil {
		return 1, err
	}
	read := p.read(events)
	err = wait()
	if ended := (*exec.ExitError)(nil); errors.As(err, &ended) {
		return max(ended.ExitCode(), 1), read
	}
	return 0, errors.Join(read, err)
}

// split takes the packages from the end.
func split(args []string) (flags, packages []string) {
	at := len(args)
	for at > 0 && (strings.HasPrefix(args[at-1], ".") || strings.HasPrefix(args[at-1], "/")) {
		at--
	}
	return args[:at:at], args[at:]
}
