package plans

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// dailyDealsCost returns the bytes allocated by a preview of one storewide promotion a day.
func (s *teaShop) dailyDealsCost(days int) uint64 {
	file := []byte("id,type,value,products,start_date,expiration_date\n")

	for i := range days {
		day := time.Date(2080, 1, 1+i, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		file = fmt.Appendf(file, "D%d,percent_off,10,*,%s,%s\n", i, day, day)
	}

	var before, after runtime.MemStats

	runtime.ReadMemStats(&before)
	plan := s.preview(string(file))
	runtime.ReadMemStats(&after)

	s.wantCounts(plan, wire.PlanCounts{New: int64(days)})
	s.wantOverlaps(plan)

	return after.TotalAlloc - before.TotalAlloc
}

//test:norace
func TestPreviewCostIsLinearInDates(t *testing.T) {
	suite.Serial(t)

	s := newTeaShop(t)
	for i := range 50 {
		s.Product(fmt.Sprintf(`{"source_id":"p%d","price":1000}`, i))
	}

	if few, many := s.dailyDealsCost(50), s.dailyDealsCost(500); many > 15*few {
		t.Errorf("500 days allocate %d bytes, want at most 15 times the %d of 50 days", many, few)
	}
}
