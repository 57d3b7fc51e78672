package shard

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

func formatHeader(kind journal.Kind) Header {
	return Header{Kind: kind, Flags: FlagMinted | FlagDerived, Slot: 0x123, Epoch: 4, NotAfter: 5, CatalogIndex: 6,
		ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, BasisVersion: 7, BasisMask: 8,
		Key: coupon.Hash{Hi: 0x0102030405060708, Lo: 0x090a0b0c0d0e0f10}, FingerprintVersion: 1, Fingerprint: 11, Actor: 12, Seen: 13}
}

// formatCommands has one command of each kind with every field in use.
func formatCommands() []*command {
	source := coupon.Hash{Hi: 0x123<<52 | 5, Lo: 6}
	full := tables.Spec{Mask: tables.SpecHolderOnly - 1, Limit: 3, PerCustomer: 2, Gift: 1000, Currency: 978, From: 10, Until: 20,
		Holder: coupon.ID{Slot: 2, Seq: 3}, Discount: []byte("d"), Metadata: []byte("{}"), Info: []byte("i"), Category: []byte("c")}
	creation := Customer{Project: 1, Source: source, ID: coupon.ID{Slot: 1, Seq: 2}, Minted: true, Fresh: true, Profile: []byte("sealed"), DataKey: [tables.DataKeyBytes]byte{1, 31: 2}}
	code := tables.NewCode{Hash: source, Issued: []byte("SUMMER"), Spec: full}
	details := journal.AppendDetail(journal.AppendDetail(nil, journal.TagOrderSource, []byte("o-1")), journal.TagMetadata, []byte("{}"))
	patch := tables.Spec{Mask: Updatable &^ (tables.SpecFrom | tables.SpecHolderOnly | tables.Terms), Until: 20, Holder: full.Holder, Metadata: full.Metadata, Info: full.Info, Category: full.Category}
	archived := journal.Record{Kind: journal.KindRedeem, Seq: 4, ID: coupon.ID{Slot: 0x123, Seq: 9}, Project: 2, Gift: 50}
	back := journal.Record{Kind: journal.KindRollback, Seq: 5, ID: coupon.ID{Slot: 0x123, Seq: 10}, Project: 2, Applied: 20, Ref: archived.ID}
	var all []*command
	for _, body := range []any{
		&Redeem{1, 2, 3, 978, 1000, 90, 100, 50, 77, full.Holder, &creation, []int64{60, 40}, details},
		&Rollback{coupon.ID{Slot: 0x123, Seq: 9}, 2, RollbackAll, details, journal.AppendArchived(nil, &archived), journal.AppendArchived(nil, &back)},
		&Create{2, 3, testRules, code, details},
		&Import{2, 3, testRules, 77, 1, 70, []tables.NewCode{code, {Hash: source, Issued: []byte("B")}}},
		&Enable{1, 2, true}, &Update{Ordinal: 1, Project: 2, Clear: tables.SpecFrom, Set: patch, Details: details}, &Delete{Ordinal: 1, Project: 2}, &Balance{1, 2, -5, details, 0, 0},
		&Fence{Scope: FenceCampaign, Ordinal: 3, Index: 100}, &creation, &Forget{Project: 1, ID: coupon.ID{Slot: 0x123, Seq: 2}},
		&tables.Campaign{Ordinal: 3, Project: 2, CreatedIndex: 99, Limit: tables.Unlimited, PerCustomer: 1, Gift: 500, IsGift: true, Currency: 978, Ended: true, Referral: false},
	} {
		all = append(all, &command{formatHeader(journal.Kind(len(all) + 1)), body})
	}
	several := formatOrder(full.Holder, nil, details)
	several.body.(*Order).Name, several.body.(*Order).Kept = NameOf(source), true
	return append(all, &command{formatHeader(journal.KindSettings), &Settings{1 << 30, 5}}, &command{formatHeader(journal.KindClaim), &Claim{2, 3}},
		&command{formatHeader(journal.KindArchive), &Archive{Seq: 7}}, formatOrder(full.Holder, &creation, details),
		&command{formatHeader(journal.KindRelease), &Release{coupon.Hash{Hi: 5, Lo: 6}, true, 1}}, formatReversal(journal.KindOrderRollback, details),
		&command{formatHeader(journal.KindCustomer), &Customer{Project: 1, ID: creation.ID, Profile: []byte("s"), Accounts: true,
			Names: []tables.Name{{Hash: source, Kind: tables.NameSource}, {Hash: coupon.Hash{Hi: 7, Lo: 8}, Kind: tables.NamePhone}}, Merged: []journal.Merged{{ID: full.Holder, Version: 5}}}},
		&command{formatHeader(journal.KindCustomer), &Customer{Project: 1, Source: source, Minted: true, Fresh: true, Email: true, Profile: []byte("s"),
			Names: []tables.Name{{Hash: coupon.Hash{Hi: 7, Lo: 8}, Kind: tables.NameEmail}}}}, several, formatReversal(journal.KindReturn, details),
		&command{formatHeader(journal.KindUpdate), &Update{Ordinal: 1, Project: 2, Set: patch, Details: details, Merged: true, Was: []byte("{}")}},
		&command{formatHeader(journal.KindCreate), &Create{2, 3, testRules, tables.NewCode{Hash: source, Issued: []byte("C"), Spec: tables.Spec{Mask: tables.SpecHolderOnly}}, []byte{}}},
		&command{formatHeader(journal.KindCreate), &Create{2, 3, testRules, tables.NewCode{Hash: source, Issued: []byte("C"), Spec: tables.Spec{Mask: tables.SpecGift | tables.SpecGiven | tables.SpecOpening, Gift: 1000, Currency: 978,
			Opening: &tables.Opening{Uses: 300, Balance: 70, By: []tables.CustomerUses{{Customer: full.Holder, Uses: 2}}}}}, []byte{}}},
		&command{formatHeader(journal.KindPublish), &Publish{Project: 1, Campaign: 2, Customer: full.Holder, Source: coupon.Hash{Hi: 7, Lo: 8}, Once: true,
			Lasts: 86_400_000, Codes: []journal.CodePlace{{Slot: 0x123, Ordinal: 4}}, Details: details}},
		&command{formatHeader(journal.KindPublish), &Publish{Project: 1, Campaign: 2, Customer: full.Holder, Shared: true, Codes: []journal.CodePlace{{Slot: 0x123, Ordinal: 4}, {Slot: 1, Ordinal: 2}},
			New: []tables.NewCode{{Hash: source, Issued: []byte("N")}}, Rules: testRules, Details: details}},
		&command{formatHeader(journal.KindCampaign), &tables.Campaign{Ordinal: 3, Project: 2, CreatedIndex: 99, Limit: tables.Unlimited, Referral: true}},
		&command{formatHeader(journal.KindSale), &Sale{2, archived.ID, full.Holder, 978, 1000, 100, 1, true, true, journal.AppendBefore(details, journal.Counted{Customer: full.Holder, Orders: 1, Amount: 900, Settled: true})}},
		&command{formatHeader(journal.KindHappening), &Happening{2, full.Holder, details}},
		&command{formatHeader(journal.KindUpdate), &Update{Ordinal: 1, Project: 2, Clear: tables.SpecLimit, Terms: true, Seen: 7,
			Set: tables.Spec{Mask: tables.SpecPerCustomer | tables.SpecDiscount, PerCustomer: 2, Discount: []byte("d")}, Details: details}},
		&command{formatHeader(journal.KindDelete), &Delete{Ordinal: 1, Project: 2, Untouched: true}},
		&command{formatHeader(journal.KindFence), &Fence{Scope: FenceCampaign, Ordinal: 3, Index: 100, Terms: true, Limit: tables.Unlimited, PerCustomer: 1, Gift: 500}},
		&command{formatHeader(journal.KindOrder), &Order{Project: 1, Shared: true, Parts: []Part{{Slot: 0x123, Details: details}}, Details: details}},
		&command{formatHeader(journal.KindOrder), &Order{Project: 1, Currency: 978, Amount: 1000, Details: details, Parts: []Part{
			{Slot: 0x123, Takes: []Take{{source, journal.MeasureOrder, ScopeCampaign, false, 5000, tables.AlwaysUntil, false, false}}, Details: details}}}},
		&command{formatHeader(journal.KindBalance), &Balance{1, 2, 5, details, 7, 0}}, &command{formatHeader(journal.KindExpire), &Expire{1}},
		&command{formatHeader(journal.KindPending), &ChangePending{1, 2, coupon.ID{}, 5, 6, 7, false, details}},
		&command{formatHeader(journal.KindWithdraw), &Withdraw{1, true, false, []journal.CodePlace{{Slot: 0x123, Ordinal: 4}, {Slot: 1, Ordinal: 2}}}},
		&command{formatHeader(journal.KindReplace), &Replace{BackUntil: 9_000, Was: []Rollback{{archived.ID, 2, RollbackAll, details, journal.AppendArchived(nil, &archived), journal.AppendArchived(nil, &back)}},
			Order: Order{Project: 2, Currency: 978, Amount: 1000, Anchor: journal.NoCode, Name: NameOf(source), Details: details,
				Parts: []Part{{Slot: 0x123, Ordinal: 1, Details: details, Keeps: true}, {Slot: 0x124, Ordinal: 2, Details: details}}},
			Sale: &Sale{Project: 2, Order: archived.ID, Currency: 978, Amount: 1000, Details: details}, SaleSlot: 0x125}},
		&command{formatHeader(journal.KindPast), &Order{Project: 2, Currency: 978, Amount: 1000, Anchor: 1, Parts: []Part{
			{Slot: 0x123, Ordinal: 1, Gift: 500, GiftMax: 500, Details: journal.AppendPast(details, 1_700_000_000_000)}}, Details: details}},
		&command{formatHeader(journal.KindMessage), &Message{Project: 2, Answer: details}},
		&command{formatHeader(journal.KindTransfer), &Transfer{1, 2, 0x124, 3, 250, false, nil}},
		&command{formatHeader(journal.KindTryPIN), &TryPIN{1, 2, coupon.PIN{Hash: 3, Salt: 4}}},
		&command{formatHeader(journal.KindUpdate), &Update{Ordinal: 1, Project: 2, Set: tables.Spec{PIN: coupon.PIN{Hash: 3, Salt: 4}}, Details: details}},
		&command{formatHeader(journal.KindUpdate), &Update{Ordinal: 1, Project: 2, Details: details, DropsPIN: true, EndsPINWait: true}},
		&command{formatHeader(journal.KindTakeOver), &TakeOver{2, 1, 3, source, full.Holder}},
		&command{formatHeader(journal.KindOrder), &Order{Project: 1, Session: source, ReserveUntil: 5_000, Paying: true, Parts: []Part{{Slot: 0x123, Details: details}}, Details: details}},
		&command{formatHeader(journal.KindTransfer), &Transfer{1, 2, 0x124, 3, 0, true, details}})
}

