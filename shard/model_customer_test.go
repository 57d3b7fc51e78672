package shard

import (
	"bytes"
	"slices"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Who is who, once more and plainly: a person is a list of ids and a list of names. A
// redemption is somebody's; what a limit counts is found by going through all of them.

type modelPerson struct {
	ids       []coupon.ID   // the one that stays first
	names     []tables.Name // all, the first one too
	version   uint32
	account   bool
	email     bool
	forgotten bool
}

type personUses struct {
	id   coupon.ID // of the redemption
	by   *modelPerson
	code string
	over bool
}

type people struct {
	t            *rapid.T
	w            *script
	quiet, moved *Shard
	all          []*modelPerson
	uses         []*personUses
	fz           *tables.Snapshot
	want         []byte
}

func (p *people) who(name coupon.Hash) *modelPerson {
	for _, m := range p.all {
		if !m.forgotten && slices.ContainsFunc(m.names, func(n tables.Name) bool { return n.Hash == name }) {
			return m
		}
	}
	return nil
}

func (p *people) run(kind journal.Kind, slot uint16, body any) Reply {
	c := &command{Header{Kind: kind, Slot: slot, Epoch: 1, NotAfter: modelStart, CatalogIndex: 100, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil}, body}
	var got [2][1]Reply
	for i, s := range []*Shard{p.quiet, p.moved} {
		if err := s.Apply(modelStart, [][]byte{c.encode()}, got[i][:]); err != nil {
			p.t.Fatal(err)
		}
	}
	if got[0][0].Outcome != got[1][0].Outcome || got[0][0].ID != got[1][0].ID {
		p.t.Fatalf("%+v: answered %+v and %+v", body, got[0][0], got[1][0])
	}
	return got[0][0]
}

func (p *people) expect(r Reply, want coupon.Outcome, of any) {
	if r.Outcome != want {
		p.t.Fatalf("%+v: answered %v, the model says %v", of, r.Outcome, want)
	}
}

// someNames draws names in an order, each once: sources, addresses and phones.
func (p *people) someNames(from int) (names []tables.Name) {
	pool := []string{"S1", "S2", "S3", "m1", "m2", "m3", "p1", "p2"}
	for _, i := range rapid.SliceOfNDistinct(rapid.IntRange(0, len(pool)-1), from, 3, rapid.ID[int]).Draw(p.t, "names") {
		names = append(names, tables.Name{Hash: p.w.hash(pool[i]), Kind: map[byte]tables.NameKind{'S': tables.NameSource, 'm': tables.NameEmail, 'p': tables.NamePhone}[pool[i][0]]})
	}
	return names
}

func (p *people) anyone() *modelPerson { return rapid.SampledFrom(p.all).Draw(p.t, "who") }

func (m *modelPerson) learn(names []tables.Name) {
	for _, n := range names {
		m.account, m.email = m.account || n.Kind == tables.NameSource, m.email || n.Kind == tables.NameEmail
	}
}

func (p *people) created(names []tables.Name, id coupon.ID) {
	m := &modelPerson{ids: []coupon.ID{id}, names: names, version: 1}
	m.learn(names)
	p.all = append(p.all, m)
}

func (p *people) create() {
	names := p.someNames(1)
	q := &Customer{Project: 1, Source: names[0].Hash, Names: names[1:], Fresh: true, Profile: []byte("x"),
		Minted: names[0].Kind != tables.NameSource, Email: names[0].Kind == tables.NameEmail}
	want := coupon.OK
	if slices.ContainsFunc(names, func(n tables.Name) bool { return p.who(n.Hash) != nil }) {
		want = coupon.Reevaluate
	}
	r := p.run(journal.KindCustomer, q.Source.Slot(), q)
	if p.expect(r, want, q); want == coupon.OK {
		p.created(names, r.ID)
	}
}

// change gives one of them names, and merges others into it.
func (p *people) change() {
	m, names := p.anyone(), p.someNames(0)
	q := &Customer{Project: 1, ID: m.ids[0], Names: names, Accounts: rapid.Bool().Draw(p.t, "accounts"), Profile: []byte("y")}
	others := rapid.SliceOfNDistinct(rapid.SampledFrom(p.all), 0, 2, rapid.ID[*modelPerson]).Draw(p.t, "others")
	want := coupon.OK
	for _, o := range others {
		q.Merged = append(q.Merged, journal.Merged{ID: o.ids[0], Version: o.version})
		if o == m || o.forgotten || o.account && !q.Accounts {
			want = coupon.Reevaluate
		}
	}
	for _, n := range names {
		if p.who(n.Hash) != nil {
			want = coupon.Reevaluate
		}
	}
	if m.forgotten {
		want = coupon.ResourceNotFound
	}
	if p.expect(p.run(journal.KindCustomer, m.ids[0].Slot, q), want, q); want != coupon.OK {
		return
	}
	m.version++
	m.names = append(m.names, names...)
	m.learn(names)
	for _, o := range others {
		m.ids, m.names, m.account = append(m.ids, o.ids...), append(m.names, o.names...), m.account || o.account
		m.email = m.email || o.email
		p.all = slices.DeleteFunc(p.all, func(x *modelPerson) bool { return x == o })
		for _, u := range p.uses {
			if u.by == o {
				u.by = m
			}
		}
	}
}

func (p *people) count(m *modelPerson, code string) (n int64) {
	for _, u := range p.uses {
		if u.by == m && u.code == code && !u.over {
			n++
		}
	}
	return n
}

// redeem uses a code as one of a person's ids, or as somebody whom it creates.
func (p *people) redeem() {
	code := rapid.SampledFrom([]string{"a", "b"}).Draw(p.t, "code")
	slot, ordinal, campaign := p.w.place(code)
	q := &Redeem{Ordinal: ordinal, Project: 1, Campaign: campaign}
	m, names := p.anyone(), []tables.Name(nil)
	if q.Customer = rapid.SampledFrom(m.ids).Draw(p.t, "as"); rapid.Bool().Draw(p.t, "create") {
		names = p.someNames(1)
		q.Customer, q.NewCustomer = coupon.ID{}, &Customer{Source: names[0].Hash, Names: names[1:], Fresh: true,
			Minted: names[0].Kind != tables.NameSource, Email: names[0].Kind == tables.NameEmail}
	}
	want := coupon.OK
	switch {
	case names != nil && slices.ContainsFunc(names, func(n tables.Name) bool { return p.who(n.Hash) != nil }):
		want = coupon.Reevaluate
	case names == nil && p.count(m, code) >= 2:
		want = coupon.QuantityExceeded
	}
	r := p.run(journal.KindRedeem, slot, q)
	if p.expect(r, want, q); want != coupon.OK {
		return
	}
	if names != nil {
		p.created(names, r.Customer)
		m = p.all[len(p.all)-1]
	}
	if r.Customer != m.ids[0] {
		p.t.Fatalf("redeemed by %v, who is %v now", r.Customer, m.ids)
	}
	p.uses = append(p.uses, &personUses{id: r.ID, by: m, code: code})
}

func (p *people) rollback() {
	if len(p.uses) == 0 {
		return
	}
	u := rapid.SampledFrom(p.uses).Draw(p.t, "redemption")
	want := coupon.OK
	if u.over {
		want = coupon.AlreadyRolledBack
	}
	p.expect(p.run(journal.KindRollback, u.id.Slot, &Rollback{Redemption: u.id, Project: 1, Amount: RollbackAll}), want, u)
	u.over = true
}

func (p *people) forget() {
	m := p.anyone()
	want := coupon.OK
	if m.forgotten {
		want = coupon.NotFound
	}
	id := rapid.SampledFrom(m.ids).Draw(p.t, "as")
	p.expect(p.run(journal.KindForget, id.Slot, &Forget{1, id}), want, id)
	m.forgotten = true
}

// snapshot begins a snapshot of the moved machine, or writes the one that was begun and goes on from it.
func (p *people) snapshot() {
	if p.fz == nil {
		p.want = snapshotOf(p.t, p.quiet)
		fz, err := p.moved.Snapshot()
		if err != nil {
			p.t.Fatal(err)
		}
		p.fz = fz
		return
	}
	var b bytes.Buffer
	if _, err := p.fz.WriteTo(&b); err != nil {
		p.t.Fatal(err)
	}
	p.fz.Release()
	if p.fz = nil; !bytes.Equal(b.Bytes(), p.want) {
		p.t.Fatal("S10: the snapshot shows changes after its moment")
	}
	now := snapshotOf(p.t, p.moved)
	p.moved.Close()
	p.moved = modelShard(restoredShards)
	if err := p.moved.Restore(bytes.NewReader(now)); err != nil {
		p.t.Fatal(err)
	}
	if !bytes.Equal(now, snapshotOf(p.t, p.moved)) || logicalOf(p.moved) != logicalOf(p.quiet) {
		p.t.Fatal("S9: a restored machine is another one")
	}
}

func (p *people) compare() {
	for _, s := range []*Shard{p.quiet, p.moved} {
		for _, m := range p.all {
			for _, id := range m.ids {
				p.compareID(s, m, id)
			}
			for _, n := range m.names {
				if known := s.Named(n.Hash); !m.forgotten && known != (Known{m.ids[0], !m.account, m.email}) || m.forgotten && known.ID == m.ids[0] {
					p.t.Fatalf("a name leads to %+v, want %+v", known, m)
				}
			}
		}
	}
}

func (p *people) compareID(s *Shard, m *modelPerson, id coupon.ID) {
	var v tables.CustomerView
	if found := s.Customer(1, id, &v); found == m.forgotten || found && v.ID != m.ids[0] || len(s.Persons(id)) != len(m.ids) {
		p.t.Fatalf("%v: found %v %+v, want %+v", id, found, v, m)
	}
	for _, code := range []string{"a", "b"} {
		slot, ordinal, _ := p.w.place(code)
		var l Look
		s.Look(&Query{Project: 1, ByPlace: true, Slot: slot, Ordinal: ordinal, Customer: id}, &l)
		if want := p.count(m, code); l.View.CustomerUses != want {
			p.t.Fatalf("%v used %s %d times, the model says %d", id, code, l.View.CustomerUses, want)
		}
	}
}
