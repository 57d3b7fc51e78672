package raftstore

import (
	"testing"
	"testing/synctest"

	"github.com/scrip-engine/scrip/internal/sys/cpugate"
)

func TestWaitingForAnEntryFreesTheCore(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		gate := cpugate.New(cpugate.Config{Limit: func() int { return 1 }})
		reader, other := gate.NewTicket(), gate.NewTicket()
		reader.Enter()

		var p progress
		done := make(chan error)
		go func() { done <- p.wait(reader.Attach(t.Context()), nil, 1) }()
		synctest.Wait()

		if !other.TryEnter() {
			t.Error("the waiting reader holds the core")
		}
		other.Leave()

		p.publish(1)
		if err := <-done; err != nil || gate.NewTicket().TryEnter() {
			t.Errorf("the reader continued without the core; error: %v", err)
		}
	})
}
