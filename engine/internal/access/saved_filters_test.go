package access

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Without it somebody finds the private filters of a colleague, or loses hers when another one saves one of that name.
func TestSavedFilters(t *testing.T) {
	w := newCrew(t)
	olga := w.owner()
	mia, tim := w.as(w.invited(olga, "mia@shop.example", "marketer")), w.as(w.invited(olga, "tim@shop.example", "support"))
	outlet, _ := w.outlet()
	other := outlet.ID
	save := func(c core.Call, name, query string, shared bool) (*wire.SavedFilter, error) {
		return w.access.PutSavedFilter(t.Context(), c, &wire.SavedFilterPut{Name: name, List: "codes", Query: query, Shared: shared})
	}
	finds := func(c core.Call, project, want string) {
		t.Helper()
		all, err := w.access.SavedFilters(t.Context(), c, project)
		w.OK(err)
		got := []string{}
		for _, f := range all.Data {
			got = append(got, f.Name+f.Query)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	_, err := save(mia, "Mine", "?a", false)
	w.OK(err)
	shared, err := save(mia, "Ours", "?b", true)
	w.OK(err)
	_, err = save(tim, "Mine", "?c", false)
	w.OK(err)
	_, err = save(mia, "Mine", "?d", false)
	w.OK(err)
	_, err = w.access.PutSavedFilter(t.Context(), mia, &wire.SavedFilterPut{Project: other, Name: "Else", List: "codes"})
	w.OK(err)
	finds(mia, "", "Mine?d Ours?b")
	finds(tim, "", "Mine?c Ours?b")
	finds(mia, other, "Else")
	_, err = save(tim, "Ours", "?e", true)
	w.Wants(err, wire.KeyDuplicateFound)
	w.Wants(w.access.DeleteSavedFilter(t.Context(), tim, shared.ID), wire.KeyForbidden)
	w.OK(w.access.DeleteStaff(t.Context(), w.as(olga), "mia@shop.example"))
	finds(tim, "", "Mine?c Ours?b")
	_, err = save(tim, " ", "", false)
	w.Wants(err, wire.KeyInvalidPayload)
}
