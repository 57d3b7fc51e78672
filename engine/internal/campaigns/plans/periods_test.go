package plans

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestPeriodsHoldTheRunningContenders(t *testing.T) {
	t.Parallel()

	const now, horizon = 3, 12

	rng := suite.Rand(t)

	for range 200 {
		contenders := make([]*qualification.Contender, rng.IntN(8))
		for i := range contenders {
			contenders[i] = &qualification.Contender{Start: rng.Int64N(horizon), End: rng.Int64N(horizon)}
		}

		got := map[int64][]*qualification.Contender{}

		for p, running := range periodsOf(contenders, now) {
			for at := p.start; at <= horizon && at != p.end; at++ {
				got[at] = append(got[at], running...)
			}
		}

		for at := int64(now); at <= horizon; at++ {
			want := slices.DeleteFunc(slices.Clone(contenders), func(c *qualification.Contender) bool { return !c.RunsAt(at) })
			if !slices.Equal(got[at], want) {
				t.Fatalf("running at %d = %v, want %v", at, got[at], want)
			}
		}
	}
}
