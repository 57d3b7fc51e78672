package shard

import (
	"bytes"
	"runtime"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// startBlocked runs f on another goroutine, and returns once that waits for a lock. The result is
// closed when f returns.
func startBlocked(t *testing.T, f func()) <-chan struct{} {
	t.Helper()

	stacks := make([]byte, 1<<20)
	name, done := make(chan string), make(chan struct{})

	go func() {
		defer close(done)

		goroutine, _, _ := strings.Cut(string(stacks[:runtime.Stack(stacks, false)]), "[")
		name <- goroutine
		f()
	}()

	waiting := []byte(<-name + "[sync.RWMutex.")

	await.Until(t, "the goroutine to wait for a lock", func() bool {
		select {
		case <-done:
			t.Fatal("P1: the operation did not wait")
		default:
		}

		return bytes.Contains(stacks[:runtime.Stack(stacks, true)], waiting)
	})

	return done
}

func TestReadHoldsCodeLock(t *testing.T) {
	w := newWorld(t)
	w.create("A", 0, tables.Spec{})
	a := w.look("A").View

	code := w.s.tables.Codes.At(a.Slot, a.Ordinal)
	code.SetEnabled(false)

	read := startBlocked(t, func() { a = w.look("A").View })
	code.IncrementVersion()
	w.s.tables.Tx.Commit()
	<-read

	if !a.Disabled || a.Version != 2 {
		t.Errorf("disabled = %v at version %d, want true at 2", a.Disabled, a.Version)
	}
}

// While an order waits for a reader of its second code, no other reader sees its first code or its records.
func TestAnOrderHoldsTheLocksOfAllItsCodes(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited})
	w.create("A", 1, tables.Spec{})
	w.create("B", 1, tables.Spec{})

	a, b, before := w.look("A").View, w.look("B").View, w.s.LastSeq()
	order := AppendOrder(w.header(journal.KindOrder, a.Slot, ""), &Order{Project: 1, Anchor: a.Ordinal,
		Parts: []Part{{Slot: a.Slot, Ordinal: a.Ordinal, Campaign: 1}, {Slot: b.Slot, Ordinal: b.Ordinal, Campaign: 1}}})

	var parent journal.Record

	view := w.s.tables.ViewSlot(b.Slot)
	applied := startBlocked(t, func() { w.apply(order) })
	codeRead := startBlocked(t, func() { a = w.look("A").View })
	recordRead := startBlocked(t, func() { w.s.Record(before+1, &parent) })

	if last := w.s.LastSeq(); last != before || w.s.AppendEncoded(nil, before+1) != nil {
		t.Errorf("the journal shows an unfinished order: last = %d, want %d", last, before)
	}

	view.Close()
	<-applied
	<-codeRead
	<-recordRead

	b = w.look("B").View
	if a.Used != 1 || b.Used != 1 || parent.Kind != journal.KindOrder {
		t.Errorf("uses = %d and %d in a record of kind %v, want 1 and 1 in an order", a.Used, b.Used, parent.Kind)
	}
}
