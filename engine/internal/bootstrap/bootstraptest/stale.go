package bootstraptest

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/wire"
)

// staleTimeout is ample for a follower to propose a command. No result depends on it.
const staleTimeout = 300 * time.Millisecond

// StableLeader keeps the first node of a cluster its leader, even on a busy machine.
func StableLeader(cfg *bootstrap.Config) { cfg.HeartbeatTimeout = 20 * time.Second }

// RedeemWhileStale sends a request to w, a follower, before it has applied the writes that missed
// makes on another node. That attempt times out, and the result is that of its retry.
func (w *World) RedeemWhileStale(req *wire.RedeemRequest, missed func()) *wire.RedeemResponse {
	w.Helper()

	w.OK(w.Core.Barrier(w.Context(), &w.Call))

	call, response := w.Keyed(w.uniqueKey()), new(wire.RedeemResponse)

	w.Core.Shards[0].State.BetweenEntries(func() {
		missed()

		ctx, cancel := context.WithTimeout(w.Context(), staleTimeout)
		defer cancel()

		err := w.Redemption.Redeem(ctx, call, req, new(wire.RedeemResponse))
		if key, _ := wire.Lookup(KeyOf(err)); key.Family != wire.FamilyRetry && key.Family != wire.FamilyUnknown {
			w.Errorf("error on the stale node = %v, want a timeout", err)
		}
	})

	// The retry must find what the attempt has committed, instead of doing the work that it has omitted.
	w.OK(w.Core.Barrier(w.Context(), &w.Call))
	w.OK(w.Redemption.Redeem(w.Context(), call, req, response))

	return response
}
