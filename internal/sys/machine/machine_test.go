package machine

import (
	"log/slog"
	"testing"
)

// Without this a container gets the budget of a large server, and is ended in the middle of a sale.
func TestBudgetFollowsMemory(t *testing.T) {
	f := func(memory, budget, forGo int64) {
		t.Helper()
		m := Memory{Bytes: memory << 20}
		if got := m.Budget() >> 20; got != budget {
			t.Errorf("%d MiB: a budget of %d MiB, want %d", memory, got, budget)
		}
		if got := m.ForGo(budget<<20) >> 20; got != forGo {
			t.Errorf("%d MiB: %d MiB for Go, want %d", memory, got, forGo)
		}
		if !m.Fits(m.Budget()) || m.Bytes != 0 && m.Fits(m.Bytes) {
			t.Errorf("%d MiB: what it holds", memory)
		}
	}
	f(0, 12<<10, 0)
	f(256, 32, 176)
	f(512, 96, 368)
	f(4096, 2784, 1264)
	f(24<<10, 12<<10, 12240)
}

// Without this a limit that is there is not seen. Every Linux says what memory it has.
func TestReadMemory(t *testing.T) {
	if m := ReadMemory(slog.New(slog.DiscardHandler)); m.Bytes < 64<<20 || m.Source == "" {
		t.Errorf("this machine: %v", m)
	}
	if n := Descriptors(); n < 16 {
		t.Errorf("%d descriptors", n)
	}
}
