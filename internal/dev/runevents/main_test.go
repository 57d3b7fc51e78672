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
	var respBody strings.Builder
	for lines := bufio.NewScanner(out); lines.Scan(); {
		respBody.WriteString(lines.Text() + "\n")
		if strings.HasPrefix(lines.Text(), "Ctrl-C") {
			cancel()
		}
	}
	if err := <-done; err != nil {
		t.Errorf("it ended with %v", err)
	}
	for _, at := range []string{"queue     redemption.succeeded   HELLO-10", "webhook   redemption.succeeded   HELLO-10"} {
		if !strings.Contains(respBody.String(), at) {
			t.Errorf("no line begins with %q:\n%s", at, respBody.String())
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
