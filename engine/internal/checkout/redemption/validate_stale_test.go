package redemption_test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestOnlyValidationsWithoutASessionAreStale(t *testing.T) {
	const automatic = `"options":{"automatic_promotions":true}`

	cluster := bootstraptest.NewCluster(t, 3, bootstraptest.StableLeader)
	leader, follower := storefront{&world{World: cluster.Nodes[0]}}, storefront{&world{World: cluster.Nodes[2]}}

	leader.promotion("sale", percentOffOrder(20))
	code := leader.offer(amountOffOrder(100))
	leader.Create("BRIEF", `{"discount":`+amountOffOrder(100)+`,"expiration_date":"`+leader.Clock.Now().Add(time.Minute).Format(time.RFC3339)+`"}`)
	follower.OK(follower.Core.Barrier(t.Context(), &follower.Call))

	cluster.Net.Isolate("c", "a", "b")
	defer cluster.Net.Heal()

	leader.disable("sale")
	cluster.Advance(2 * time.Minute)

	follower.Call.Stale = true
	follower.price(800, automatic, shirtOrder)
	follower.price(900, withCodes(code), shirtOrder)

	for declined, want := range map[string]string{"BRIEF": wire.KeyVoucherExpired, "UNKNOWN": wire.KeyNotFound} {
		if got := follower.Validate(declined, ","+shirtOrder).Redeemables[0].Result.Error; got == nil || got.Key != want {
			t.Errorf("decline of %s = %v, want %s", declined, got, want)
		}
	}

	// A decline writes nothing, so only the barrier makes these wait.
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()

	reservation := follower.request(withCodes("UNKNOWN"), shirtOrder, `"session":{"type":"LOCK"}`)
	follower.Wants(follower.Redemption.Validate(ctx, follower.Call, reservation, new(wire.ValidationResponse)), wire.KeyUnavailable)

	redemption := follower.request(withCodes("UNKNOWN"), shirtOrder)
	follower.Wants(follower.Redemption.Redeem(ctx, follower.Call, redemption, new(wire.RedeemResponse)), wire.KeyUnavailable)
}
