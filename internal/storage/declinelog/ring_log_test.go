package declinelog

import (
	"bytes"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/wire"
)

func (b *book) decline(op Operation, customer uint64, order string) {
	b.Note(Refusal{Operation: op, Key: wire.KeyQuantityExceeded, Project: 1, Campaign: 2, Code: "SUMMER-1234", CodeHash: 1 << 63,
		Voucher: coupon.ID{Slot: 3, Seq: 4}, Customer: coupon.ID{Seq: customer}, Order: order, RequestID: "request",
		Scope: wire.ScopePerCode, Cause: wire.CauseRule, Rule: 5, Branch: 6})
}

func (b *book) records() Recent {
	return b.Recent(&RecentQuery{Project: 1, CodeHash: 1 << 63, WithValidations: true, Limit: 100})
}

func (b *book) ringFile() []byte {
	b.t.Helper()
	data, err := durable.ReadFile(b.fs, b.ringLog.path)
	if err != nil {
		b.t.Fatal(err)
	}
	return data
}

func TestRecordsSurviveRestarts(t *testing.T) {
	t.Parallel()
	rng, b := suite.Rand(t), newBook(t)
	for i := range 500 {
		b.clock.Advance(time.Second)
		b.decline(Operation(1+rng.IntN(2)), rng.Uint64N(4), strconv.Itoa(i))
		switch rng.IntN(20) {
		case 0, 1:
			b.flush()
		case 2:
			if err := b.Erase(func(id coupon.ID) bool { return id.Seq == 1 }); err != nil {
				t.Fatal(err)
			}
		case 3:
			want := b.records()
			b.flush() // and no Close, as when the process is killed
			b = openBook(t, b.fs, b.clock)
			if got := b.records(); !slices.Equal(got.Records, want.Records) || got.Since != epoch {
				t.Fatalf("got %+v, want %+v", got, want)
			}
		}
	}
}

func TestValidationsHaveTheirOwnRing(t *testing.T) {
	t.Parallel()
	b := newBook(t)
	b.decline(Redemption, 1, "redemption")
	for range 9 {
		b.decline(Validation, 1, "validation")
		b.decline(Validation, 0, "anonymous")
	}
	if got := b.records(); got.Total != 9 || got.Dropped != 1 || got.Records[0].Order != "validation" || !got.Records[0].Validation {
		t.Errorf("with validations: %+v", got)
	}
	if got := b.Recent(&RecentQuery{Project: 1, Limit: 9}); got.Total != 1 || got.Dropped != 0 {
		t.Errorf("without validations: %+v", got)
	}
}

func TestEraseRemovesRecordsFromDisk(t *testing.T) {
	t.Parallel()
	for _, later := range []int{1, 8} { // 8 evicts the record from memory first
		b := newBook(t)
		b.decline(Validation, 1, "private")
		b.flush()
		for range later {
			b.decline(Validation, 2, "other")
		}
		if err := b.Erase(func(id coupon.ID) bool { return id.Seq == 1 }); err != nil {
			t.Fatal(err)
		}
		b = openBook(t, b.fs.CrashClone(vfs.CrashCloneCfg{}), b.clock)
		if bytes.Contains(b.ringFile(), []byte("private")) || b.records().Total != later {
			t.Errorf("%d later records: %q", later, b.ringFile())
		}
	}
}

func TestRingLogIsBounded(t *testing.T) {
	t.Parallel()
	b := newBook(t)
	for range 20 {
		b.decline(Redemption, 1, "order")
		b.flush()
	}
	b.ringLog.appended = ringLogGrowthMax
	b.flush()
	if n := bytes.Count(b.ringFile(), []byte("order")); n != 8 {
		t.Errorf("%d records after compaction, want 8", n)
	}
	b.clock.Advance((RetentionDays*24 + 1) * time.Hour)
	b.flush()
	if bytes.Contains(b.ringFile(), []byte("order")) || b.records().Total != 0 {
		t.Errorf("expired records remain: %+v", b.records())
	}
}

func TestTornRingLogKeepsEarlierRecords(t *testing.T) {
	t.Parallel()
	b := newBook(t)
	b.decline(Redemption, 1, "first")
	b.decline(Redemption, 1, "torn")
	b.close()
	spoil(t, b.fs, b.ringLog.path, func(data []byte) []byte { return data[:len(data)-1] })
	b = openBook(t, b.fs, b.clock)
	b.decline(Redemption, 1, "last")
	b.close()
	if got := openBook(t, b.fs, b.clock).records().Records; len(got) != 2 || got[0].Order != "last" || got[1].Order != "first" {
		t.Errorf("%+v", got)
	}
}
