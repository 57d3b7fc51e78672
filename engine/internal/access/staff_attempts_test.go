package access

import (
	"strconv"
	"testing"
)

func TestSignInGuardEvictsOldestLockout(t *testing.T) {
	t.Parallel()
	g := newSignInGuard(func() int64 { return attemptCountersMax })
	for i := range attemptCountersMax {
		g.counts[attemptKey{email: strconv.Itoa(i)}] = failureCount{failures: wrongPasswordsMax, since: int64(i)}
	}
	g.add(attemptKey{email: "new"})
	if _, kept := g.counts[attemptKey{email: "0"}]; kept || len(g.counts) != attemptCountersMax {
		t.Errorf("%d entries, oldest kept: %v", len(g.counts), kept)
	}
}
