package invariant

import (
	"errors"
	"testing"
)

// Without this a check could let a broken state pass into the log, or stop a
// healthy process.
func TestChecks(t *testing.T) {
	f := func(check func(), want string) {
		t.Helper()
		if got := panicText(t, check); got != want {
			t.Errorf("panicked with %q, want %q", got, want)
		}
	}
	f(func() { Check(true, "S5: used above the limit") }, "")
	f(func() { Check(false, "S5: used above the limit") }, "S5: used above the limit")
}

// A violation that is an error would be wrapped, classified and answered as if
// the process could be trusted to go on.
func TestViolationIsNoError(t *testing.T) {
	var v any = Violation{Text: "S1: replies differ"}
	if err, ok := v.(error); ok {
		t.Errorf("Violation is an error: %v", errors.Unwrap(err))
	}
}

// The shard checks its invariants on every command: an allocation there would be
// paid several hundred thousand times a second.
func TestCheckAllocatesNothing(t *testing.T) {
	used := 3
	if n := testing.AllocsPerRun(1000, func() { Check(used <= 3, "S5: used above the limit") }); n != 0 {
		t.Errorf("Check allocates %v times", n)
	}
}

// panicText runs check and returns the text of its violation, or "".
func panicText(t *testing.T, check func()) (text string) {
	t.Helper()
	defer func() {
		switch v := recover().(type) {
		case nil:
		case Violation:
			text = v.String()
		default:
			t.Errorf("panicked with %T %v, want a Violation", v, v)
		}
	}()
	check()
	return ""
}
