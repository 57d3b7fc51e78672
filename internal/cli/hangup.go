package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"golang.org/x/term"
)

// SIGHUP means exit if the terminal closed, and reload the configuration otherwise.

// closedTerminal returns a function that reports whether the terminal has closed. It returns nil
// without a terminal or under nohup.
func closedTerminal(in *os.File) func() bool {
	if !term.IsTerminal(int(in.Fd())) || signal.Ignored(syscall.SIGHUP) {
		return nil
	}
	return func() bool { return !term.IsTerminal(int(in.Fd())) }
}

// onHangup returns a context that is also canceled when the terminal closes, and a channel of other
// SIGHUPs, coalesced. end removes the handler.
func (a *app) onHangup() (ctx context.Context, reload <-chan struct{}, end func()) {
	ctx, stop := context.WithCancel(a.ctx)
	signals, requested, done := make(chan os.Signal, 1), make(chan struct{}, 1), make(chan struct{})
	signal.Notify(signals, syscall.SIGHUP)
	go func() {
		defer close(done)
		for range signals {
			if a.hungUp != nil && a.hungUp() {
				stop()
				continue
			}
			select {
			case requested <- struct{}{}:
			default: // a reload is already pending
			}
		}
	}()
	return ctx, requested, func() {
		signal.Stop(signals)
		close(signals)
		<-done
		stop()
	}
}

// surviveHangup lets a command clean up when its terminal or output closes. The terminal cancels a.ctx, and writes to
// a closed pipe fail.
func (a *app) surviveHangup() (end func()) {
	signal.Ignore(syscall.SIGPIPE)

	a.ctx, _, end = a.onHangup()

	return end
}
