package bench

import (
	"math/rand/v2"
	"testing"

	"go.uber.org/goleak"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without this a loop or a caller that outlives its run would keep a core from
// whatever is measured next.
func TestMain(m *testing.M) {
	suite.Configure(m)
	goleak.VerifyTestMain(m,
		// fasthttp keeps one clock for the whole process, and the sweeper of its
		// worker pool looks every ten seconds whether it is to stop.
		goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.updateServerDate.func1"),
		goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.(*workerPool).Start.func2"))
}

// seeded prints its seed, and takes one from SCRIP_SEED.
func seeded(t *testing.T) (*rand.Rand, uint64) {
	t.Helper()
	seed := suite.Seed(t)
	return rand.New(rand.NewPCG(seed, seed)), seed
}