func formatOrder(customer coupon.ID, creation *Customer, details []byte) *command {
	meter := coupon.Hash{Hi: 0x123<<52 | 7, Lo: 8}
	return &command{formatHeader(journal.KindOrder), &Order{1, 978, 2, 1000, customer, creation, coupon.Hash{Hi: 5, Lo: 6}, 5_000, 10, []Part{
		{0x123, 2, 3, 4, 5, 90, 100, 50, 77, 50, []int64{60, 40}, []Take{
			{Measure: journal.MeasureDiscount, Scope: ScopeCampaign, Limit: 10_000, Until: tables.AlwaysUntil},
			{meter, journal.MeasureUses, ScopeCustomerCampaign, true, 3, 9_000, false, false}}, details, false, 0, 0, false},
		{Slot: 0x124, Lines: []int64{1}, Takes: []Take{{meter, journal.MeasureCredits, ScopeIdentifier, false, 5, 9_000, false, false}}, Details: details}}, details, 0, false, false, false, false, nil, 0, nil}}
}

func formatReversal(kind journal.Kind, details []byte) *command {
	dropped := slices.Clip(journal.AppendDetail(nil, journal.TagMetadata, []byte("{}"))) // by AppendArchived
	children := []coupon.ID{{Slot: 0x123, Seq: 10}, {Slot: 1, Seq: 2}}
	parent := journal.Record{Kind: journal.KindOrder, Seq: 4, ID: coupon.ID{Slot: 0x123, Seq: 9}, Project: 2, Details: journal.AppendChildren(dropped, children)}
	q := &Reversal{parent.ID, 2, details, journal.AppendArchived(nil, &parent), nil, false, 0, nil}
	for i, id := range children {
		child := journal.Record{Kind: journal.KindRedeem, Flags: journal.RecordChild | journal.RecordTakes, Seq: 5 + uint64(i), ID: id, Project: 2, Ref: parent.ID,
			Details: journal.AppendUsageDetail(dropped, []journal.Usage{{Meter: coupon.Hash{Hi: 7, Lo: 8}, Measure: journal.MeasureUses}})}
		back := journal.Record{Kind: journal.KindRollback, Seq: 9, ID: coupon.ID{Slot: id.Slot, Seq: 20}, Project: 2, Applied: 20, Ref: id}
		q.Children = append(q.Children, Rollback{id, 2, RollbackAll, details, journal.AppendArchived(nil, &child), journal.AppendArchived(nil, &back)})
		if kind == journal.KindReturn {
			q.Goods, q.Before, q.Children[i].Amount = true, 8, int64(i)*20
		}
	}
	return &command{formatHeader(kind), q}
}

