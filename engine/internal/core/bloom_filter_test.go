package core

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without this a flood of guesses costs a look into the map each, or every valid code
// pays for a filter that cannot help it.
func TestBloomFilterActivatesOnMisses(t *testing.T) {
	c, err := NewBloomFilter()
	if err != nil {
		t.Fatal(err)
	}
	never := coupon.Hash{Hi: 1, Lo: 2}
	f := func(found bool, times int, want bool) {
		t.Helper()
		for range times {
			c.Observe(found)
		}
		if got := c.Excludes(never); got != want {
			t.Errorf("after %d more, found %v: denies %v", times, found, got)
		}
	}
	f(false, guessesMax/2, false)
	f(false, 1, true)
	f(false, 10*guessesMax, true)
	f(true, guessesMax/2/guessesPerCode, false)
	f(true, 10*guessesMax, false)
	f(false, guessesMax/2+1, true)
	c.Add(tables.BloomKey(never)) // issued now
	if c.Excludes(never) {
		t.Error("a code that was issued is denied")
	}
}
