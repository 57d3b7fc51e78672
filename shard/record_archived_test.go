package shard

import (
	"bytes"
	"encoding/binary"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// guardedHeader returns the header of a command whose proposer has read the journal up to seen.
func (w *world) guardedHeader(kind journal.Kind, slot, flags uint16, seen uint64) []byte {
	return AppendHeader(nil, &Header{Kind: kind, Flags: flags | FlagOrderGuard, Slot: slot, Seen: seen, Epoch: 1,
		NotAfter: w.now + 10_000, CatalogIndex: 100, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil})
}

// commits applies a command that must succeed, and returns its record.
func (w *world) commits(cmd []byte) *journal.Record {
	w.t.Helper()

	rec := new(journal.Record)
	if r := w.apply(cmd); r.Outcome != coupon.OK || !w.s.Record(r.Seq, rec) {
		w.t.Fatalf("outcome = %v, want a record", r.Outcome)
	}

	return rec
}

func rollbackOf(rec *journal.Record) Rollback {
	return Rollback{Redemption: rec.ID, Project: 1, Amount: RollbackAll, Archived: journal.AppendArchived(nil, rec)}
}

func TestArchivedRollbackRefundsOrderAmountWithoutFreeItems(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: tables.Unlimited})
	code := w.create("GIFT", 1, tables.Spec{})

	// Each order is 50.00 and a free item for 20.00.
	budget := []Take{{Meter: w.hash("budget"), Measure: journal.MeasureOrder, Scope: ScopeCampaign, Limit: 100_000, Until: tables.AlwaysUntil}}
	part := Part{Slot: code.Slot, Ordinal: code.Ordinal, Campaign: 1, Applied: 2000, Takes: budget,
		Details: journal.AppendDetail(nil, journal.TagAdded, binary.AppendUvarint(nil, 2000))}
	order := AppendOrder(w.header(journal.KindOrder, code.Slot, ""), &Order{Project: 1, Amount: 7000, Anchor: code.Ordinal, Parts: []Part{part}})

	w.commits(order)
	rollback := rollbackOf(w.commits(order))
	w.archiveEarly()
	w.commits(AppendRollback(w.guardedHeader(journal.KindRollback, code.Slot, 0, w.s.LastSeq()), &rollback))

	if used := w.s.LookTakes(nil, 1, budget, coupon.ID{}, coupon.Hash{})[0].Used; used != 5000 {
		t.Errorf("used = %d, want 5000", used)
	}
}

func TestArchivedReturnConflictsWithNewRedemption(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	code := w.create("TEN", 0, tables.Spec{Mask: tables.SpecLimit, Limit: 5})
	redeem := AppendRedeem(w.header(journal.KindRedeem, code.Slot, ""), &Redeem{Project: 1, Ordinal: code.Ordinal, Order: 100, Discount: 10, Applied: 10,
		Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte("o"))})

	share := rollbackOf(w.commits(redeem))
	share.Amount = 5
	w.archiveEarly()

	header := w.guardedHeader(journal.KindReturn, code.Slot, FlagWhole, w.s.LastSeq())
	w.commits(redeem)

	r := w.apply(AppendReversal(header, &Reversal{Parent: share.Redemption, Project: 1, Goods: true, Children: []Rollback{share}}))
	if r.Outcome != coupon.LookAgain {
		t.Errorf("outcome = %v, want %v", r.Outcome, coupon.LookAgain)
	}
}

// Older nodes stop at a command that exceeds ArchivedBytesMax.
func TestLargestArchivedRedemptionFitsInCommand(t *testing.T) {
	t.Parallel()

	var spent journal.Lots
	for day := range int64(journal.LotsMax) {
		spent = spent.With(1<<45+day, money.AmountMax/journal.LotsMax)
	}

	details := journal.AppendLots(nil, spent)
	for tag, size := range map[journal.Tag]int{
		journal.TagOrderSource: coupon.SourceIDBytesMax,
		journal.TagTakes:       journal.TakesMax * (journal.UsageBytes + journal.UsageCustomerBytes),
		journal.TagPast:        binary.MaxVarintLen64,
		journal.TagAdded:       binary.MaxVarintLen64,
		journal.TagUnits:       binary.MaxVarintLen64,
	} {
		details = journal.AppendDetail(details, tag, bytes.Repeat([]byte{1}, size))
	}

	const numbers = 14 * binary.MaxVarintLen64
	if size := len(journal.AppendArchived(nil, &journal.Record{Details: details})) + numbers; size > journal.ArchivedBytesMax {
		t.Errorf("size = %d, want at most %d", size, journal.ArchivedBytesMax)
	}
}
