package shard

import (
	"runtime"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/coupon"
)

// A reader holds the lock of its code while it reads what belongs to it elsewhere. Without
// it, it would see the uses of one moment with the limits of another.
func TestReadHoldsCodeLock(t *testing.T) {
	w := newWorld(t)
	w.create("A", 0, Spec{})
	a := w.look("A").View
	w.s.meta.Lock() // stops the reader half-way
	read := make(chan struct{})
	go func() {
		defer close(read)
		w.s.Look(&Query{ByPlace: true, Slot: a.Slot, Ordinal: a.Ordinal, Project: 1}, new(Look))
	}()
	defer func() {
		w.s.meta.Unlock()
		<-read
	}()
	of := &w.s.stripes[a.Slot%stripesCount].mu
	for late := time.After(time.Minute); of.TryLock(); runtime.Gosched() {
		of.Unlock()
		select {
		case <-late:
			t.Fatal("P1: a code can be changed while somebody reads it")
		default:
		}
	}
}

// An order changes none of its codes while somebody reads one of them: it holds all of
// their locks at once. Without it a reader would find one code used and the next one not.
func TestAnOrderHoldsTheLocksOfAllItsCodes(t *testing.T) {
	w := newWorld(t)
	w.campaign(Campaign{Ordinal: 1, Project: 1, Limit: Unlimited})
	w.create("A", 1, Spec{})
	w.create("B", 1, Spec{})
	a, b := w.look("A").View, w.look("B").View
	if a.Slot%stripesCount == b.Slot%stripesCount {
		t.Fatal("the two codes share a lock")
	}
	for _, under := range []*CodeView{&a, &b} {
		read := &w.s.stripes[under.Slot%stripesCount].mu
		read.RLock()
		applied := make(chan Reply, 1)
		go func() {
			applied <- w.apply(AppendOrder(w.header(KindOrder, a.Slot, ""), &Order{Project: 1, Anchor: a.Ordinal,
				Parts: []Part{{Slot: a.Slot, Ordinal: a.Ordinal, Campaign: 1}, {Slot: b.Slot, Ordinal: b.Ordinal, Campaign: 1}}}))
		}()
		for read.TryRLock() { // refused as soon as the order waits for the lock
			read.RUnlock()
			select {
			case r := <-applied:
				t.Fatalf("P1: the order was applied while somebody read a code of it: %+v", r)
			default:
				runtime.Gosched()
			}
		}
		read.RUnlock()
		if r := <-applied; r.Outcome != coupon.OK {
			t.Fatalf("%+v", r)
		}
	}
}
