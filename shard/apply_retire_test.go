package shard

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// retiringWorld keeps all records, for an index.
type retiringWorld struct {
	*world
	history []string
}

func newRetiringWorld(t *testing.T) *retiringWorld {
	w := &retiringWorld{world: newWorld(t)}
	w.s.UseIndex(&modelIndex{history: &w.history})
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: 1})

	return w
}

func (w *retiringWorld) archive() {
	w.t.Helper()

	for seq := uint64(len(w.history)) + 1; seq <= w.s.LastSeq(); seq++ {
		w.history = append(w.history, string(w.s.AppendEncoded(nil, seq)))
	}

	w.now += coupon.KeyMemoryMillis
	w.wantOutcome(w.apply(AppendArchive(w.header(journal.KindArchive, 0, ""), &Archive{Seq: w.s.LastSeq()})), coupon.OK)
}

func (w *retiringWorld) retire(code string) (isRetired bool) {
	v := w.look(code).View
	return w.apply(AppendRetire(w.header(journal.KindRetire, v.Slot, ""), &Retire{Ordinals: []uint32{v.Ordinal}})).Uses == 1
}

// retireForGood retires a code, and archives its batch.
func (w *retiringWorld) retireForGood(code string) {
	w.t.Helper()
	w.archive()

	if !w.retire(code) {
		w.t.Fatalf("%s was not retired", code)
	}

	w.archive()
}

func (w *retiringWorld) withRetired(cmd []byte, places ...journal.CodePlace) []byte {
	w.t.Helper()

	completed, err := w.s.WithRetired(cmd, places)
	if err = errors.Join(err, Verify(completed)); err != nil {
		w.t.Fatal(err)
	}

	return completed
}

func (w *retiringWorld) wantOutcome(r Reply, want coupon.Outcome) {
	w.t.Helper()

	if r.Outcome != want {
		w.t.Fatalf("outcome = %v, want %v", r.Outcome, want)
	}
}

// lateHeader is for a command that is applied after others have advanced the time.
func lateHeader(kind journal.Kind, slot uint16) []byte {
	return AppendHeader(nil, &Header{Kind: kind, Slot: slot, Epoch: 1, NotAfter: tables.AlwaysUntil, CatalogIndex: 100, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil})
}

func TestRetireSkipsCodesThatMustStay(t *testing.T) {
	t.Parallel()

	w := newRetiringWorld(t)
	w.create("plain", 1, tables.Spec{})
	w.create("empty card", 0, tables.Spec{Mask: tables.SpecGift, Currency: 978})
	w.create("card", 0, tables.Spec{Mask: tables.SpecGift, Gift: 1, Currency: 978})
	w.create("points", 0, tables.Spec{Mask: tables.SpecGift, Currency: money.Points.Numeric()})
	w.create("reserved", 1, tables.Spec{})
	w.create("just used", 1, tables.Spec{})
	w.archive()

	w.wantOutcome(w.redeem("just used", "k", Redeem{Order: 1000, Applied: 100}), coupon.OK)

	v := w.look("reserved").View
	order := Order{Project: 1, Anchor: v.Ordinal, Session: coupon.Hash{Lo: 1}, ReserveUntil: w.now + 60_000, Parts: []Part{{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: 1}}}
	w.wantOutcome(w.apply(AppendOrder(w.header(journal.KindOrder, v.Slot, ""), &order)), coupon.OK)

	for code, want := range map[string]bool{"plain": true, "empty card": true, "card": false, "points": false, "reserved": false, "just used": false} {
		if got := w.retire(code); got != want {
			t.Errorf("%s: retired = %v, want %v", code, got, want)
		}
	}

	if m := w.s.Memory(); m.Codes != 6 || m.Retired != 2 || w.s.Resident() != 4 {
		t.Errorf("%d codes, %d retired and %d resident, want 6, 2 and 4", m.Codes, m.Retired, w.s.Resident())
	}
}

