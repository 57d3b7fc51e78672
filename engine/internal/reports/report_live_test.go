package reports

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a second is missing in the chart, is there twice, or has what belongs to another.
func TestLiveRateSeries(t *testing.T) {
	var p rateSeries
	f := func(now, redeemed int64, want ...wire.LiveSecond) {
		t.Helper()
		if got := p.add(now, redeemed, 0); !slices.Equal(got, want) {
			t.Errorf("at %d: %v, want %v", now, got, want)
		}
	}
	s := func(at wire.Time, redeemed int64) wire.LiveSecond {
		return wire.LiveSecond{Time: at, Redeemed: redeemed}
	}
	f(10_000, 50, s(10_000, 0))
	f(10_500, 53, s(10_000, 3))
	f(11_000, 54, s(10_000, 4))
	f(11_500, 60, s(10_000, 4), s(11_000, 6))
	f(14_500, 61, s(10_000, 4), s(11_000, 6), s(12_000, 0), s(13_000, 1)) // a look that was late
	if all := p.add(500_000, 61, 0); len(all) > liveSeconds {
		t.Errorf("%d seconds are kept", len(all))
	}
}

// Without it the time that 99 of 100 redemptions take is that of all since the start.
func TestLiveLatency(t *testing.T) {
	before, now := make([]uint64, len(redemption.StageBuckets)), make([]uint64, len(redemption.StageBuckets))
	f := func(want time.Duration) {
		t.Helper()
		if got := p99Latency(before, now); got != want {
			t.Errorf("%v, want %v", got, want)
		}
	}
	f(0)
	for i := range now {
		before[i], now[i] = 1000, 1000
		if i >= 9 { // within 1.024 ms
			now[i] = 1100
		}
	}
	f(time.Duration(0.99*512e3) + 512*time.Microsecond)
	now[len(now)-1] = 10 // a node has started again
	f(0)
}
