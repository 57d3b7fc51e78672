package node

import (
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// A cluster judges each clock against the median. Ties go to the earlier clock, because advancing
// time wrongly expires codes and holding it back does not. A node with a skewed clock issues no
// timestamps (see stamper) and transfers leadership.

const (
	// clockSkewMax is far above NTP error, but too small to affect a shop.
	clockSkewMax = time.Second
	// compareEvery bounds a comparison's age at a term's first timestamp. Local jumps since then
	// are accounted for.
	compareEvery = time.Second
	// compareWait discards responses too slow to be accurate.
	compareWait = 500 * time.Millisecond
	// comparisonTTL is how long a comparison stays valid without peer responses.
	comparisonTTL = time.Minute
	// diskSampleTTL is how long a node's disk state stays valid while its responses are late.
	diskSampleTTL = 5 * time.Second
)

// Comparison is the result of polling all nodes' clocks and disks.
type Comparison struct {
	skew  int64     // local offset from the median, ms
	base  int64     // local clock at the time
	At    time.Time // with the monotonic reading
	Wrong []string  // nodes with skewed clocks
	low   []string  // nodes whose disk is nearly full
	full  bool      // no quorum has disk space; see IsFull
	// fullForJobs backs IsFullForJobs. One nearly full node suffices, since replicating job writes
	// would crash it.
	fullForJobs bool
	// disks are the samples behind low, full and fullForJobs.
	disks []clockSample
}

type clockSample struct {
	node       string
	ahead      int64 // smallest offset from the local clock consistent with the round trip, ms
	low        bool  // its disk is nearly full
	lowForJobs bool
	receivedAt time.Time
	err        error
}

// RegisterNodeRPCs registers the RPC handlers needed from the start.
func (n *Node) RegisterNodeRPCs() {
	n.Host.Handle(core.RPCClock, func(context.Context, string, []byte) ([]byte, error) {
		response := binary.LittleEndian.AppendUint64(nil, uint64(n.Clock.UnixMilli()))
		for _, low := range [...]*atomic.Bool{&n.Disk.Low, &n.Disk.LowForJobs} {
			value := byte(0)
			if low.Load() {
				value = 1
			}
			response = append(response, value)
		}
		return response, nil
	})
	n.Host.Handle(core.RPCMemory, n.handleMemory)
}

// CompareClocks polls all nodes' clocks and disk status.
func (n *Node) CompareClocks(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, compareWait)
	defer cancel()
	nodes := n.Host.Nodes()
	responses := make(chan clockSample, len(nodes))
	for _, node := range nodes {
		go func() { responses <- n.sampleClock(ctx, node) }()
	}
	var all []clockSample
	for range nodes {
		if a := <-responses; a.err == nil {
			a.receivedAt = n.Clock.Now()
			all = append(all, a)
		}
	}
	if len(all) < 2 {
		return // keep the previous comparison
	}
	slices.SortFunc(all, func(a, b clockSample) int { return int(max(-1, min(1, a.ahead-b.ahead))) })
	middle := all[(len(all)-1)/2].ahead
	c := &Comparison{skew: -middle, base: n.Clock.UnixMilli(), At: n.Clock.Now()}
	for _, a := range all {
		if isSkewed(a.ahead - middle) {
			c.Wrong = append(c.Wrong, a.node)
		}
	}
	n.compareDisks(c, n.withRecentSamples(all))
	n.Stamper.Compared.Store(c)
}

// withRecentSamples adds the previous samples of nodes that missed this comparison. Otherwise one
// late response would count as a node without space, and could get writes rejected.
func (n *Node) withRecentSamples(samples []clockSample) []clockSample {
	previous := n.Stamper.Compared.Load()
	if previous == nil {
		return samples
	}

	for _, old := range previous.disks {
		responded := slices.ContainsFunc(samples, func(s clockSample) bool { return s.node == old.node })
		if !responded && n.Clock.Now().Sub(old.receivedAt).Abs() < diskSampleTTL {
			samples = append(samples, old)
		}
	}

	return samples
}

// compareDisks records in c which disks are low, and which writes that rules out.
func (n *Node) compareDisks(c *Comparison, samples []clockSample) {
	c.disks = samples
	anyLowForJobs := false
	for _, s := range samples {
		anyLowForJobs = anyLowForJobs || s.lowForJobs
		if s.low {
			c.low = append(c.low, s.node)
		}
	}

	if len(c.low) > 0 {
		c.full = !n.hasQuorumWithSpace(samples, func(s *clockSample) bool { return s.low })
		c.fullForJobs = true
		return
	}

	c.fullForJobs = anyLowForJobs && !n.hasQuorumWithSpace(samples, func(s *clockSample) bool { return s.lowForJobs })
}

func (n *Node) sampleClock(ctx context.Context, node string) clockSample {
	if node == n.Host.NodeID() {
		return clockSample{node: node, low: n.Disk.Low.Load(), lowForJobs: n.Disk.LowForJobs.Load()}
	}
	began := n.Clock.UnixMilli()
	response, err := n.Host.Ask(ctx, node, core.RPCClock, nil)
	ended := n.Clock.UnixMilli()
	if err == nil && len(response) < 8 {
		err = errors.New("no time in the response")
	}
	if err != nil {
		return clockSample{err: err}
	}
	now := int64(binary.LittleEndian.Uint64(response)) // read between began and ended
	// older versions omit these flags
	flagAt := func(at int) bool { return len(response) > at && response[at] != 0 }
	return clockSample{node: node, ahead: max(now-ended, 0) + min(now-began, 0), low: flagAt(8), lowForJobs: flagAt(9)}
}

// wrongClock returns a warning if node's clock is skewed, or "".
func (n *Node) wrongClock(node string) string {
	c := n.Stamper.Compared.Load()
	if c == nil || n.Clock.Now().Sub(c.At) > comparisonTTL || !slices.Contains(c.Wrong, node) {
		return ""
	}
	return "its clock differs from the others by more than " + clockSkewMax.String() + ", so it cannot be the leader"
}

func isSkewed(millis int64) bool { return max(millis, -millis) > clockSkewMax.Milliseconds() }

// WatchClocks periodically compares clocks, and transfers leadership if this node's clock is skewed
// or its disk is low.
func (n *Node) WatchClocks(ctx context.Context) {
	t := time.NewTicker(compareEvery)
	defer t.Stop()
	for {
		n.CompareClocks(ctx)
		if skew, known := n.Stamper.skew(); known && isSkewed(skew) {
			n.yieldLeadership(ctx, "this node's clock is wrong, but it is still the leader")
		} else if known && n.Disk.Low.Load() && !n.IsFull() {
			n.yieldLeadership(ctx, "this node's disk is nearly full, but it is still the leader")
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-n.Stamper.noticed:
		}
	}
}

// yieldLeadership transfers leadership to healthy nodes, logging the given message on failure.
func (n *Node) yieldLeadership(ctx context.Context, reason string) {
	c := n.Stamper.Compared.Load()
	err := n.transferLeadership(ctx, func(node string) bool { return !slices.Contains(c.Wrong, node) && !slices.Contains(c.low, node) })
	if _, due := n.LogLimiter.Due(reason, time.Now()); err != nil && due && ctx.Err() == nil {
		n.Log.Warn(reason, "error", err)
	}
}
