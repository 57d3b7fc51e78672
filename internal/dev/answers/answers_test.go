package answers

import (
	"encoding/json"
	"strings"
	"testing"
)

// Without this a comparison that lets everything pass looks like a format that was read
// well.
func TestDiffers(t *testing.T) {
	f := func(then, now, want string) {
		t.Helper()
		a, b := &Exchange{Status: 200, Answer: json.RawMessage(then)}, &Exchange{Status: 200, Answer: json.RawMessage(now)}
		if got := strings.Join(b.Diff(a), " "); got != want {
			t.Errorf("%s, now %s: %q, want %q", then, now, got, want)
		}
	}
	f(`{"a":[{"b":1}]}`, `{"a":[{"b":1,"c":2}],"d":3}`, "")
	f(`{"a":[{"b":1}]}`, `{"a":[{"b":2}]}`, ".a[0].b")
	f(`{"a":[1]}`, `{"a":[1,2]}`, ".a length")
	f(`{"a":1,"b":null}`, `{}`, ".a is gone")
	f(`{"a":{}}`, `{"a":1}`, ".a")
	f(`{"a":1,"b":2,"c":3}`, `{"b":2}`, ".a is gone .c is gone")
	f(`{"a":1}`, `a`, "no JSON")
	if got := (&Exchange{Status: 404}).Diff(&Exchange{Status: 200}); len(got) != 1 {
		t.Errorf("another status: %q", got)
	}
}

func TestNormalizeDropsVolatileFields(t *testing.T) {
	got, err := Normalize([]byte(`{"as_of":1,"a":[{"message":2,"id":"x_1"}],"b":"x_1"}`), func(v any) bool { return v == "x_1" })
	if err != nil || string(got) != `{"a":[{}]}` {
		t.Errorf("%s, %v", got, err)
	}
}