// A proposer reads a retired code. Before its command arrives, another uses the code, and it is retired again.
func TestOutdatedCopyOfARetiredCodeGrantsNoSecondUse(t *testing.T) {
	t.Parallel()

	for _, isArchived := range []bool{false, true} {
		w := newRetiringWorld(t)
		w.create("once", 1, tables.Spec{})
		w.retireForGood("once")

		v := w.look("once").View
		redeem := AppendRedeem(lateHeader(journal.KindRedeem, v.Slot), &Redeem{Ordinal: v.Ordinal, Project: 1, Campaign: 1, Order: 1000, Applied: 100})

		asked := w.apply(redeem)
		w.wantOutcome(asked, coupon.LookAgain)

		outdated := w.withRetired(redeem, asked.Retired...)
		w.wantOutcome(w.apply(outdated), coupon.OK)
		w.archive()
		w.retire("once")

		if isArchived {
			w.archive()
			w.wantOutcome(w.apply(outdated), coupon.LookAgain)
			outdated = w.withRetired(redeem, asked.Retired...)
		}

		w.wantOutcome(w.apply(outdated), coupon.QuantityExceeded)
	}
}

// A proposer finds a text unused. Before its command arrives, a code with that text is created and retired.
func TestOutdatedSearchCreatesNoDuplicate(t *testing.T) {
	t.Parallel()

	for _, isArchived := range []bool{false, true} {
		w := newRetiringWorld(t)
		w.create("other", 1, tables.Spec{})
		w.retireForGood("other")

		h := w.hash("twice")
		create := AppendCreate(lateHeader(journal.KindCreate, h.Slot()), &Create{Project: 1, Campaign: 1, Rules: testRules, Code: tables.NewCode{Hash: h, Issued: []byte("twice")}})

		outdated := w.withRetired(create)
		w.wantOutcome(w.apply(outdated), coupon.OK)
		w.archive()
		w.retire("twice")

		if isArchived {
			w.archive()
			w.wantOutcome(w.apply(outdated), coupon.LookAgain)
			outdated = w.withRetired(create)
		}

		w.wantOutcome(w.apply(outdated), coupon.DuplicateFound)
	}
}

func TestCommandRevivesLargeCodesInSeveralSteps(t *testing.T) {
	t.Parallel()

	w := newRetiringWorld(t)
	metadata := bytes.Repeat([]byte("m"), coupon.MetadataBytesMax)

	var withdraw Withdraw
	for i := range 2*carriedBytesMax/len(metadata) + 1 {
		r := w.create(fmt.Sprint("large-", i), 1, tables.Spec{Mask: tables.SpecMetadata, Metadata: metadata})
		withdraw.Project, withdraw.Codes = 1, append(withdraw.Codes, journal.CodePlace{Slot: r.Slot, Ordinal: r.Ordinal})
	}

	for i := range withdraw.Codes {
		w.retireForGood(fmt.Sprint("large-", i))
	}

	cmd, attempts := AppendWithdraw(lateHeader(journal.KindWithdraw, 0), &withdraw), 0
	for r := w.apply(cmd); r.NeedsRetired; attempts++ {
		r = w.apply(w.withRetired(cmd, withdraw.Codes...))
	}

	if v := w.look("large-0").View; attempts < 2 || w.s.Memory().Retired != 0 || !v.Disabled || !bytes.Equal(v.Metadata, metadata) {
		t.Errorf("after %d attempts, %d codes are retired and the first is disabled: %v", attempts, w.s.Memory().Retired, v.Disabled)
	}
}

func TestReadWithoutAnIndexIsUndecided(t *testing.T) {
	t.Parallel()

	w := newRetiringWorld(t)
	w.create("old", 1, tables.Spec{})
	w.create("live", 1, tables.Spec{})
	w.retireForGood("old")
	w.s.UseIndex(nil)

	if l := w.look("old"); !errors.Is(l.Err, ErrUndecided) || l.View.Found {
		t.Errorf("a retired code: found = %v, error = %v", l.View.Found, l.Err)
	}

	if l := w.look("live"); l.Err != nil || !l.View.Found {
		t.Errorf("a resident code: found = %v, error = %v", l.View.Found, l.Err)
	}
}