func formatRecord() journal.Record {
	return journal.Record{Kind: journal.KindRedeem, Flags: journal.RecordMinted | journal.RecordIsGift, Seq: 1, ID: coupon.ID{Slot: 2, Seq: 3}, Stamp: 4,
		Key: coupon.Hash{Hi: 5, Lo: 6}, FPVersion: 1, Fingerprint: 7, CatalogIndex: 8, Project: 9, Campaign: 10, Ordinal: 11,
		Customer: coupon.ID{Slot: 12, Seq: 13}, Actor: 14, Currency: 978, Order: 15, Discount: 16, Applied: 17, Gift: 18,
		Uses: 19, Balance: 20, Ref: coupon.ID{Slot: 21, Seq: 22}, Lines: []int64{23, -24}, Details: journal.AppendDetail(nil, journal.TagReason, []byte("r"))}
}

// The log, the journal and the snapshot of today are read by every later version:
// a byte that moves makes them unreadable.
func TestFormatsAreFrozen(t *testing.T) {
	var got strings.Builder
	for _, c := range formatCommands() {
		fmt.Fprintf(&got, "command %v %x\n", c.h.Kind, c.encode())
	}
	rec := formatRecord()
	fmt.Fprintf(&got, "record %x\n", journal.Append(nil, &rec))
	got.WriteString(snapshotSections(t, formatWorld(t, life1+life2+life3).s))
	golden(t, "testdata/formats.golden", got.String())
}

