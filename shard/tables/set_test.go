package tables

import (
	"bytes"
	"crypto/sha256"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

const start = int64(1_700_000_000_000)

var textRules = coupon.CodeRules{Version: coupon.CodeRulesVersion, Fold: true}

func must(t *testing.T, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}

func equal[T comparable](t *testing.T, name string, got, want T) {
	t.Helper()

	if got != want {
		t.Errorf("%s = %v, want %v", name, got, want)
	}
}

func newSet(t *testing.T) *Set {
	s := New(Config{Slots: SlotRange{Last: coupon.Slots - 1, Epoch: 1}, BudgetBytes: 1 << 30})
	s.Clock.Set(start)
	t.Cleanup(s.Close)

	return s
}

func write(t *testing.T, snap *Snapshot) []byte {
	t.Helper()
	defer snap.Release()

	var image bytes.Buffer
	_, err := snap.WriteTo(&image)
	must(t, err)

	return image.Bytes()
}

// imageOf commits the writes so far, and returns a snapshot.
func imageOf(t *testing.T, s *Set) []byte {
	t.Helper()
	s.Tx.Commit()

	return write(t, s.Snapshot())
}

func restore(t *testing.T, image []byte) *Set {
	t.Helper()

	s := newSet(t)
	must(t, s.Restore(bytes.NewReader(image)))

	return s
}

// andRestored returns s and a copy of it.
func andRestored(t *testing.T, s *Set) []*Set { return []*Set{s, restore(t, imageOf(t, s))} }

func hashOf(name string) coupon.Hash {
	sum := sha256.Sum256([]byte(name))
	return codec.HashAt(sum[:])
}

func findCode(s *Set, project uint32, folded string) Code {
	return s.Codes.Find(&Text{Project: project, Rules: textRules, Hash: hashOf(folded), Folded: []byte(folded)}, new([]byte))
}

func addCode(s *Set, text string, campaign uint32, sp Spec) Code {
	issue := s.Codes.AddIssue(1, campaign, textRules)
	code := s.Codes.Add(issue, &NewCode{Hash: hashOf(text), Issued: []byte(text), Spec: sp}, findCode(s, 1, text))
	s.Journal.Append(code.place.Slot, &journal.Record{Kind: journal.KindCreate, Ordinal: code.place.Ordinal, Stamp: s.Clock.Now()})

	return code
}

func redeem(s *Set, code Code, key string) *journal.Record {
	rec := &journal.Record{
		Kind: journal.KindRedeem, Flags: journal.RecordOrder | journal.RecordDerived, Stamp: s.Clock.Now(), Key: hashOf(key),
		Project: 1, Ordinal: code.place.Ordinal, Uses: 1, Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte(key)),
	}
	s.Journal.Append(code.place.Slot, rec)
	code.StoreRedemption(rec, 1)

	return rec
}

func viewOf(code Code) *CodeView {
	var v CodeView
	code.Read(&v)

	return &v
}

// addCustomer adds a guest with a profile and a second identifier, name@shop.
func addCustomer(s *Set, name string) CustomerRef {
	primary := Name{Hash: hashOf(name)}
	slot := primary.Hash.Slot()

	customer := s.Customers.Add(1, coupon.ID{Slot: slot, Seq: uint64(s.Customers.NextOrdinal(slot)) + 1}, primary)
	s.Customers.Update(customer, []byte("profile of "+name), &[DataKeyBytes]byte{1})
	s.Customers.AddNames(customer, []Name{{Hash: hashOf(name + "@shop"), Kind: NameEmail}})

	return customer
}

func reserve(s *Set, session string, until int64, part ReservedPart) {
	name := hashOf(session)
	s.Reservations.Replace(s.Reservations.Get(name), NewReservation(Session{Name: name, Until: until}, []ReservedPart{part}))
}
