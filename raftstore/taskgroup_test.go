package raftstore

import "testing"

// Without it: a node that closes would leave callers behind that were told a moment later.
func TestTaskGroupStartsDuringWait(t *testing.T) {
	var e taskGroup
	defer e.crew.Close()
	e.wait() // none has ever begun
	first, second := make(chan struct{}), make(chan struct{})
	e.run(func() { <-first })
	waited := make(chan struct{})
	go func() {
		defer close(waited)
		e.wait()
	}()
	e.run(func() { <-second })
	close(first)
	select {
	case <-waited:
		t.Error("it did not wait for the second")
	default:
	}
	close(second)
	<-waited
	e.wait()
}
