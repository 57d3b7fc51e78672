package httpapi

import (
	"runtime"
	"strings"
	"testing"
	"time"
)

// blockRepeatedly waits on a channel until done is closed.
func blockRepeatedly(done <-chan struct{}) {
	ticker := time.NewTicker(time.Millisecond)
	defer ticker.Stop()

	for {
		select {
		case <-done:
			return
		case <-ticker.C:
		}
	}
}

func TestContentionIsSampledOnRequest(t *testing.T) {
	server, _, _ := startOps(t)

	done := make(chan struct{})
	defer close(done)

	go blockRepeatedly(done)

	if response := server.as("", "GET", "/debug/pprof/block?seconds=1", ""); response.status != 200 {
		t.Fatalf("status = %d, want 200", response.status)
	}
	if response := server.as("", "GET", "/debug/pprof/block?debug=1", ""); !strings.Contains(response.body, "blockRepeatedly") {
		t.Errorf("the block profile lacks a goroutine that blocked during the request:\n%.500s", response.body)
	}

	if response := server.as("", "GET", "/debug/pprof/mutex?seconds=never", ""); response.status != 400 {
		t.Errorf("status of an invalid duration = %d, want 400", response.status)
	}
	if fraction := runtime.SetMutexProfileFraction(-1); fraction != 0 {
		t.Errorf("mutex fraction after the request = %d, want 0", fraction)
	}
}

func TestSamplingLastsUntilTheLastRequestEnds(t *testing.T) {
	var rate int

	s := sampler{rate: 10, setRate: func(r int) { rate = r }}

	for i, step := range []struct{ delta, want int }{{1, 10}, {1, 10}, {-1, 10}, {-1, 0}} {
		if s.addRequests(step.delta); rate != step.want {
			t.Errorf("rate after step %d = %d, want %d", i, rate, step.want)
		}
	}
}
