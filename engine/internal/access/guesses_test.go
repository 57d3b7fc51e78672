package access

import (
	"log/slog"
	"net/netip"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
)

// Without this somebody with many addresses takes the server's memory.
func TestBruteForceTrackingIsBounded(t *testing.T) {
	now := int64(1)
	var input strings.Builder
	g := newGuesses(nil, slog.New(slog.NewTextHandler(&input, nil)), func() int64 { return now })
	c := &core.Call{Caller: core.Caller{Project: 1, Key: 1}}
	from := func(i int) *core.Call {
		addr := netip.AddrFrom4([4]byte{10, byte(i >> 16), byte(i >> 8), byte(i)})
		core.CallerState(&c.Caller).Shopper = &core.CheckedShopper{BruteForceKey: core.BruteForceKey{Project: 1, Network: netip.PrefixFrom(addr, 32)}}
		return c
	}
	for i := range domain.WrongGuessesMax {
		g.record(from(0), "key_1", uint64(i))
	}
	for i := range guessersMax + 1000 {
		g.record(from(i+1), "key_1", 7)
	}
	if len(g.guessers) != guessersMax {
		t.Errorf("%d are remembered", len(g.guessers))
	}
	if g.admit(from(0)) == nil {
		t.Error("one who is stopped was forgotten for the sake of others")
	}
	if n := strings.Count(input.String(), "high rate of invalid codes"); n != 1 {
		t.Errorf("%d alarms for one key: %s", n, input.String())
	}
}
