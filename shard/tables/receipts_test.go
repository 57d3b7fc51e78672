package tables

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

func TestReceiptsFindARedemptionByKeyAndOrder(t *testing.T) {
	rollBack := func(s *Set, code Code, redemption *journal.Record) {
		rec := &journal.Record{Kind: journal.KindRollback, Flags: journal.RecordEnd, Ref: redemption.ID}
		s.Journal.Append(rec.Ref.Slot, rec)
		code.StoreRollback(rec)
		s.Receipts.AddRollback(rec)
	}

	tests := []struct {
		name           string
		then           func(s *Set, code Code, redemption *journal.Record)
		byKey, byOrder bool
	}{
		{"last millisecond", func(s *Set, _ Code, _ *journal.Record) { s.Clock.Set(start + coupon.KeyMemoryMillis - 1) }, true, true},
		{"expired", func(s *Set, _ Code, _ *journal.Record) { s.Clock.Set(start + coupon.KeyMemoryMillis) }, false, true},
		{"rolled back", rollBack, false, false},
		{"archived", func(s *Set, _ Code, rec *journal.Record) { s.Journal.Archive(rec.Seq, s.Receipts.Remove) }, false, false},
	}

	for _, test := range tests {
		for _, isInRow := range []bool{true, false} {
			t.Run(fmt.Sprint(test.name, ", in the row: ", isInRow), func(t *testing.T) {
				s := newSet(t)
				code := addCode(s, "A", 0, Spec{})
				redemption := redeem(s, code, "order-1")

				if !isInRow {
					code.AllocateExtra()
				}

				s.Tx.Commit()
				test.then(s, code, redemption)

				for _, s := range andRestored(t, s) {
					code := findCode(s, 1, "A")
					equal(t, "found by key", s.Receipts.OfCode(s.Clock.Now(), code, journal.KindRedeem, redemption.Key) != nil, test.byKey)
					equal(t, "found by order", s.Receipts.OfOrder(code, []byte("order-1"), false) != nil, test.byOrder)
					equal(t, "costs memory", s.Receipts.bytes > 0, test.byOrder && !isInRow)
				}
			})
		}
	}
}