// golden compares got with a file, or writes it with -rewrite.
func golden(t *testing.T, file, got string) {
	t.Helper()
	if *rewrite {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(want), "\n")
	for i, line := range strings.Split(got, "\n") {
		if i >= len(lines) || lines[i] != line {
			t.Fatalf("%s:%d: made\n%s", file, i+1, line)
		}
	}
}

// life1 leaves something in every table of the first version of snapshots, and life2 and life3 in
// those that came with the second and third.
const (
	life1 = `campaign n=1 limit=1
campaign n=2 limit=-1 gift=100
campaign n=4 limit=3 per=2
campaign n=4 ended=
customer ann profile=sealed
fence campaign=1 index=90
fence index=80
import A B B campaign=1 job=9
create C campaign=2 key=c metadata={} holder=ann
redeem A key=a applied=5 as=a
redeem C credits=30 customer=ann key=c2 as=c
rollback c amount=10 key=c3
create D per=2 limit=5
redeem D create=bob minted= key=d
rollback a
redeem A key=a2
delete B
forget bob
`
	life2 = `order C,gift=20,credits/campaign/50/cards D customer=ann key=o as=o
order D,uses/customer-campaign/5/x/9000,applied=3 customer=ann session=s reserve=60000
create E limit=5
order E,uses/code/2/gone as=e
order E,uses/code/2/kept/9000
rollback e
customer gus profile=g also=gus@x -guest
change ann profile=sealed merge=gus
`
	life3 = "sale number=o-9 over=1\n"
)

