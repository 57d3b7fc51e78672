package shard

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without it the codes of a wrong list redeem for as long as the memory has no room to delete them; or one that a
// customer holds or has used stops to work; or a restart or a snapshot brings them back.
func TestWithdrawnCodesAreDeclined(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: 2})
	codes := []string{"free", "used", "held", "off", "on"}
	var places []journal.CodePlace
	for _, code := range codes {
		spec := tables.Spec{}
		if code == "off" {
			spec.Mask = tables.SpecDisabled
		}
		w.create(code, 1, spec)
		v := w.look(code).View
		places = append(places, journal.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal})
	}
	w.redeem("used", "u", Redeem{})
	update := &Update{Ordinal: places[2].Ordinal, Project: 1, Set: tables.Spec{Mask: tables.SpecHolder, Holder: coupon.ID{Slot: 1, Seq: 1}}}
	w.apply(AppendUpdate(w.header(journal.KindUpdate, places[2].Slot, ""), update))
	w.apply(AppendSettings(w.header(journal.KindSettings, 0, ""), &Settings{Budget: 1})) // no room for anything
	used := false
	f := func(project uint32, back bool, off ...string) {
		t.Helper()
		before, last := logicalOf(w.s), w.s.LastSeq()
		q := &Withdraw{Project: project, Back: back, Used: used, Codes: places}
		for range 2 { // it may come again
			if r := w.apply(AppendWithdraw(w.header(journal.KindWithdraw, 0, ""), q)); r.Outcome != coupon.OK {
				t.Fatalf("%+v", r)
			}
		}
		if logicalOf(w.s) != before || w.s.LastSeq() != last {
			t.Errorf("it took %d bytes and %d records", logicalOf(w.s)-before, w.s.LastSeq()-last)
		}
		for _, world := range []*world{w, w.restored()} {
			for _, code := range codes {
				want := false
				for _, o := range off {
					want = want || o == code
				}
				v := world.look(code).View
				isFree, err := world.s.CheckFree(journal.CodePlace{Slot: v.Slot, Ordinal: v.Ordinal}, true)
				if err != nil {
					t.Fatal(err)
				}
				if v.Disabled != want || isFree != (!want && code != "held") {
					t.Errorf("%s is off: %v, want %v", code, v.Disabled, want)
				}
				if r := world.redeem(code, "", Redeem{}); (r.Outcome == coupon.VoucherDisabled) != want {
					t.Errorf("%s: %v", code, r.Outcome)
				}
			}
		}
	}
	f(2, false, "off")
	f(1, false, "free", "on", "off")
	w.apply(AppendSettings(w.header(journal.KindSettings, 0, ""), &Settings{Budget: 1 << 30}))
	if r := w.apply(AppendEnable(w.header(journal.KindEnable, places[4].Slot, ""), &Enable{Ordinal: places[4].Ordinal, Project: 1, On: true})); r.Outcome != coupon.OK {
		t.Fatalf("%+v", r)
	}
	w.apply(AppendSettings(w.header(journal.KindSettings, 0, ""), &Settings{Budget: 1}))
	f(1, true, "off")
	used = true // as for a deletion of all that match
	f(1, false, codes...)
	f(1, true, "off")
}

func (m *model) withdraw(h *Header, q *Withdraw) Reply {
	if r, done := m.early(h, m.fences[q.Project]); done {
		return r
	}
	for _, p := range q.Codes {
		c := m.code(p.Slot, p.Ordinal)
		if c != nil && !m.gone(c) && c.project == q.Project && (c.withdrawn || !c.off && (q.Used || m.untouched(c) == coupon.OK)) {
			c.withdrawn = !q.Back
		}
	}
	return Reply{}
}

func (g *generator) withdraw() *command {
	q := &Withdraw{Project: pick(g, "project", uint32(1), 1, 1, 2), Back: pick(g, "back", false, false, true), Used: pick(g, "used", false, true)}
	for range rapid.IntRange(0, 3).Draw(g.t, "codes") {
		c := g.place()
		q.Codes = append(q.Codes, journal.CodePlace{Slot: c.place.Slot, Ordinal: uint32(c.place.Seq)})
	}
	return &command{Header{Kind: journal.KindWithdraw, Slot: 3}, q}
}
