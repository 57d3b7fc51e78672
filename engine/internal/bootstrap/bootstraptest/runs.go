package bootstraptest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// LogCounts returns the numbers of Raft logs to test with. New directories have one log. The full
// size adds the four logs of older directories, where an operation may take several commands.
func LogCounts() []int { return suite.Size([]int{1}, []int{1, 4}) }

// EachShards makes the test parallel and runs f once for each of LogCounts.
func EachShards(t *testing.T, f func(t *testing.T, shards int)) {
	t.Helper()
	suite.Parallel(t)
	for _, n := range LogCounts() {
		t.Run(fmt.Sprintf("shards=%d", n), func(t *testing.T) { f(t, n) })
	}
}

// Seeded prints its seed, and takes one from SCRIP_SEED.
func Seeded(t *testing.T) *rand.Rand {
	t.Helper()
	seed := rand.Uint64()
	if s := os.Getenv("SCRIP_SEED"); s != "" {
		n, err := strconv.ParseUint(s, 10, 64)
		if err != nil {
			t.Fatalf("SCRIP_SEED=%q: %v", s, err)
		}
		seed = n
	}
	t.Logf("SCRIP_SEED=%d", seed)
	return rand.New(rand.NewPCG(seed, seed))
}
