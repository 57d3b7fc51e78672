package shopsim

import (
	"strings"
	"testing"
)

func TestShrink(t *testing.T) {
	t.Parallel()

	const steps = "abcdefghijk"
	needsBoth := func(s string) bool { return strings.Contains(s, "h") && strings.Contains(s, "k") }

	tests := []struct {
		name     string
		attempts int
		fails    func(string) bool
		want     string
	}{
		{"reproducible", 100, needsBoth, "hk"},
		{"out of attempts", 1, needsBoth, "ghijk"},
		{"not reproducible", 100, func(string) bool { return false }, steps},
		{"independent of the steps", 100, func(string) bool { return true }, ""},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := Shrink([]byte(steps), test.attempts, func(s []byte) bool { return test.fails(string(s)) })
			if string(got) != test.want {
				t.Errorf("steps = %q, want %q", got, test.want)
			}
		})
	}
}
