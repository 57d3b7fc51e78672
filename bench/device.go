package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"
)

// Device holds sync latencies before and after the runs (B6). They are nil if the data directory is
// unknown.
type Device struct {
	Before *Fdatasync `json:"fdatasync_before,omitempty"`
	After  *Fdatasync `json:"fdatasync_after,omitempty"`
}

// Fdatasync is the latency of syncing a 4 KiB append, in milliseconds.
type Fdatasync struct {
	P50   float64 `json:"p50_ms"`
	P99   float64 `json:"p99_ms"`
	Count int     `json:"count"`
}

const (
	// probeWrites leaves five samples above p99.
	probeWrites = 500
	probeTime   = 5 * time.Second
	probeBytes  = 4 << 10
)

// probeDevice returns nil if dir is empty.
func probeDevice(ctx context.Context, dir string) (_ *Fdatasync, err error) {
	if dir == "" {
		return nil, nil
	}
	f, err := os.CreateTemp(dir, "bench-fdatasync-*")
	if err != nil {
		return nil, fmt.Errorf("measure fdatasync: %w", err)
	}
	defer func() { err = errors.Join(err, f.Close(), os.Remove(f.Name())) }()
	page := make([]byte, probeBytes)
	var durations []time.Duration
	for start := time.Now(); len(durations) < probeWrites && time.Since(start) < probeTime && ctx.Err() == nil; {
		if _, err := f.Write(page); err != nil {
			return nil, fmt.Errorf("measure fdatasync: %w", err)
		}
		at := time.Now()
		if err := datasync(f); err != nil {
			return nil, fmt.Errorf("measure fdatasync: %w", err)
		}
		durations = append(durations, time.Since(at))
	}
	if len(durations) == 0 {
		return nil, context.Cause(ctx)
	}
	slices.Sort(durations)
	at := func(share float64) float64 { return millis(int64(durations[int(share*float64(len(durations)-1))])) }
	return &Fdatasync{P50: at(0.5), P99: at(0.99), Count: len(durations)}, nil
}
