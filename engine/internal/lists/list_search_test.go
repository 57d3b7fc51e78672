package lists

import (
	"testing"
)

// Without it a caller is no customer because nobody hears an ß, or a search for codes to delete takes more than it says.
func TestNameSearchIgnoresAccents(t *testing.T) {
	f := func(text, object string, want bool) {
		t.Helper()
		if s, ok := readSearch([]byte(`{"$search":"` + text + `"}`)); !ok || s.matches([]byte(object)) != want {
			t.Errorf("%s in %s: want %v", text, object, want)
		}
	}
	f("Müller-Weiss", `{"name":"Jörg Müller-Weiß"}`, true)
	f("joerg mueller", `{"name":"Jörg Müller-Weiß"}`, true)
	f("JORG MULLER", `{"name":"Jörg Müller-Weiß"}`, true)
	f("müller", `{"name":"Mueller"}`, true)
	f("renee", `{"name":"Renée"}`, true)
	f("miller", `{"name":"Müller"}`, false)
	f("\u0301", `{"name":"Müller"}`, false)
	f("fruh", `{"code":"FRÜH-1","metadata":{"name":"früh"}}`, false)
}
