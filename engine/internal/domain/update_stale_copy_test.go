package domain

import (
	"testing"
)

// Without this a copy undoes what somebody else with the same key has changed, or puts one of a list
// of limits back beside one that it changes.
func TestStaleCopyDetection(t *testing.T) {
	moves := false
	f := func(was, now, next string, want bool) {
		t.Helper()
		if got := undoes([]byte(was), []byte(now), []byte(next), moves); got != want {
			t.Errorf("%s, %s, %s: %v", was, now, next, got)
		}
	}
	f(`{"a":1,"b":1}`, `{"a":2,"b":1}`, `{"a":3,"b":9}`, true)
	f(`{"a":1,"b":1}`, `{"a":2,"b":1}`, `{"a":2,"b":9}`, false)
	f(`{"a":1,"b":1}`, `{"a":2,"b":1}`, `{"a":1,"b":9}`, true)
	f(`{"a":[{"n":1},{"n":1}]}`, `{"a":[{"n":2},{"n":1}]}`, `{"a":[{"n":1},{"n":3}]}`, true)
	f(`{"a":[{"n":1},{"n":1}]}`, `{"a":[{"n":2},{"n":1}]}`, `{"a":[{"n":2},{"n":3}]}`, false)
	f(`{}`, `{"a":2}`, `{}`, true)
	f(`{"a":1}`, `{}`, `{"a":1}`, true)
	f(`{"a":1}`, `{"a":1}`, `{}`, false)
	moves = true
	f(`{"a":1}`, `{"a":2}`, `{"a":3}`, false)
	f(`{"a":1}`, `{"a":2}`, `{"a":1}`, true)
}
