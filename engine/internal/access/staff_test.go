package access

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Without it a mail to two people is taken, and given up where nobody looks.
func TestEmailMustBeSingleAddress(t *testing.T) {
	f := func(email string, right bool) {
		t.Helper()
		if err := checkMember(new(core.Call), email, ""); (err == nil) != right {
			t.Errorf("%q: %v", email, err)
		}
	}
	for _, item := range []string{"a@mail.example", "a+b.c'd@mail.example", "info@bücher.example", `"a,b"@mail.example`, "a@[192.0.2.1]"} {
		f(item, true)
	}
	for _, other := range []string{"", "a", "@mail.example", "a@", "a@mail.example,b@mail.example", "a@mail.example;b@mail.example", "a@b@mail.example",
		"<a@mail.example>", "Ann<a@mail.example>", "a@mail.example(Ann)", "a b@mail.example", "a,b@mail.example", "a@mail.example,"} {
		f(other, false)
	}
}
