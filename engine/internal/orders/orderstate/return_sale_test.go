package orderstate

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
)

func TestRenumberedReturnNamesItsPredecessor(t *testing.T) {
	t.Parallel()

	for before, want := range map[uint64]uint64{0: 0, 7: 107} {
		totals := ReturnTotals{Before: before}
		rec := journal.Record{Kind: journal.KindReturn, Details: totals.Append(nil)}

		if err := RenumberRecord(&rec, func(seq uint64) uint64 { return seq + 100 }); err != nil {
			t.Fatal(err)
		}

		if got, err := DecodeReturn(&rec); got.Before != want || err != nil {
			t.Errorf("predecessor %d = %d (%v), want %d", before, got.Before, err, want)
		}
	}
}
