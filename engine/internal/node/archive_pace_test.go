package node

import (
	"testing"

	"github.com/scrip-engine/scrip/shard/tables"
)

func TestSegmentRestsOnlyAheadOfSchedule(t *testing.T) {
	t.Parallel()

	const room = 1600 // so the margin ends at 1100

	for name, tc := range map[string]struct {
		startBytes, bytes int64
		current           uint64
		want              bool
	}{
		"at the start":                    {800, 800, 100, true},
		"half of the records":             {800, 889, 150, true},
		"half of the records, but late":   {800, 891, 150, false},
		"indexes":                         {800, 1099, 200, true},
		"indexes, but the margin is used": {800, 1100, 200, false},
		"started without a margin":        {1100, 1000, 150, false},
		"records were evicted":            {800, 700, 100, true},
	} {
		schedule := segmentSchedule{first: 100, last: 200, current: tc.current, startBytes: tc.startBytes}

		if got := schedule.isAhead(tables.Pressure{Room: room, Records: tc.bytes}); got != tc.want {
			t.Errorf("%s: ahead = %t, want %t", name, got, tc.want)
		}
	}
}
