package bootstraptest

import (
	"fmt"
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