func formatWorld(t *testing.T, life string) *world {
	sc := &script{world: newWorld(t), named: map[string]Reply{}, customers: map[string]coupon.ID{}}
	for line := range strings.Lines(life) {
		words := strings.Fields(line)
		if out := sc.do(words[0], words[1:]); out != "" && !strings.HasPrefix(out, "ok") {
			t.Fatalf("%s: %s", strings.TrimSpace(line), out)
		}
	}
	return sc.world
}

// snapshotSections prints a snapshot without its empty slots.
func snapshotSections(t *testing.T, s *Shard) string {
	f, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	defer f.Release()
	var out strings.Builder
	var image bytes.Buffer
	var names []string
	var ends []int64
	hooks := tables.WriteHooks{AfterSection: func(name string, end int64) { names, ends = append(names, name), append(ends, end) }}
	if _, err := tables.WriteWithHooks(f, &image, hooks); err != nil {
		t.Fatal(err)
	}
	for i, name := range names[1:] { // after the version
		section := image.Bytes()[ends[i]:ends[i+1]]
		if name == "slot" {
			if len(bytes.Trim(section[2:], "\x00")) == 0 {
				continue
			}
			name = fmt.Sprint("slot-", binary.LittleEndian.Uint16(section))
		}
		fmt.Fprintf(&out, "snapshot %s %x\n", name, section)
	}
	return out.String()
}

// A snapshot written by any version is opened by this one.
func TestGoldenSnapshotsAreRestored(t *testing.T) {
	f := func(file, magic, life string, emptySlot int, shared ...string) {
		t.Helper()
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		sections := map[string][]byte{}
		for line := range strings.Lines(string(text)) {
			words := strings.Fields(line)
			if words[0] == "snapshot" {
				if sections[words[1]], err = hex.DecodeString(words[2]); err != nil {
					t.Fatal(err)
				}
			}
		}
		img := []byte(magic)
		for _, name := range []string{"meta", "issues", "order", "forgotten", "merges"} {
			img = append(img, sections[name]...)
		}
		for slot := range coupon.Slots {
			if b, ok := sections[fmt.Sprintf("slot-%d", slot)]; ok {
				img = append(img, b...)
				continue
			}
			img = append(img, byte(slot), byte(slot>>8))
			img = append(img, make([]byte, emptySlot)...)
		}
		for _, name := range shared {
			img = append(img, sections[name]...)
		}
		w := newWorld(t)
		if err := w.s.Restore(bytes.NewReader(img)); err != nil {
			t.Fatal(err)
		}
		if got, want := mustDigest(t, w.s), mustDigest(t, formatWorld(t, life).s); got != want {
			t.Fatalf("%s: digest %x, want %x", file, got, want)
		}
		if v := w.look("c").View; !v.Found || v.Balance == 0 || v.Used == 0 {
			t.Fatalf("gift card: %+v", v)
		}
	}
	f("testdata/snapshot-1.golden", "SHRD\x01\x00", life1, 20, "journal")
	f("testdata/snapshot-2.golden", "SHRD\x02\x00", life1+life2, 32, "reservations", "journal")
	f("testdata/formats.golden", "SHRD\x03\x00", life1+life2+life3, 32, "reservations", "cancelled", "journal")
}

