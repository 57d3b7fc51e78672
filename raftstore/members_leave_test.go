package raftstore

import (
	"errors"
	"testing"
)

// Without it: whoever waits at a node that was removed waits for entries that never come.
func TestLeaveReleasesWaiters(t *testing.T) {
	c := steady(t)
	b := c.nodes["b"]
	b.ledger.mu.Lock() // it applies nothing, so that both wait
	mustPropose(t, c.nodes["a"], 1)
	read, proposed := make(chan error, 1), make(chan error, 1)
	go func() { _, err := b.ReadIndex(soon(t)); read <- err }()
	go func() { _, _, err := b.Propose(soon(t), id(2)); proposed <- err }()
	within(t, "the command is on its way", func() bool {
		b.prop.mu.Lock()
		defer b.prop.mu.Unlock()
		return len(b.prop.forward.outstanding) > 0
	})
	b.host.Leave()
	if err := <-read; !errors.Is(err, ErrRemoved) {
		t.Errorf("a read: %v", err)
	}
	if err := <-proposed; !IsUnknown(err) {
		t.Errorf("a command that the leader may have: %v", err)
	}
	b.ledger.mu.Unlock()
	if _, _, err := b.Propose(soon(t), id(3)); !errors.Is(err, ErrRemoved) {
		t.Errorf("the next command: %v", err)
	}
	if _, err := b.ReadIndex(soon(t)); !errors.Is(err, ErrRemoved) {
		t.Errorf("the next read: %v", err)
	}
}
