package catalog

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// audited is a shop whose log is at the version from which on records are chained, with a member of
// the staff.
func audited(t *testing.T) (m *machine, actor uint32) {
	m = newShop(t)
	r := m.inVersion(2, Header{}, &PutDocument{Project: 1, Kind: DocumentStaff, Key: "mia@shop.example", Body: json.RawMessage(`{"role":"marketer"}`)})
	return m, r.Ordinal | ActorStaff
}

// inVersion applies one command in an entry of a version.
func (m *machine) inVersion(version uint32, h Header, b Body) Reply {
	m.t.Helper()
	m.index++
	m.now++
	h.NotAfter = m.now
	cmd, err := Encode(h, b)
	if err != nil {
		m.t.Fatal(err)
	}
	replies := make([]Reply, 1)
	if err := m.c.Apply(m.index, m.now, version, [][]byte{cmd}, replies); err != nil {
		m.t.Fatal(err)
	}
	return replies[0]
}

func (m *machine) last() *Record {
	var last *Record
	m.c.View().JournalBefore(0, func(r *Record) bool {
		last = r
		return false
	})
	return last
}

// Without it nobody learns who has halved a price, or the log tells a password.
func TestAuditRecordsActorAndChanges(t *testing.T) {
	m, mia := audited(t)
	f := func(b Body, kind string, want ...string) {
		t.Helper()
		m.inVersion(2, Header{Actor: mia}, b)
		r, got := m.last(), []string{}
		for _, c := range r.Changes {
			got = append(got, fmt.Sprintf("%s %s %s", c.Field, []byte(c.Before), []byte(c.After)))
		}
		if r.Kind != kind || r.By != "mia@shop.example" || strings.Join(got, "; ") != strings.Join(want, "; ") {
			t.Errorf("%s by %s: %q", r.Kind, r.By, got)
		}
	}
	f(&UpdateProject{Project: 1, Name: Set("shop")}, "project.updated", `name "default" "shop"`)
	f(&PutDocument{Project: 1, Kind: DocumentCategory, Key: "sale", Body: json.RawMessage(`{"hierarchy":1}`)}, "category.created", `hierarchy  1`, `key  "sale"`)
	category := m.last().Object
	d, _ := m.c.View().DocumentByRef(1, DocumentCategory, category)
	f(&PutDocument{Project: 1, Kind: DocumentCategory, Document: d.Ordinal, Basis: d.Version, Key: "sale", Body: json.RawMessage(`{"hierarchy":2}`)}, "category.updated", `hierarchy 1 2`)
	f(&DeleteDocument{Project: 1, Kind: DocumentCategory, Document: d.Ordinal}, "category.deleted", `hierarchy 2 `, `key "sale" `)
	f(&PutDocument{Project: 1, Kind: DocumentStaff, Key: "tim@shop.example", Body: json.RawMessage(`{"role":"till","password":"secret"}`)}, "staff_member.created",
		`key  "tim@shop.example"`, `role  "till"`)
	f(&PutDocument{Project: 1, Kind: DocumentSegment, Body: json.RawMessage(`{"customers":["cust_1"]}`)}, "segment.created", `customers  `)
	f(&Note{Project: 1, Event: "voucher.balance_changed", Object: "v_1", Changes: []Change{{"balance", json.RawMessage("1"), json.RawMessage("2")}}}, "voucher.balance_changed", `balance 1 2`)
}

// Without it an entry can be changed, or left out, and nobody notices.
func TestTheChainOfTheAuditLog(t *testing.T) {
	m := newShop(t)
	for i := range 3 {
		m.inVersion(1, Header{}, &UpdateProject{Project: 1, Name: Set(fmt.Sprint("old <", i, ">"))})
	}
	for i := range 3 {
		m.inVersion(2, Header{}, &UpdateProject{Project: 1, Name: Set(fmt.Sprint("new <", i, ">"))})
	}
	records, _ := m.c.View().JournalAfter(0, 100)
	read := func(change func(all []*Record) []*Record) error {
		t.Helper()
		var all []*Record
		for _, r := range records {
			copied, err := ReadRecord(r.Text())
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, copied)
		}
		var last *Record
		for _, r := range change(all) {
			if err := r.VerifyChain(last); err != nil {
				return err
			}
			last = r
		}
		return nil
	}
	n := len(records)
	if err := read(func(all []*Record) []*Record { return all }); err != nil {
		t.Fatal(err)
	}
	f := func(what string, change func(all []*Record) []*Record) {
		t.Helper()
		if read(change) == nil {
			t.Errorf("nobody notices %s", what)
		}
	}
	f("another value", func(all []*Record) []*Record { all[n-2].Changes[0].After = json.RawMessage(`"x"`); return all })
	f("another actor", func(all []*Record) []*Record { all[n-1].By = "eve"; return all })
	f("an entry less", func(all []*Record) []*Record { return append(all[:n-2], all[n-1]) })
	f("a lost chain", func(all []*Record) []*Record { all[n-1].Chain = Digest256{}; return all })
	f("a change of what came before the chain", func(all []*Record) []*Record { all[n-4].Kind = "project.deleted"; return all })
}
