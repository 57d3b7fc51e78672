package shard

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

const selectionSlot = 7

func emptyOrder() *Order {
	details := journal.AppendDetail(nil, journal.TagOrderSource, []byte("o"))

	return &Order{Project: 1, Amount: 100, Anchor: journal.NoCode, Name: NameOf(coupon.Hash{Lo: 1}), Details: journal.AppendDetail(details, journal.TagAutomatic, []byte{0})}
}

// afterSale returns a rollback, return or replacement of an empty selection.
func (w *world) afterSale(kind journal.Kind, selection Rollback, seen uint64) []byte {
	header, named := w.guardedHeader(kind, selectionSlot, 0, seen), []Rollback{selection}
	if kind == journal.KindReplace {
		return AppendReplace(header, &Replace{Order: *emptyOrder(), Empty: named, BackUntil: tables.AlwaysUntil})
	}

	return AppendReversal(header, &Reversal{Parent: selection.Redemption, Project: 1, Archived: selection.Archived, Goods: kind == journal.KindReturn, Empty: named})
}

func (w *world) wantOutcome(name string, cmd []byte, want coupon.Outcome) {
	w.t.Helper()

	if got := w.apply(cmd).Outcome; got != want {
		w.t.Errorf("%s: outcome = %v, want %v", name, got, want)
	}
}

func TestEmptySelectionGuardsItsOrder(t *testing.T) {
	t.Parallel()
	w := newWorld(t)

	selection := AppendOrder(w.guardedHeader(journal.KindOrder, selectionSlot, FlagPaid, 0), emptyOrder())
	rec := w.commits(selection)
	w.commits(w.afterSale(journal.KindReturn, rollbackOf(rec), rec.Seq))

	for _, w := range []*world{w, w.restored()} {
		w.wantOutcome("concurrent selection", selection, coupon.Reevaluate)
		w.wantOutcome("change that missed the return", w.afterSale(journal.KindReplace, rollbackOf(rec), rec.Seq), coupon.LookAgain)
	}
}

func TestEmptySelectionEndsOnce(t *testing.T) {
	t.Parallel()

	for _, ending := range []journal.Kind{journal.KindOrderRollback, journal.KindReplace} {
		t.Run(ending.String(), func(t *testing.T) {
			w := newWorld(t)
			rec := w.commits(AppendOrder(w.header(journal.KindOrder, selectionSlot, ""), emptyOrder()))
			named := rollbackOf(rec)
			result := w.commits(w.afterSale(ending, named, rec.Seq))

			var end journal.Record
			if !w.s.NewestReversal(journal.KindRollback, rec.ID, &end) {
				t.Fatal("the selection has no rollback")
			}
			if by, _ := end.Replaced(); (by.By == result.ID) != (ending == journal.KindReplace) {
				t.Errorf("replaced by %v, after a command that wrote %v", by.By, result.ID)
			}

			check := func(w *world, state string) {
				for kind, want := range map[journal.Kind]coupon.Outcome{
					journal.KindOrderRollback: coupon.AlreadyRolledBack,
					journal.KindReturn:        coupon.AlreadyRolledBack,
					journal.KindReplace:       coupon.LookAgain,
				} {
					w.wantOutcome(fmt.Sprint(state, ", later ", kind), w.afterSale(kind, named, w.s.LastSeq()), want)
					w.wantOutcome(fmt.Sprint(state, ", concurrent ", kind), w.afterSale(kind, named, rec.Seq), coupon.LookAgain)
				}
			}

			check(w, "in memory")
			check(w.restored(), "restored")

			w.archiveEarly()
			named.Back = journal.AppendArchived(nil, &end)
			check(w, "archived")
		})
	}
}

func TestReplaceEncodesEveryRetainedPart(t *testing.T) {
	t.Parallel()

	for n := range coupon.OrderRedemptionsMax + 1 {
		sent := Replace{Order: *emptyOrder(), Was: []Rollback{{Amount: RollbackAll}}}
		for i := range n {
			sent.Order.Parts = append(sent.Order.Parts, Part{Ordinal: uint32(i), Keeps: (i+n)%3 == 0})
		}

		var got Replace
		if err := decodeReplace(AppendReplace(nil, &sent), &got, &got.Order, new(Customer)); err != nil {
			t.Fatalf("%d parts: %v", n, err)
		}

		for i, want := range sent.Order.Parts {
			if got.Order.Parts[i].Keeps != want.Keeps {
				t.Fatalf("part %d of %d: keeps = %t, want %t", i, n, !want.Keeps, want.Keeps)
			}
		}
	}
}
