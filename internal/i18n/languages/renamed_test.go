package languages

import (
	"testing"
	"testing/fstest"
)

func TestSplitKeysInheritTranslations(t *testing.T) {
	t.Parallel()
	english, err := English([]byte(`{"console": {"tryIt": "a", "r": {"runTest": "b"}, "desk": {"number": "c", "redemptionId": "d"}}}`), nil)
	if err != nil {
		t.Fatal(err)
	}
	for console, want := range map[string][2]any{
		`{"tryIt": "Essayer", "desk": {"number": "Numéro"}}`: {"Essayer", "Numéro"},
		`{"tryIt": "Essayer", "r": {"runTest": "Tester"}}`:   {"Tester", nil},
		`{"tryIt": "Essayer", "r": "invalid"}`:               {},
		`null`:                                               {},
	} {
		l, err := ReadFile(fstest.MapFS{"fr.json": {Data: []byte(`{"console": ` + console + `}`)}}, "fr.json", english)
		if err != nil {
			t.Fatal(err)
		}
		rules, _ := l.Console["r"].(Words)
		desk, _ := l.Console["desk"].(Words)
		if got := [2]any{rules["runTest"], desk["redemptionId"]}; got != want {
			t.Errorf("%s: got %v, want %v", console, got, want)
		}
	}
}
