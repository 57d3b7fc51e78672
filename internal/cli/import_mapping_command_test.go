package cli

import "testing"

func TestSuggestedCommandDropsRejectedEntries(t *testing.T) {
	t.Parallel()

	m := mappingFlags{Map: []string{"@limit=1", "Max uses=ignore", "@limit=?"}}

	got := m.withoutEntries("scrip import codes.csv"+m.flags(), "@limit")
	if want := "scrip import codes.csv --map='Max uses=ignore'"; got != want {
		t.Errorf("command = %s, want %s", got, want)
	}
}
