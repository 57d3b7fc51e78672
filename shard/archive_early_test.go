package shard

import (
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

func (w *world) archiveEarly() {
	w.t.Helper()
	if r := w.apply(AppendArchive(w.header(journal.KindArchive, 0, ""), &Archive{Seq: w.s.LastSeq(), Early: true})); r.Outcome != coupon.OK {
		w.t.Fatalf("archive: %+v", r)
	}
}

func TestEarlyArchiveKeepsUsedCodesTouched(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for _, code := range []string{"SPENT", "FRESH", "DISABLED"} {
		w.create(code, 0, tables.Spec{Mask: tables.SpecGift, Gift: 100, Currency: 840})
	}
	v := w.look("SPENT").View
	w.apply(AppendBalance(w.header(journal.KindBalance, v.Slot, ""), &Balance{Project: 1, Ordinal: v.Ordinal, Amount: -40}))
	w.archiveEarly()
	v = w.look("DISABLED").View
	w.apply(AppendEnable(w.header(journal.KindEnable, v.Slot, ""), &Enable{Project: 1, Ordinal: v.Ordinal}))
	for _, w := range []*world{w.restored(), w} {
		for code, want := range map[string]coupon.Outcome{"SPENT": coupon.InvalidAmount, "FRESH": coupon.OK, "DISABLED": coupon.OK} {
			v := w.look(code).View
			if r := w.apply(AppendDelete(w.header(journal.KindDelete, v.Slot, ""), &Delete{Project: 1, Ordinal: v.Ordinal, Untouched: true})); r.Outcome != want {
				t.Errorf("%s: got %v, want %v", code, r.Outcome, want)
			}
		}
	}
}

// Replicas must agree on every guard, whether or not they have indexed the archived records.
func TestEarlyArchiveOutdatesOrderGuards(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	name, customer := []byte("order"), coupon.ID{Slot: 1, Seq: 1}
	details := journal.AppendDetail(nil, journal.TagOrderSource, name)
	w.create("A", 0, tables.Spec{})
	last := w.redeem("A", "", Redeem{Details: details}).Seq
	w.archiveEarly()
	reindexed := w.restored()
	reindexed.s.Reindex(&journal.Record{Kind: journal.KindRedeem, Seq: last, Project: 1, Customer: customer, Details: details})
	for i, s := range []*Shard{w.s, w.restored().s, reindexed.s} {
		for seen, want := range map[uint64]bool{last - 1: false, last: true} {
			got := [...]bool{s.guards.paymentsUnchanged(seen, 1, details), s.guards.orderHistoryHolds(&Header{Seen: seen}, customer), s.guards.orderUnchanged(seen, 1, name), !s.guards.changedSince(seen, 1, name)}
			if got != [...]bool{want, want, want, want} {
				t.Errorf("replica %d, seen %d: %v", i, seen, got)
			}
		}
	}
}

func TestEarlyArchiveCountsWhatASnapshotHolds(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.create("A", 0, tables.Spec{})
	before := w.s.Pressure()
	snapshot, err := w.s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	for _, unfreed := range []int64{before.Records - (tables.ChangeBytes - journal.HeaderBytes), 0} {
		w.archiveEarly()
		w.archiveEarly() // memory is freed by the next entry
		if p := w.s.Pressure(); p.Records != 0 || p.Unfreed != unfreed || p.Permanent != before.Permanent {
			t.Errorf("got %+v after %+v", p, before)
		}
		snapshot.Release()
	}
}

func TestKeyCheckFormat(t *testing.T) {
	t.Parallel()
	cmd := AppendClaim(AppendHeader(nil, &Header{Kind: journal.KindClaim}), &Claim{Project: 1})
	cmd = WithKeyCheck(cmd, 7, &journal.Record{Kind: journal.KindClaim, Seq: 3})
	if err := Verify(cmd); err != nil {
		t.Fatal(err)
	}
	for n := range len(cmd) {
		if err := Verify(cmd[:n]); !errors.Is(err, codec.ErrFormat) {
			t.Errorf("truncated to %d bytes: %v", n, err)
		}
	}
}
