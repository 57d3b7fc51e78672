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

// On several nodes the clocks of the others tell whether this one is right. The middle one counts: of
// two the one that is behind, since time that has passed by mistake expires codes, and time that stands
// still does not. A node whose clock is wrong stamps nothing (stamper), and another one leads.

const (
	// clocksApartMax is far more than a time service leaves, and less than a shop would notice.
	clocksApartMax = time.Second
	// compareEvery is how old a comparison is at the first stamp of a term, at most; what the clock
	// has jumped since is in it.
	compareEvery = time.Second
	// compareWait is for an answer. One that takes longer says too little.
	compareWait = 500 * time.Millisecond
	// comparisonHolds is how long the clocks of nodes that are silent are believed to go on.
	comparisonHolds = time.Minute
)

// Comparison is what the other nodes' clocks said.
type Comparison struct {
	apart int64     // by how much this clock was ahead of the middle one, in milliseconds
	base  int64     // this clock then
	At    time.Time // with the monotonic reading
	Wrong []string  // nodes whose clock is not near the middle one either
	low   []string  // nodes whose disk is nearly full
	full  bool      // without them too few voters are left: see IsFull
	// fullForJobs is full for jobs: see IsFullForJobs. One node whose disk is nearly full is enough: it writes what jobs
	// write, too, and would end.
	fullForJobs bool
}

// clockOf is the clock of a node.
type clockOf struct {
	node  string
	ahead int64 // of this node's, in milliseconds: as little as the answer leaves room for
	low   bool  // its disk is nearly full
	// lowForJobs: it has no space for jobs.
	lowForJobs bool
	err        error
}

// AnswerNodes answers what nodes ask from the first moment on.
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

// CompareClocks asks all nodes what time it is.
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
		return // nobody else: what was known holds for a while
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
	now := int64(binary.LittleEndian.Uint64(answer))                         // read at some moment between the two
	says := func(at int) bool { return len(answer) > at && answer[at] != 0 } // older versions say less
	return clockOf{node: node, ahead: max(now-ended, 0) + min(now-began, 0), low: says(8), lowForJobs: says(9)}
}

// wrongClock says that the clock of a node is not near that of most.
func (e *Node) wrongClock(node string) string {
	c := e.Stamper.Compared.Load()
	if c == nil || e.Clock.Now().Sub(c.At) > comparisonHolds || !slices.Contains(c.Wrong, node) {
		return ""
	}
	return "its clock differs from the others by more than " + clocksApartMax.String() + ", so it cannot be the leader"
}

func isApart(millis int64) bool { return max(millis, -millis) > clocksApartMax.Milliseconds() }

// WatchClocks compares the clocks now and then, and hands leadership over while this node's is wrong.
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

// letOthersLead hands over to nodes that are better off. why is logged where that fails.
func (e *Node) letOthersLead(ctx context.Context, why string) {
	c := e.Stamper.Compared.Load()
	err := e.handOver(ctx, func(node string) bool { return !slices.Contains(c.Wrong, node) && !slices.Contains(c.low, node) })
	if _, due := e.Seldom.Due(why, time.Now()); err != nil && due && ctx.Err() == nil {
		e.Log.Warn(why, "error", err)
	}
}
