package test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without a way back, one start with a clock that is far ahead stands for ever: codes stay
// expired and reservations do not end after the clock was corrected, restarts included.
func TestReplicatedTimeIsTurnedBack(t *testing.T) {
	const leap = 400 * 24 * time.Hour
	w := newWorld(t, 1)
	w.shop().Create("MULTI", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`)
	w.shop().Create("ENDS", fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null},"expiration_date":%q}`,
		instant(epoch+leap.Milliseconds()/2)))
	w.shop().Create("ONE", `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	w.shop().Redeem("MULTI", "")

	w.at(epoch + leap.Milliseconds())
	w.reopen() // a start asks nobody
	if s := w.node.ClockStatus(); s.LeaptSeconds < int64(leap.Seconds())-1 {
		t.Errorf("after the leap: %+v", s)
	}
	w.shop().Declined("ENDS", "", wire.KeyVoucherExpired)
	first, err := w.shop().Try("future", "MULTI", "")
	w.ok(err)
	w.shop().Validate("ONE", `,"session":{"type":"LOCK","key":"ann","ttl":10,"ttl_unit":"SECONDS"}`)

	right := epoch + time.Minute.Milliseconds()
	w.at(right)
	w.reopen()
	if s := w.node.ClockStatus(); s.ReplicatedAheadSeconds < int64(leap.Seconds())-70 {
		t.Errorf("after the correction: %+v", s)
	}
	w.shop().Declined("ENDS", "", wire.KeyVoucherExpired)

	s, err := w.node.AcceptClock(wire.Time(right))
	w.ok(err)
	if !s.Accepted || s.ReplicatedAheadSeconds != 0 || s.TurnedBackSeconds < int64(leap.Seconds())-70 {
		t.Errorf("turned back: %+v", s)
	}
	w.shop().Redeem("ENDS", "")
	if r := w.shop().Redeem("MULTI", ""); int64(r.Date) > right+1000 {
		t.Errorf("redeemed at %v", r.Date)
	}
	if again, err := w.shop().Try("future", "MULTI", ""); err != nil || again.ID != first.ID {
		t.Errorf("the retry of what was redeemed meanwhile: %+v, %v", again, err)
	}
	w.shop().Declined("ONE", "", wire.KeyLockedBySession)
	w.advance(11_000)
	w.shop().Redeem("ONE", "") // the reservation kept its ten seconds, and no more
	if again, err := w.node.AcceptClock(wire.Time(w.clock.UnixMilli())); err != nil || again.Accepted {
		t.Errorf("asked twice: %+v, %v", again, err)
	}
	w.reopen() // from the log, and then from a snapshot
	w.shop().Redeem("ENDS", "")

	// What the wrong time stamped does not stay in memory for 400 days.
	w.advance(coupon.KeyMemoryMillis + 1000)
	w.shop().Redeem("MULTI", "")
	w.archiveAll()
	if n := w.archivedRecords(); n < 5 {
		t.Errorf("%d records are archived", n)
	}
	w.reopen()
	w.shop().Redeem("MULTI", "")
}
