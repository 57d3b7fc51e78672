package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/ports"
)

const (
	// Startup and shutdown timeouts allow for a contended disk.
	startWait     = 5 * time.Minute
	stopWait      = 3 * time.Minute
	pollInterval  = 2 * time.Millisecond
	logBytesShown = 2 << 10
)

type process struct {
	cmd   *exec.Cmd
	log   string
	ended chan struct{} // closed on exit
	err   error         // read after ended
}

// launch starts a program that logs into a file.
func launch(log string, cmd *exec.Cmd) (*process, error) {
	out, err := os.Create(log)
	if err != nil {
		return nil, err
	}
	cmd.Stderr = out
	if cmd.Stdout == nil {
		cmd.Stdout = out
	}
	p := &process{cmd: cmd, log: log, ended: make(chan struct{})}
	err = cmd.Start()
	if closed := out.Close(); err == nil && closed != nil {
		err = errors.Join(closed, cmd.Process.Kill(), cmd.Wait())
	}
	if err != nil {
		return nil, fmt.Errorf("start %s: %w", cmd.Path, err)
	}
	go func() { p.err = cmd.Wait(); close(p.ended) }()
	return p, nil
}

// await polls until ready succeeds, the timeout elapses or the process exits.
func (p *process) await(ctx context.Context, wait time.Duration, ready func(context.Context) error) error {
	return p.awaitEvery(ctx, wait, pollInterval, ready)
}

func (p *process) awaitEvery(ctx context.Context, wait, interval time.Duration, ready func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for {
		last := ready(ctx)
		if last == nil {
			return nil
		}
		select {
		case <-p.ended:
			return fmt.Errorf("%s is over: %v; its log ends: %s", p.cmd.Path, p.err, p.tail())
		case <-ctx.Done():
			return fmt.Errorf("%s does not become ready: %w; its log ends: %s", p.cmd.Path, last, p.tail())
		case <-ticker.C:
		}
	}
}

func (p *process) tail() string {
	text, err := os.ReadFile(p.log)
	if err != nil {
		return err.Error()
	}
	return strings.TrimSpace(string(text[max(0, len(text)-logBytesShown):]))
}

// stop signals the process and kills it after stopWait.
func (p *process) stop(by os.Signal) error {
	select {
	case <-p.ended:
		return fmt.Errorf("%s ended by itself: %v; its log ends: %s", p.cmd.Path, p.err, p.tail())
	default:
	}
	if err := p.cmd.Process.Signal(by); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	late := time.AfterFunc(stopWait, func() { _ = p.cmd.Process.Kill() }) // fails only if it has exited
	<-p.ended
	late.Stop()
	var exit *exec.ExitError
	if errors.As(p.err, &exit) && !exit.Exited() && exit.Sys().(syscall.WaitStatus).Signal() != syscall.SIGKILL {
		return nil // it ended by our signal
	}
	return p.err
}

// kill ends a process whose data is no longer needed. It fails if the process has already exited.
func (p *process) kill() error {
	if err := p.cmd.Process.Kill(); err != nil {
		return fmt.Errorf("%s: %w; its log ends: %s", p.cmd.Path, err, p.tail())
	}
	<-p.ended
	return nil
}

func (p *process) pids() []int { return []int{p.cmd.Process.Pid} }

func cpuTimeOf(pids []int) (sum time.Duration, err error) {
	const tick = 10 * time.Millisecond // USER_HZ, the same on every Linux
	for _, pid := range pids {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil {
			return 0, fmt.Errorf("processor time: %w", err)
		}
		// the command name may contain spaces
		fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
		var user, system time.Duration
		if _, err := fmt.Sscan(strings.Join(fields[11:13], " "), &user, &system); err != nil {
			return 0, fmt.Errorf("processor time: %w", err)
		}
		sum += (user + system) * tick
	}
	return sum, nil
}

// reservations keeps the reserved ports from being garbage collected.
var reservations sync.Map

// freeAddress reserves a loopback address until the program exits.
func freeAddress() (string, error) {
	reservation, err := ports.Reserve(1)
	if err != nil {
		return "", err
	}
	reservations.Store(reservation.First, reservation)

	return ports.Address(reservation.First), nil
}

func residentBytes(pid int) (int64, error) { return statusBytes(pid, "VmRSS") }

func statusBytes(pid int, field string) (int64, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, fmt.Errorf("resident memory: %w", err)
	}
	for line := range strings.Lines(string(text)) {
		var kib int64
		if n, _ := fmt.Sscanf(line, field+": %d kB", &kib); n == 1 {
			return kib << 10, nil
		}
	}
	return 0, errors.New("resident memory: the kernel does not say")
}
