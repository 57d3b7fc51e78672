package bootstraptest

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// EachShards makes the test parallel and runs f with the number of logs, which is one.
func EachShards(t *testing.T, f func(t *testing.T, shards int)) {
	t.Helper()
	suite.Parallel(t)
	f(t, 1)
}
