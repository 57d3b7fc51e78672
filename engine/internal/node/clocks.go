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
	// clocksApartMax is far above NTP error, but too small to affect a shop.
	clocksApartMax = time.Second
	// compareEvery bounds a comparison's age at a term's first timestamp. Local jumps since then
	// are accounted for.
	compareEvery = time.Second
	// compareWait discards responses too slow to be accurate.
	compareWait = 500 * time.Millisecond
	// comparisonHolds is how long a comparison stays valid without peer responses.
	comparisonHolds = time.Minute
)

// Comparison is the result of polling all nodes' clocks and disks.
type Comparison struct {
	apart int64     // local offset from the median, ms
	base  int64     // local clock at the time
	At    time.Time // with the monotonic reading
	Wrong []string  // nodes with skewed clocks
	low   []string  // nodes whose disk is nearly full
	full  bool      // no quorum has disk space; see IsFull
	// fullForJobs backs IsFullForJobs. One nearly full node suffices, since replicating job writes
	// would crash it.
	fullForJobs bool
}

type clockOf struct {
	node       string
	ahead      int64 // smallest offset from the local clock consistent with the round trip, ms
	low        bool  // its disk is nearly full
	lowForJobs bool
	err        error
}

// AnswerNodes registers the RPC handlers needed from the start.
func (e *Node) AnswerNodes() {
	e.Host.Handle(core.AskClock, func(context.Context, string, []byte) ([]byte, error) {
		answer := binary.LittleEndian.AppendUint64(nil, uint64(e.Clock.UnixMilli()))
		for _, low := range [...]*atomic.Bool{&e.Disk.Low, &e.Disk.LowForJobs} {
			said := byte(0)
			if low.Load() {
				said = 1
			}
			answer = append(answer, said)
		}
		return answer, nil
	})
	e.Host.Handle(core.AskMemory, e.answerMemory)
}

// CompareClocks polls all nodes' clocks and disk status.
func (e *Node) CompareClocks(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, compareWait)
	defer cancel()
	nodes := e.Host.Nodes()
	answers := make(chan clockOf, len(nodes))
	for _, node := range nodes {
		go func() { answers <- e.askClock(ctx, node) }()
	}
	var all []clockOf
	for range nodes {
		if a := <-answers; a.err == nil {
			all = append(all, a)
		}
	}
	if len(all) < 2 {
		return // keep the previous comparison
	}
	slices.SortFunc(all, func(a, b clockOf) int { return int(max(-1, min(1, a.ahead-b.ahead))) })
	middle := all[(len(all)-1)/2].ahead
	c := &Comparison{apart: -middle, base: e.Clock.UnixMilli(), At: e.Clock.Now()}
	for _, a := range all {
		if isApart(a.ahead - middle) {
			c.Wrong = append(c.Wrong, a.node)
		}
		if a.low {
			c.low = append(c.low, a.node)
		}
	}
	c.full = len(c.low) > 0 && !e.goesOnWith(all, func(a *clockOf) bool { return a.low })
	jobsStop := func(a *clockOf) bool { return a.low || a.lowForJobs }
	c.fullForJobs = len(c.low) > 0 || slices.ContainsFunc(all, func(a clockOf) bool { return jobsStop(&a) }) && !e.goesOnWith(all, jobsStop)
	e.Stamper.Compared.Store(c)
}

func (e *Node) askClock(ctx context.Context, node string) clockOf {
	if node == e.Host.NodeID() {
		return clockOf{node: node, low: e.Disk.Low.Load(), lowForJobs: e.Disk.LowForJobs.Load()}
	}
	began := e.Clock.UnixMilli()
	answer, err := e.Host.Ask(ctx, node, core.AskClock, nil)
	ended := e.Clock.UnixMilli()
	if err == nil && len(answer) < 8 {
		err = errors.New("no time in the response")
	}
	if err != nil {
		return clockOf{err: err}
	}
	now := int64(binary.LittleEndian.Uint64(answer)) // read between began and ended
	// older versions omit these flags
	says := func(at int) bool { return len(answer) > at && answer[at] != 0 }
	return clockOf{node: node, ahead: max(now-ended, 0) + min(now-began, 0), low: says(8), lowForJobs: says(9)}
}

// wrongClock returns a warning if node's clock is skewed, or "".
func (e *Node) wrongClock(node string) string {
	c := e.Stamper.Compared.Load()
	if c == nil || e.Clock.Now().Sub(c.At) > comparisonHolds || !slices.Contains(c.Wrong, node) {
		return ""
	}
	return "its clock differs from the others by more than " + clocksApartMax.String() + ", so it cannot be the leader"
}

func isApart(millis int64) bool { return max(millis, -millis) > clocksApartMax.Milliseconds() }

// WatchClocks periodically compares clocks, and transfers leadership if this node's clock is skewed
// or its disk is low.
func (e *Node) WatchClocks(ctx context.Context) {
	t := time.NewTicker(compareEvery)
	defer t.Stop()
	for {
		e.CompareClocks(ctx)
		if apart, known := e.Stamper.apart(); known && isApart(apart) {
			e.letOthersLead(ctx, "this node's clock is wrong, but it is still the leader")
		} else if known && e.Disk.Low.Load() && !e.IsFull() {
			e.letOthersLead(ctx, "this node's disk is nearly full, but it is still the leader")
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		case <-e.Stamper.noticed:
		}
	}
}

// letOthersLead transfers leadership to healthy nodes, logging the given message on failure.
func (e *Node) letOthersLead(ctx context.Context, why string) {
	c := e.Stamper.Compared.Load()
	err := e.handOver(ctx, func(node string) bool { return !slices.Contains(c.Wrong, node) && !slices.Contains(c.low, node) })
	if _, due := e.Seldom.Due(why, time.Now()); err != nil && due && ctx.Err() == nil {
		e.Log.Warn(why, "error", err)
	}
}
