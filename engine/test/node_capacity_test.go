package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// The formula must grow with each thing that costs something, and keep a day of
// redemptions whatever it is asked.
func TestCapacityGrowsWithTheLoad(t *testing.T) {
	suite.Parallel(t)
	base := CapacityQuestion{Rate: 100, Codes: 1e6, Hours: 24, Days: 30}
	a := Capacity(base)
	more := func(what string, change func(q *CapacityQuestion)) {
		t.Helper()
		q := base
		change(&q)
		if b := Capacity(q); b.Budget <= a.Budget || b.Resident <= a.Resident || b.Disk <= a.Disk {
			t.Errorf("%s: %+v, without %+v", what, b, a)
		}
	}
	more("rate", func(q *CapacityQuestion) { q.Rate *= 2 })
	more("lines", func(q *CapacityQuestion) { q.Lines = 23 })
	more("codes", func(q *CapacityQuestion) { q.Codes *= 2 })
	more("cards", func(q *CapacityQuestion) { q.Cards = 1e6 })
	more("customers", func(q *CapacityQuestion) { q.Customers = 1e6 })
	more("limits", func(q *CapacityQuestion) { q.Limits = 1e6 })
	more("sessions", func(q *CapacityQuestion) { q.Sessions = 1e5 })
	more("hours", func(q *CapacityQuestion) { q.Hours = 48 })
	short := base
	short.Hours = 1
	if b := Capacity(short); b != a {
		t.Errorf("P3: for an hour %+v, for a day %+v", b, a)
	}
	// 100 a second are 8.64 million a day, of 140 bytes each.
	if got, want := a.Records, int64(8_640_000*140); got != want {
		t.Errorf("a day of redemptions takes %d bytes, want %d", got, want)
	}
}

// What the disk is bought for must hold a day of history.
//
//test:norace
func TestCapacityFormulaMatchesHistory(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("MANY", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	const n = 4000
	for i := range n {
		w.shop().Redeem("MANY", fmt.Sprintf(`,"order":{"amount":5000,"source_id":"order-%09d"}`, i))
	}
	w.advance(day)
	w.archiveAll()
	st := w.core.Shards[0].History.Stats()
	const fixed = 5 * 4096 // groups, and the ends of tables
	got := st.Bytes - fixed
	if want := Capacity(CapacityQuestion{Rate: n / 86400.0}).HistoryDay; got > want*11/10 || got < want*9/10 {
		t.Errorf("%d records take %d bytes on disk, the formula says %d", st.Records, got, want)
	}
}
