package bench

import (
	"context"
	"fmt"
	"net"
	"time"
)

// Job combines a load with its script and protocol.
type Job struct {
	Load Load
	// Label names the run in the live view.
	Label string
	// Address of the target, host:port.
	Address string
	// Script and Protocol are called once per lane, before the run.
	Script   func(lane int) Script
	Protocol func() Protocol
	// Live may be nil.
	Live *Live
	// Portable forces the goroutine-per-connection driver.
	Portable bool

	observe Observer // may be nil
}

// Observer receives each request as it ends, also during the warm-up. Lanes call it concurrently and wait for it.
type Observer func(Observation)

// Observation describes a request that has ended.
type Observation struct {
	Class Class
	// Latency counts from the intended start. Waited is the part of it before a connection was free.
	Latency, Waited time.Duration
}

// Drive runs a job against a server. It returns an error only if the run cannot start; later
// failures are tallied.
func Drive(ctx context.Context, j *Job) (*Tally, error) {
	if err := j.Load.Check(); err != nil {
		return nil, err
	}
	addr, err := net.ResolveTCPAddr("tcp", j.Address)
	if err != nil {
		return nil, fmt.Errorf("target: %w", err)
	}
	j.Live.start(j.Label, j.Load.WarmUp+j.Load.Duration)
	if j.Portable {
		return drivePortable(ctx, j, addr)
	}
	return driveLoops(ctx, j, addr)
}

func (j *Job) lanes(n int) []*lane {
	if j.Load.Requests > 0 {
		n = min(n, int(min(j.Load.Requests, int64(n))))
	}
	out := make([]*lane, n)
	for i := range out {
		part := j.Load.share(i, n)
		var protocol Protocol
		if j.Protocol != nil {
			protocol = j.Protocol()
		}
		out[i] = newLane(&part, n, j.Script(i), protocol, j.Live)
		out[i].observe = j.observe
	}
	return out
}

func runLanes(lanes []*lane, f func(i int, start time.Time)) *Tally {
	start := time.Now()
	done := make(chan struct{}, len(lanes))
	for i := range lanes {
		go func() { f(i, start); done <- struct{}{} }()
	}
	for range lanes {
		<-done
	}
	for _, a := range lanes[1:] {
		lanes[0].tally.merge(a.tally)
	}
	return lanes[0].tally
}
