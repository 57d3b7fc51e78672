package bench

import "time"

// The bounds of a run (B8).
const (
	// ConnectionsMax is the server's per-address limit.
	ConnectionsMax = 4096
	// ThreadsMax keeps the generator from monopolizing the CPUs.
	ThreadsMax = 16
	// CodesMax is the largest set of codes; they are computed, not stored.
	CodesMax = 100_000_000
	// RunsMax bounds the columns of a report.
	RunsMax = 100
	// waitingMax bounds queued arrivals across all lanes: 40 seconds at 100,000/s.
	waitingMax = 4 << 20
	// unknownsMax bounds unknown outcomes per lane: about 100 crashes with 4,096 connections.
	unknownsMax = 1 << 19
	// namesMax bounds distinct error names. Others share one counter.
	namesMax = 64
	// responseBytesMax fits a list page of full redemptions.
	responseBytesMax = 4 << 20
	secondsMax       = 24 * 60 * 60
)

const (
	// slotWidth is the resolution of the throughput timeline.
	slotWidth      = 100 * time.Millisecond
	sweepEvery     = 50 * time.Millisecond
	reconnectAfter = 50 * time.Millisecond
	connectTimeout = 10 * time.Second
)
