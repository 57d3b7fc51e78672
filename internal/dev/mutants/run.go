package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"time"
)

// runner runs mutants against the tree at root.
type runner struct {
	root    string
	timeout time.Duration // per mutant, including any separate build
}

type outcome struct {
	verdict
	took time.Duration
	err  error
}

// runAll yields outcomes in list order and leaves no test running. It runs two mutants per CPU,
// since many tests only wait for a timeout.
func (r runner) runAll(ctx context.Context, list []mutant, built *binaries) iter.Seq2[int, outcome] {
	return func(yield func(int, outcome) bool) {
		ctx, stop := context.WithCancel(ctx)
		var running sync.WaitGroup
		defer running.Wait()
		defer stop()
		free := make(chan struct{}, 2*runtime.GOMAXPROCS(0))
		ended := make([]chan outcome, len(list))
		for i := range ended {
			ended[i] = make(chan outcome, 1)
		}
		running.Go(func() {
			for i, m := range list {
				free <- struct{}{}
				running.Go(func() {
					start := time.Now()
					v, err := r.run(ctx, m, built)
					ended[i] <- outcome{v, time.Since(start), err}
					<-free
				})
			}
		})
		for i := range list {
			if !yield(i, <-ended[i]) {
				return
			}
		}
	}
}

// shortWaitEnv shortens package await's timeout, which mutants often reach.
const shortWaitEnv = "SCRIP_WAIT_MAX=20s"

// run tests one mutant. An error means that the runner itself failed.
func (r runner) run(ctx context.Context, m mutant, built *binaries) (verdict, error) {
	if v, ok := built.rejected[m.name]; ok {
		return v, nil
	}
	// Most mutants fail the quick size of their test. A few need four logs or more crash points.
	v, err := r.runAtSize(ctx, m, built, "quick")
	if err == nil && v.passed && ctx.Err() == nil {
		return r.runAtSize(ctx, m, built, "full")
	}
	return v, err
}

// runAtSize runs the mutant's test at one of the sizes of internal/dev/suite.
func (r runner) runAtSize(ctx context.Context, m mutant, built *binaries, size string) (verdict, error) {
	// The failure is expected, so rapid need neither minimize it (up to 30 s) nor save it in the tree.
	env := append(os.Environ(), shortWaitEnv, "SCRIP_TEST_SIZE="+size, "RAPID_SHRINKTIME=0s", "RAPID_NOFAILFILE=true")
	if test, ok := built.tests[m.test[0]]; ok && built.embedded[m.name] {
		args := append([]string{"tool", "test2json", "-p", test.ImportPath, "-t", test.binary,
			"-test.v=test2json", "-test.failfast", "-test.timeout=" + testTimeout}, binaryFlags(m.test[1:])...)
		return r.judge(ctx, test.Dir, append(env, mutantEnv+"="+m.name), args)
	}
	return r.runIsolated(ctx, m, env)
}

// binaryFlags converts go test flags to test binary flags.
func binaryFlags(args []string) []string {
	flags := make([]string, len(args))
	for i, arg := range args {
		if name, _, _ := strings.Cut(arg, "="); strings.HasPrefix(arg, "-") && !strings.Contains(name, ".") {
			arg = "-test." + arg[1:]
		}
		flags[i] = arg
	}
	return flags
}

// runIsolated builds the test with this mutant only.
func (r runner) runIsolated(ctx context.Context, m mutant, env []string) (verdict, error) {
	content, err := os.ReadFile(filepath.Join(r.root, filepath.FromSlash(m.file)))
	if err != nil {
		return verdict{}, err
	}
	mutated, err := m.apply(string(content))
	if err != nil {
		return verdict{reason: err.Error()}, nil
	}
	scratch, err := os.MkdirTemp("", "mutant-")
	if err != nil {
		return verdict{}, err
	}
	defer os.RemoveAll(scratch)
	overlay, err := r.writeOverlay(scratch, map[string]string{m.file: mutated})
	if err != nil {
		return verdict{}, err
	}
	// Skip optimization and debug information, since compilation dominates. Skip vet, which would
	// reject some mutants before the tests run.
	args := []string{"test", "-overlay=" + overlay, "-json", "-vet=off", "-count=1", "-failfast",
		"-timeout=" + testTimeout, "-gcflags=-N -l -dwarf=false", quickLink}
	return r.judge(ctx, r.root, env, append(args, m.test...))
}

func (r runner) judge(ctx context.Context, dir string, env, args []string) (verdict, error) {
	ctx, cancel := context.WithTimeout(ctx, r.timeout)
	defer cancel()
	stdout, stderr, err := runGo(ctx, dir, env, args)
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return verdict{reason: fmt.Sprintf("out of time after %v, which a slow machine is too", r.timeout), output: stdout.String()}, nil
	}
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return verdict{}, fmt.Errorf("go %s: %w", args[0], err)
	}
	events, err := readEvents(stdout)
	if err != nil {
		return verdict{}, err
	}
	v := judge(events)
	if !v.caught {
		v.output += stderr.String()
	}
	return v, nil
}

// runGo uses a process group because go does not forward interrupts to tests.
func runGo(ctx context.Context, dir string, env, args []string) (stdout, stderr *bytes.Buffer, err error) {
	stdout, stderr = &bytes.Buffer{}, &bytes.Buffer{}
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = dir, env, stdout, stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	cmd.WaitDelay = 10 * time.Second // then it is killed
	err = cmd.Run()
	if ctx.Err() != nil && cmd.Process != nil {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // background children ignore SIGINT; usually none remain
	}
	return stdout, stderr, err
}