func mustDigest(t testing.TB, s *Shard) uint64 {
	t.Helper()
	d, err := s.Digest()
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// What a decoder reads is what was written, field by field. Redeem, Order, Customer, Rollback, Reversal and
// Record are written out for each direction: without this one could have a field that the other lacks. And
// Apply reads some into the value of the command before: nothing of that may be left.
func TestRoundTrips(t *testing.T) {
	used := map[reflect.Type]any{}
	for _, c := range formatCommands() {
		var h Header
		body, err := DecodeHeader(c.encode(), &h)
		if err != nil || h != c.h {
			t.Fatalf("%v: header %+v, %v", c.h.Kind, h, err)
		}
		got := reflect.New(reflect.TypeOf(c.body).Elem()).Interface()
		if err := decodeBody(h.Kind, body, got); err != nil || !reflect.DeepEqual(got, c.body) {
			t.Errorf("%v: %+v, %v; want %+v", c.h.Kind, got, err, c.body)
		}
		switch got.(type) {
		case *Redeem, *Order, *Customer, *Reversal, *Publish, *Import, *Withdraw:
		default: // read into an empty value
			continue
		}
		before := used[reflect.TypeOf(got)]
		if used[reflect.TypeOf(got)] = got; before == nil {
			continue
		}
		if err := decodeBody(h.Kind, body, before); err != nil || !bytes.Equal((&command{h, before}).encode(), c.encode()) {
			t.Errorf("%v into a used value: %+v, %v; want %+v", c.h.Kind, before, err, c.body)
		}
	}
	want := formatRecord()
	var got journal.Record
	if err := journal.DecodeRecord(journal.Append(nil, &want), &got); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("record %+v, %v; want %+v", got, err, want)
	}
}

func decodeBody(kind journal.Kind, b []byte, into any) error {
	switch q := into.(type) {
	case *Redeem:
		return decodeRedeem(b, q, &Customer{})
	case *Rollback:
		return decodeRollback(b, q)
	case *Create:
		return q.fields(codec.NewDecoder(b)).End()
	case *Import:
		return decodeImport(b, q)
	case *Enable:
		return q.fields(codec.NewDecoder(b)).End()
	case *Update:
		return q.fields(codec.NewDecoder(b)).End()
	case *Delete:
		return q.fields(codec.NewDecoder(b)).End()
	case *Balance:
		return q.fields(codec.NewDecoder(b)).End()
	case *Fence:
		return q.fields(codec.NewDecoder(b)).End()
	case *Customer:
		return decodeCustomer(b, q)
	case *Forget:
		return q.fields(codec.NewDecoder(b)).End()
	case *tables.Campaign:
		return campaignFields(codec.NewDecoder(b), q).End()
	case *Settings:
		return q.fields(codec.NewDecoder(b)).End()
	case *Claim:
		return q.fields(codec.NewDecoder(b)).End()
	case *Archive:
		return q.fields(codec.NewDecoder(b)).End()
	case *Order:
		return decodeOrder(b, q, &Customer{})
	case *Release:
		return q.fields(codec.NewDecoder(b)).End()
	case *Reversal:
		return decodeReversal(kind, b, q)
	case *Publish:
		return decodePublish(b, q)
	case *Sale:
		return q.fields(codec.NewDecoder(b)).End()
	case *Happening:
		return q.fields(codec.NewDecoder(b)).End()
	case *Expire:
		return q.fields(codec.NewDecoder(b)).End()
	case *TakeOver:
		return q.fields(codec.NewDecoder(b)).End()
	case *TryPIN:
		return q.fields(codec.NewDecoder(b)).End()
	case *ChangePending:
		return q.fields(codec.NewDecoder(b)).End()
	case *Message:
		_, err := decodeMessage(b, q)
		return err
	case *Withdraw:
		return q.fields(codec.NewDecoder(b)).End()
	case *Transfer:
		return q.fields(codec.NewDecoder(b)).End()
	case *Replace:
		return decodeReplace(b, q, &q.Order, &Customer{})
	}
	return fmt.Errorf("kind %v", kind)
}
