package test

import (
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Recovery resumes the refunds and audit entries of the records after RecentStart.
func TestRecoveryCoversRecordsBeforeAnOutage(t *testing.T) {
	w := newWorld(t, 1)
	sale := newArchivedSale(w, 1)
	lastBeforeOutage := w.archivedRecords()

	w.advance(3 * day)
	sale.addSegment()

	if start := w.core.Shards[0].RecentStart(); start >= lastBeforeOutage {
		t.Errorf("recovery starts after record %d, want before %d", start, lastBeforeOutage)
	}
}

func TestRecoveryCoversEarlyArchiveAfterClockCorrection(t *testing.T) {
	w := newWorld(t, 1)
	w.advance(3 * day)
	sale := newArchivedSale(w, 1)
	lastWithWrongClock := w.archivedRecords()

	w.clock.Set(time.UnixMilli(epoch))
	_, err := w.node.AcceptClock(wire.Time(epoch))
	w.ok(err)

	// More records than the margin that recovery reads regardless of their age.
	var shoppers sync.WaitGroup
	for range 42 {
		shoppers.Go(func() {
			for range 100 {
				if _, err := w.shop().Try("", saleCode, ""); err != nil {
					t.Error(err)
				}
			}
		})
	}
	shoppers.Wait()
	sale.addSegment()

	if start := w.core.Shards[0].RecentStart(); start > lastWithWrongClock {
		t.Errorf("recovery starts after record %d, want at most %d", start, lastWithWrongClock)
	}
}
