package test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Power may go at any file operation of the whole node, logs, snapshots, secret,
// views, spools: what was acknowledged is there once and answers its key as
// before, no limit is exceeded, jobs go on, and the views say what the journals
// say (P2 to P5).
//
// A point costs about 0.2 s of one core, most of it opening. So
// there are two families of disks, beside each other.
//
//test:norace
func TestCrashAtAnyFileOperation(t *testing.T) {
	suite.Parallel(t)
	rng, points := suite.Rand(t), suite.CrashPoints(t)
	for family := range uint64(2) {
		mine := rand.New(rand.NewPCG(rng.Uint64(), family))
		t.Run(fmt.Sprintf("family=%d", family), func(t *testing.T) {
			t.Parallel()
			crashes(t, mine, (points+int(family))/2)
		})
	}
}
