package raftstore

import (
	"context"
	"testing"
	"time"
)

// Without it: what a client has given up, and perhaps asked for in another way since, is done when a
// leader that was held up goes on.
func TestExpiredBatchIsNotProposed(t *testing.T) {
	c := steady(t)
	a, b := c.nodes["a"], c.nodes["b"]
	c.net.Cut("a", "b") // a hears b, and can commit nothing
	c.net.Isolate("a", "c")
	first := make(chan error, 1)
	go func() {
		_, _, err := a.Propose(soon(t), id(6))
		first <- err
	}()
	flight := func() *batch[uint32] {
		a.prop.mu.Lock()
		defer a.prop.mu.Unlock()
		return a.prop.inFlight
	}
	within(t, "the leader waits for its log", func() bool { return flight() != nil })
	short, cancel := context.WithTimeout(context.Background(), 2*time.Second) // more than it takes to hand it over
	defer cancel()
	if _, _, err := b.Propose(short, id(7)); !IsUnknown(err) {
		t.Errorf("who has left is told %v", err)
	}
	within(t, "it waits at the leader, and its time is over", func() bool {
		a.prop.mu.Lock()
		defer a.prop.mu.Unlock()
		return len(a.prop.queue) == 1 && time.Now().After(a.prop.queue[0].deadline.last)
	})
	c.net.Heal()
	if err := <-first; err != nil {
		t.Fatal(err)
	}
	if _, _, err := b.Propose(soon(t), id(8)); err != nil { // the way is free again
		t.Fatal(err)
	}
	c.equal()
	if done := a.ledger.count(7); done != 0 {
		t.Errorf("it was done %d times", done)
	}
}
