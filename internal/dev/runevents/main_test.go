//go:build e2e

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"strings"
	"testing"
)

// Without it the first thing that a developer tries with events does not work.
func TestRunEvents(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out, in := io.Pipe()
	done := make(chan error, 1)
	go func() {
		err := run(ctx, in, "../../../bin/scrip")
		_ = in.CloseWithError(io.EOF)
		done <- err
	}()
	var said strings.Builder
	for lines := bufio.NewScanner(out); lines.Scan(); {
		said.WriteString(lines.Text() + "\n")
		if strings.HasPrefix(lines.Text(), "Ctrl-C") {
			cancel()
		}
	}
	if err := <-done; err != nil {
		t.Errorf("it ended with %v", err)
	}
	for _, at := range []string{"queue     redemption.succeeded   HELLO-10", "webhook   redemption.succeeded   HELLO-10"} {
		if !strings.Contains(said.String(), at) {
			t.Errorf("no line begins with %q:\n%s", at, said.String())
		}
	}
}

func TestDemoVoucherGivesTenPercent(t *testing.T) {
	t.Parallel()
	got, err := json.Marshal(demoVoucher().Discount.PercentOff.Value)
	if err != nil || string(got) != "10" {
		t.Errorf("percent_off = %s, %v; want 10", got, err)
	}
}
