package events

import "testing"

// Without it the list of dead letters shows the PIN of a redemption.
func TestADeadLetterShowsNoPIN(t *testing.T) {
	f := func(body, want string) {
		t.Helper()
		if got := redactPINs(body); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	f(`[{"id":"A","pin":"4711"},{"pin" : "a\"b","id":"B"}]`, `[{"id":"A","pin":"…"},{"pin" : "…","id":"B"}]`)
	f(`{"PIN":4711,"spin":"1"}`, `{"PIN":"…","spin":"1"}`)
	f(`{"pin":"47`, `{"pin":"…"`)
}
