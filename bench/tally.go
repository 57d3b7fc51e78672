package bench

import (
	"slices"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

const (
	latencyMax = int64(5 * time.Minute)
	// latencyDigits: three significant digits cost 230 KiB a histogram.
	latencyDigits = 3
	otherNames    = "(others)"
)

// KindTally counts outcomes for one request kind. Latency covers successes and declines, in
// nanoseconds.
type KindTally struct {
	Latency *hdrhistogram.Histogram
	// Shed holds latencies of shed requests, or nil if there are none.
	Shed    *hdrhistogram.Histogram
	Classes [classes]int64
	// Units counts redemptions: a batch has many.
	Units int64
	// OverRange counts latencies that were longer than latencyMax.
	OverRange int64
}

// Tally holds a lane's counters. It is not safe for concurrent use.
type Tally struct {
	Kinds [kinds]*KindTally // nil for unused kinds
	// Refusals and Failures are keyed by reason. Failures includes unknown and shed requests.
	Refusals, Failures map[string]int64
	// Arrival counts (B2). In a closed loop, Scheduled equals Sent.
	Scheduled, Sent, Dropped, Unfinished int64
	// SentLate is how long after their due times requests were sent; nil in a closed
	// loop.
	SentLate *hdrhistogram.Histogram
	// WarmUp counts unmeasured requests.
	WarmUp int64
	// Slots counts successes per slotWidth after warm-up. Batch items count individually.
	Slots []uint32
	// Last is the time of the last measured response, relative to the start.
	Last int64
	// Requested and Answered count bytes sent and received.
	Requested, Answered int64
	// RanOut is set if the script was exhausted early.
	RanOut bool

	warm      int64 // end of warm-up
	shopKinds [allKinds - kinds]*KindTally
}

func newTally(l *Load) *Tally {
	t := &Tally{
		Refusals: map[string]int64{}, Failures: map[string]int64{},
		Slots: make([]uint32, (l.Duration+l.Grace)/slotWidth+1), warm: int64(l.WarmUp),
	}
	if l.Open() {
		t.SentLate = newLatency()
	}
	return t
}

func (t *Tally) measured(due int64) bool { return due >= t.warm }

func (t *Tally) record(k Kind, v *Verdict, due, now int64) {
	if !t.measured(due) {
		t.WarmUp++
		return
	}
	kt := t.kind(k)
	kt.Classes[v.Class]++
	units := int64(0)
	switch v.Class {
	case Succeeded:
		if units = 1; k == Batch {
			units = int64(len(v.IDs))
		}
		kt.Units += units
		if v.Refusals > 0 {
			count(t.Refusals, v.Name, int64(v.Refusals))
		}
	case Refused:
		count(t.Refusals, v.Name, 1)
	case Shed:
		count(t.Failures, v.Name, 1)
		if kt.Shed == nil {
			kt.Shed = newLatency()
		}
		if kt.Shed.RecordValue(min(now-due, latencyMax)) != nil {
			kt.OverRange++
		}
	case Unknown, Failed:
		count(t.Failures, v.Name, 1)
	}
	if v.Class == Succeeded || v.Class == Refused {
		if err := kt.Latency.RecordValue(min(now-due, latencyMax)); err != nil || now-due > latencyMax {
			kt.OverRange++
		}
		if slot := (now - t.warm) / int64(slotWidth); slot >= 0 && slot < int64(len(t.Slots)) {
			t.Slots[slot] += uint32(units)
		}
	}
	t.Last = max(t.Last, now)
}

func (t *Tally) kind(k Kind) *KindTally {
	tallies := t.Kinds[:]
	if k >= kinds {
		tallies, k = t.shopKinds[:], k-kinds
	}

	if tallies[k] == nil {
		tallies[k] = &KindTally{Latency: newLatency()}
	}
	return tallies[k]
}

// byKind returns all tallies, indexed by kind. Unused ones are nil.
func (t *Tally) byKind() []*KindTally { return slices.Concat(t.Kinds[:], t.shopKinds[:]) }

func newLatency() *hdrhistogram.Histogram { return hdrhistogram.New(1, latencyMax, latencyDigits) }

// count adds n to a name without allocating for one that is known.
func count(names map[string]int64, name []byte, n int64) {
	if have, ok := names[string(name)]; ok {
		names[string(name)] = have + n
		return
	}
	if len(names) >= namesMax {
		names[otherNames] += n
		return
	}
	names[string(name)] = n
}

// merge adds what another lane of the same run counted.
func (t *Tally) merge(o *Tally) {
	for k, from := range o.byKind() {
		if from == nil {
			continue
		}
		into := t.kind(Kind(k))
		into.OverRange += into.Latency.Merge(from.Latency) + from.OverRange
		if from.Shed != nil {
			if into.Shed == nil {
				into.Shed = newLatency()
			}
			into.OverRange += into.Shed.Merge(from.Shed)
		}
		into.Units += from.Units
		for c, n := range from.Classes {
			into.Classes[c] += n
		}
	}
	for name, n := range o.Refusals {
		count(t.Refusals, []byte(name), n)
	}
	for name, n := range o.Failures {
		count(t.Failures, []byte(name), n)
	}
	for i, n := range o.Slots {
		t.Slots[i] += n
	}
	if t.SentLate != nil {
		t.SentLate.Merge(o.SentLate)
	}
	t.Scheduled += o.Scheduled
	t.Sent += o.Sent
	t.Dropped += o.Dropped
	t.Unfinished += o.Unfinished
	t.WarmUp += o.WarmUp
	t.Requested += o.Requested
	t.Answered += o.Answered
	t.Last = max(t.Last, o.Last)
	t.RanOut = t.RanOut || o.RanOut
}

// Units counts the redemptions of all kinds.
func (t *Tally) Units() (n int64) {
	for k, kt := range t.Kinds {
		if kt != nil && Kind(k).redeems() {
			n += kt.Units
		}
	}
	return n
}

// Class counts a class over all kinds.
func (t *Tally) Class(c Class) (n int64) {
	for _, kt := range t.byKind() {
		if kt != nil {
			n += kt.Classes[c]
		}
	}
	return n
}

// Elapsed returns the time from the end of warm-up to the last response.
func (t *Tally) Elapsed() time.Duration { return time.Duration(max(0, t.Last-t.warm)) }
