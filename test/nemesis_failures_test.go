//go:build nemesis

package test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
)

// failureSummary repeats a test's failures after the node logs, which would otherwise bury them.
type failureSummary struct {
	testing.TB

	mu       sync.Mutex
	failures []string
}

// summarizeFailures must be called before any cleanup that logs is registered.
func summarizeFailures(t testing.TB) testing.TB {
	s := &failureSummary{TB: t}
	t.Cleanup(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if n := len(s.failures); n > 0 {
			t.Logf("%d failures, starting with:\n%s", n, strings.Join(s.failures[:min(n, 3)], "\n"))
		}
	})
	return s
}

func (s *failureSummary) record(message string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failures = append(s.failures, fmt.Sprintf("%.600s", message))
	return message
}

func (s *failureSummary) Error(args ...any) {
	s.Helper()
	s.TB.Error(s.record(fmt.Sprint(args...)))
}

func (s *failureSummary) Errorf(format string, args ...any) {
	s.Helper()
	s.TB.Error(s.record(fmt.Sprintf(format, args...)))
}

func (s *failureSummary) Fatal(args ...any) {
	s.Helper()
	s.TB.Fatal(s.record(fmt.Sprint(args...)))
}

func (s *failureSummary) Fatalf(format string, args ...any) {
	s.Helper()
	s.TB.Fatal(s.record(fmt.Sprintf(format, args...)))
}
