package people

import (
	"strconv"
	"testing"
)

func TestSignInGuardEvictsOldestLockout(t *testing.T) {
	t.Parallel()
	g := newSignInGuard(func() int64 { return triesMax })
	for i := range triesMax {
		g.counts[tried{email: strconv.Itoa(i)}] = triedCount{wrong: wrongPasswordsMax, since: int64(i)}
	}
	g.add(tried{email: "new"})
	if _, kept := g.counts[tried{email: "0"}]; kept || len(g.counts) != triesMax {
		t.Errorf("%d entries, oldest kept: %v", len(g.counts), kept)
	}
}
