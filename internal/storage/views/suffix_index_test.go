package views

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without this a customer reads the end of her code to somebody who does not find it, or who finds
// that of somebody else.
func TestCodesAreFoundBySuffix(t *testing.T) {
	w := newWorld(t, 2, seeded(t))
	fs := vfs.NewMem()
	v := open(t, fs, w)
	for range 2*suffixBlock/500 + 9 { // more than a block in each shard, and some beside
		for i := range w.shards {
			w.importInto(i, w.campaigns[0], 500)
		}
	}
	for range 300 {
		w.act()
	}
	catchUp(t, v, w)
	project := w.projectOfCampaign(w.campaigns[0])
	compare := func(v *Views) {
		t.Helper()
		for _, end := range []string{"-777", "0001", "1234", "9999", "e-10", "8200", "none"} {
			want := map[string]int{}
			for _, s := range w.shards {
				var look shard.Look
				for n := range s.Issued() {
					if code := ""; loadCode(s, n, &look) {
						code = string(look.View.Code)
						if look.View.Project == project && !look.View.Deleted && len(code) >= suffixCodeCharsMin && strings.EqualFold(code[len(code)-suffixChars:], end) {
							want[code]++
						}
					}
				}
			}
			found, err := v.CodesEnding(project, end, 100, func(c *tables.CodeView) bool { return !c.Deleted })
			if err != nil {
				t.Fatal(err)
			}
			for _, ref := range found {
				var look shard.Look
				w.shards[ref.Shard].Look(&shard.Query{ByPlace: true, Slot: ref.Slot, Ordinal: ref.Ordinal}, &look)
				want[string(look.View.Code)]--
			}
			for code, n := range want {
				if n != 0 {
					t.Errorf("%s: %s is found %d times too few", end, code, n)
				}
			}
		}
	}
	compare(v)
	found, err := v.CodesEnding(project, "1234", 1, func(*tables.CodeView) bool { return true })
	if err != nil || len(found) > len(w.shards) || !slices.IsSortedFunc(found, func(a, b CodeRef) int { return a.Shard - b.Shard }) {
		t.Errorf("%+v, %v", found, err)
	}
	closeViews(t, v)
	v = open(t, fs, w) // what was written is found again
	catchUp(t, v, w)
	compare(v)
	closeViews(t, v)
	w.close()
}
