package shard

import (
	"bytes"
	"fmt"
	"iter"
	"reflect"
	"slices"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

const modelStart = int64(1_700_000_000_000)

// pair is two machines that get the same entries. One lives quietly. The other
// has a snapshot that is written row by row between commands, and is restored
// from it: nobody may see a difference (S1, S8, S9, S10).
type pair struct {
	t            *rapid.T
	quiet, moved *Shard
	m            *model
	gen          *generator

	want  []byte // snapshot of the quiet machine at the moment of the other's
	img   bytes.Buffer
	fz    *tables.Snapshot
	step  func() (struct{}, bool)
	since []entry // applied after the moment of the snapshot

	history []string // every record as it was written

	index *modelIndex // nil unless codes are retired
}

type entry struct {
	stamp int64
	cmd   []byte
}

func modelShard(shards int) *Shard {
	return New(Config{Last: coupon.Slots - 1, Epoch: 1, Shards: shards})
}

// The two have their memory in different numbers of shards, and the one that moves has another number each time (S14).
const quietShards, movedShards, restoredShards = 1, 16, 4

func snapshotOf(t *rapid.T, s *Shard) []byte {
	f, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if _, err := f.WriteTo(&b); err != nil {
		t.Fatal(err)
	}
	f.Release()
	return b.Bytes()
}

// run applies one command everywhere and compares the answers.
func (p *pair) run(stamp int64, c *command) Reply {
	want := p.m.apply(stamp, c)
	for _, got := range p.propose(stamp, c) {
		if err := differs(got, want); err != nil {
			p.t.Fatalf("%v %+v\n header %+v: %v", c.h.Kind, c.body, c.h, err)
		}
	}
	return want
}

// apply applies an encoded command to both machines, and returns their replies.
func (p *pair) apply(stamp int64, kind journal.Kind, cmd []byte) (got [2]Reply) {
	for i, s := range []*Shard{p.quiet, p.moved} {
		before := logicalOf(s)
		if err := s.Apply(stamp, [][]byte{cmd}, got[i:i+1]); err != nil {
			p.t.Fatalf("%v: %v", kind, err)
		}
		if grown := logicalOf(s) - before; kind != journal.KindImport && grown > int64(len(cmd)+tables.OverheadMax) {
			p.t.Fatalf("%v of %d bytes took %d: more than was asked for", kind, len(cmd), grown)
		}
	}
	if p.fz != nil {
		p.since = append(p.since, entry{stamp, cmd})
	}
	for seq := uint64(len(p.history)) + 1; seq <= p.quiet.LastSeq(); seq++ {
		p.history = append(p.history, string(p.quiet.AppendEncoded(nil, seq)))
	}
	if logicalOf(p.quiet) != logicalOf(p.moved) || deletionsOf(p.quiet) != deletionsOf(p.moved) {
		p.t.Fatalf("counted bytes: %d and %d, %d and %d of deletions", logicalOf(p.quiet), logicalOf(p.moved), deletionsOf(p.quiet), deletionsOf(p.moved))
	}
	return got
}

// differs compares what an answer promises: of a refusal its reason, of a
// success everything.
func differs(got, want Reply) error {
	if got.Outcome != want.Outcome || got.Scope != want.Scope || got.CatalogIndex != want.CatalogIndex || got.Part != want.Part || got.Take != want.Take {
		return fmt.Errorf("answered %v (%d, code %d, take %d, fence %d), the model says %v (%d, code %d, take %d, fence %d)", got.Outcome, got.Scope,
			got.Part, got.Take, got.CatalogIndex, want.Outcome, want.Scope, want.Part, want.Take, want.CatalogIndex)
	}
	if got.Outcome != coupon.OK || want.Stamp == 0 {
		return nil
	}
	if len(got.FailedRows) == 0 {
		got.FailedRows = want.FailedRows[:0]
	}
	if !reflect.DeepEqual(got, want) {
		return fmt.Errorf("answered\n %+v, the model says\n %+v", got, want)
	}
	return nil
}

// snapshot begins one of the moved machine, which is then written in steps.
func (p *pair) snapshot() {
	p.want = snapshotOf(p.t, p.quiet)
	fz, err := p.moved.Snapshot()
	if err != nil {
		p.t.Fatal(err)
	}
	p.fz, p.since = fz, nil
	p.img.Reset()
	p.step, _ = iter.Pull(func(yield func(struct{}) bool) {
		if _, err := tables.WriteWithHooks(p.fz, &p.img, tables.WriteHooks{AfterRow: func() { yield(struct{}{}) }}); err != nil {
			p.t.Fatal(err)
		}
	})
}

// write lets the snapshot proceed by n slices, or to its end.
func (p *pair) write(n int) {
	for ; n != 0; n-- {
		if _, more := p.step(); !more {
			p.finish()
			return
		}
	}
}

func (p *pair) finish() {
	p.fz.Release()
	p.fz = nil
	if !bytes.Equal(p.want, p.img.Bytes()) {
		p.t.Fatalf("S10: the snapshot shows changes after its moment: %d bytes, want %d", p.img.Len(), len(p.want))
	}
	restored := modelShard(restoredShards)
	if err := restored.Restore(bytes.NewReader(p.img.Bytes())); err != nil {
		p.t.Fatal(err)
	}
	if p.index != nil {
		restored.UseIndex(p.index)
	}
	for _, e := range p.since {
		if err := restored.Apply(e.stamp, [][]byte{e.cmd}, nil); err != nil {
			p.t.Fatal(err)
		}
	}
	p.moved.Close()
	p.moved = restored
	p.sameDigest()
}

func (p *pair) sameDigest() {
	if p.fz != nil {
		return
	}
	a, err := p.quiet.Digest()
	if err != nil {
		p.t.Fatal(err)
	}
	b, err := p.moved.Digest()
	if err != nil {
		p.t.Fatal(err)
	}
	if a != b {
		p.t.Fatalf("S9: digests %x and %x", a, b)
	}
}

// views compares what readers see with the model.
func (p *pair) views() {
	for _, s := range []*Shard{p.quiet, p.moved} {
		p.limits(s)
		p.endings(s)
		for _, c := range p.m.codes {
			p.viewOf(s, c)
		}
		for ordinal, ca := range p.m.campaigns {
			info, ok := s.Campaign(ordinal)
			n := ca.sums
			want := tables.CampaignInfo{Campaign: ca.Campaign, Fence: ca.fence, Codes: n.codes, Redeemed: n.redeemed, RolledBack: n.rolledBack, Applied: n.applied, AppliedBack: n.appliedBack,
				Credits: n.credits, CreditsBack: n.creditsBack, CreditsIn: n.creditsIn, CreditsOut: n.creditsOut, ReservedUses: 0, ReservedApplied: 0, ReservedCredits: 0}
			for m, reserved := range map[journal.Measure]*int64{journal.MeasureUses: &want.ReservedUses, journal.MeasureDiscount: &want.ReservedApplied, journal.MeasureCredits: &want.ReservedCredits} {
				*reserved = p.m.reservedUnder(modelMeter{campaign: ordinal, measure: m}, coupon.Hash{})
			}
			if !ok || info != want {
				p.t.Fatalf("campaign %d: %+v, want %+v", ordinal, info, want)
			}
		}
		for _, c := range p.m.customers {
			var v tables.CustomerView
			if s.Customer(c.project+1, c.id, &v) {
				p.t.Fatalf("customer %v is seen from another project", c.id)
			}
			if found := s.Customer(c.project, c.id, &v); found == c.forgotten || found && (string(v.Profile) != c.profile || v.Version != c.version || v.Source != c.source) {
				p.t.Fatalf("customer %v: found %v %+v, want %+v", c.id, found, v, c)
			}
			if project, ok := s.CustomerProject(c.id); ok == c.forgotten || ok && project != c.project {
				p.t.Fatalf("customer %v is of project %d %v, want %+v", c.id, project, ok, c)
			}
		}
		if s.LastSeq() != p.m.seq || int(s.Issued()) != len(p.m.codes) {
			p.t.Fatalf("journal %d, issued %d; want %d, %d", s.LastSeq(), s.Issued(), p.m.seq, len(p.m.codes))
		}
		for i, want := range p.m.forgettings {
			if got, ok := s.Forgotten(uint32(i)); !ok || got != want || int(s.ForgottenCount()) != len(p.m.forgettings) {
				p.t.Fatalf("forgetting %d of %d: %+v, want %+v", i, s.ForgottenCount(), got, want)
			}
		}
		for id, j := range p.m.jobs {
			if info, ok := s.Job(id); !ok || info != (JobInfo{j.chunk, j.created, j.failed}) {
				p.t.Fatalf("job %d: %+v, want %+v", id, info, j)
			}
		}
	}
}

func (p *pair) viewOf(s *Shard, c *modelCode) {
	key, customer, session := p.gen.anyKey(), p.gen.anyCustomer(), p.gen.sessionName()
	q := Query{Project: c.project, Rules: testRules, Folded: []byte(c.text), Hash: p.gen.hash(c.project, c.text),
		Customer: customer, Session: session, Kind: journal.KindRedeem, Key: key}
	newest := p.m.newest(c.project, c.text) == c
	if !newest {
		q.ByPlace, q.Slot, q.Ordinal = true, c.place.Slot, uint32(c.place.Seq)
	}
	var l Look
	s.Look(&q, &l)
	v := &l.View
	limit, perCustomer, gift, currency := p.m.limits(c)
	want := tables.CodeView{Found: true, Slot: c.place.Slot, Ordinal: uint32(c.place.Seq), Version: c.version, Project: c.project,
		ID: coupon.ID{Slot: c.place.Slot, Seq: c.place.Seq + 1}, Campaign: c.campaign, CampaignCreatedIndex: v.CampaignCreatedIndex, Referral: p.m.campaigns[c.campaign] != nil && p.m.campaigns[c.campaign].Referral, Created: c.created, Updated: c.updated, IssueSeq: v.IssueSeq,
		Disabled: c.off || c.withdrawn, Deleted: p.m.gone(c), Limit: limit, Used: c.used, PerCustomer: perCustomer,
		IsGift: gift, Balance: c.balance, Issued: c.added, Currency: currency, From: tables.AlwaysFrom, Until: tables.AlwaysUntil,
		Holder: c.own.Holder, Mask: v.Mask, Fence: p.m.fence(c.project, c.campaign), Code: v.Code, Metadata: c.own.Metadata}
	if perCustomer > 0 {
		want.CustomerUses = p.m.usesBy(c, customer)
	}
	want.Reserved, want.CustomerReserved, want.ReservedBalance = p.m.reservedOf(c, customer, session)
	uses, _, credits := p.m.reservedOf(c, customer, coupon.Hash{})
	want.OwnReserved, want.OwnReservedBalance = uses-want.Reserved, credits-want.ReservedBalance
	if c.own.Mask&tables.SpecDiscount != 0 {
		want.Discount = c.own.Discount
	}
	if c.own.Mask&tables.SpecFrom != 0 {
		want.From = c.own.From
	}
	if c.own.Mask&tables.SpecUntil != 0 {
		want.Until = c.own.Until
	}
	if len(want.Metadata) == 0 {
		want.Metadata = v.Metadata[:0]
	}
	for _, b := range []*[]byte{&v.Discount, &v.Info, &v.Category} {
		if len(*b) == 0 {
			*b = nil
		}
	}
	want.Terms, want.Ended = uint32(c.terms), c.ended
	for _, e := range c.come {
		want.Come += e.Amount
	}
	p.lots(c, v)
	if !reflect.DeepEqual(exportedOf(v), want) {
		p.t.Fatalf("code %s:\n %+v, want\n %+v", c.text, *v, want)
	}
	p.termsThen(c, v)
	h := Header{Kind: journal.KindRedeem, Key: key}
	stored, ok := p.m.replay(&h, func(e *modelEvent) bool { return e.code == c })
	ok = ok && !key.IsZero()
	if l.HasReceipt != ok || ok && stored.Outcome == coupon.OK && l.Receipt.ID != stored.ID {
		p.t.Fatalf("code %s: receipt %v %+v, want %v %+v", c.text, l.HasReceipt, l.Receipt, ok, stored)
	}
}

// live sends commands, with snapshots and restores between them, and looks at everything
// after each step.
func (p *pair) live(steps int) {
	for range steps {
		switch d := rapid.IntRange(0, 19).Draw(p.t, "what"); {
		case d == 0 && p.fz == nil:
			p.snapshot()
		case d <= 3 && p.fz != nil:
			p.write(rapid.IntRange(1, 20).Draw(p.t, "slices"))
		case d == 5 && (!p.gen.calm || pick(p.gen, "a day", false, false, true)):
			p.archiveOld()
		case d >= 15 && p.index != nil:
			p.retire()
		default:
			stamp := p.gen.stamp()
			p.run(stamp, p.gen.command(stamp))
		}
		p.views()
	}
	if p.fz != nil {
		p.write(-1)
	}
	p.sameDigest()
	p.journal()
}

// archiveOld lets a day pass and archives: most of what is archived by chance is nothing.
func (p *pair) archiveOld() {
	p.gen.now = max(p.gen.now, p.m.now) + coupon.KeyMemoryMillis/pick(p.gen, "part of a day", int64(1), 2)
	p.m.now = p.gen.now
	upTo := p.m.archivable()
	p.run(p.gen.now, &command{Header{Kind: journal.KindArchive, Epoch: 1, NotAfter: p.gen.now}, &Archive{Seq: upTo - min(upTo, pick(p.gen, "less", uint64(0), 1, 3))}})
}

func (p *pair) record(seq uint64) *journal.Record {
	var rec journal.Record
	if err := journal.DecodeRecord([]byte(p.history[seq-1]), &rec); err != nil {
		p.t.Fatal(err)
	}
	return &rec
}

// journal compares the records of both machines, and the place of every event.
func (p *pair) journal() {
	var a, b, c journal.Record
	chain := uint64(0)
	for seq := uint64(1); seq <= p.m.archived; seq++ {
		if p.quiet.Record(seq, &a) || p.moved.Record(seq, &b) || p.quiet.Event(p.record(seq).ID, &c) {
			p.t.Fatalf("record %d was archived and is still read", seq)
		}
		chain = Chain(chain, []byte(p.history[seq-1]))
	}
	for _, s := range []*Shard{p.quiet, p.moved} {
		if seq, of := s.Archived(); seq != p.m.archived || of != chain {
			p.t.Fatalf("archived up to %d with digest %x; want %d and %x", seq, of, p.m.archived, chain)
		}
	}
	for seq := p.m.archived + 1; seq <= p.m.seq; seq++ {
		if !p.quiet.Record(seq, &a) || !p.moved.Record(seq, &b) || !p.quiet.Event(a.ID, &c) {
			p.t.Fatalf("record %d is missing", seq)
		}
		if !reflect.DeepEqual(a, b) || !reflect.DeepEqual(a, c) {
			p.t.Fatalf("record %d: %+v, %+v and by its id %+v", seq, a, b, c)
		}
	}
	if order := slices.IndexFunc(p.m.codes, func(c *modelCode) bool { return c.place.Slot >= coupon.Slots }); order >= 0 {
		p.t.Fatalf("code %d has no slot", order)
	}
	for i, c := range p.m.codes {
		if slot, ordinal, ok := p.moved.Place(uint32(i)); !ok || (coupon.ID{Slot: slot, Seq: uint64(ordinal)}) != c.place {
			p.t.Fatalf("place %d: %d/%d, want %v", i, slot, ordinal, c.place)
		}
	}
}

// exportedOf returns v without its lots, pending points and terms history, which are compared separately.
func exportedOf(v *tables.CodeView) (exported tables.CodeView) {
	from, to := reflect.ValueOf(v).Elem(), reflect.ValueOf(&exported).Elem()
	for i := range to.NumField() {
		if to.Field(i).CanSet() {
			to.Field(i).Set(from.Field(i))
		}
	}

	return exported
}
