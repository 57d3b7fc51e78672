package redemption_test

import (
	"math"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

const shirtOrder = `"order":{"items":[{"product_id":"shirt","price":1000,"quantity":1}]}`

// leaderAndFollower returns two nodes. The follower speculates however slow the machine is.
func leaderAndFollower(t *testing.T) (leader, follower storefront) {
	cluster := bootstraptest.NewCluster(t, 2, bootstraptest.StableLeader)
	leader, follower = storefront{&world{World: cluster.Nodes[0]}}, storefront{&world{World: cluster.Nodes[1]}}

	follower.Core.Freshness.ConfirmedAt.Store(math.MaxInt64)

	return leader, follower
}

// beginRedemption starts a redemption on state that has all earlier writes.
func (s storefront) beginRedemption(fields ...string) *redemption.Redemption {
	s.Helper()
	s.OK(s.Core.Barrier(s.Context(), &s.Call))

	r := s.Redemption.NewRedemption(&s.Call, s.request(fields...))
	s.Cleanup(r.Release)
	s.OK(r.Begin(s.Context()))

	return r
}

// proposeAfter evaluates r, and proposes its command after a write that the evaluation has missed.
func (s storefront) proposeAfter(r *redemption.Redemption, want coupon.Outcome, missed func()) {
	s.Helper()

	_, _, err := r.Decide(s.Context())
	s.OK(err)

	missed()

	reply, err := r.Propose(s.Context())
	s.OK(err)

	if reply.Outcome != want {
		s.Fatalf("outcome = %v, want %v", reply.Outcome, want)
	}

	if done, err := r.Settle(s.Context(), &reply); err != nil || done != (want == coupon.OK) {
		s.Fatalf("Settle = %v, %v after the outcome %v", done, err, want)
	}
}

func (s storefront) requireChannel() {
	const schema = `{"related_object":"redemption","properties":{"channel":{"type":"string","optional":false}}}`

	_, err := s.Campaigns.PutMetadataSchema(s.Context(), s.Call, "", bootstraptest.Decode[wire.MetadataSchemaPut](s, schema))
	s.OK(err)
}

func TestSpeculationMissesNoCatalogChange(t *testing.T) {
	cases := map[string]struct {
		change func(storefront)
		want   string
	}{
		"edited product":  {func(s storefront) { s.putProduct(`{"source_id":"shirt","metadata":{"outlet":"no"}}`) }, coupon.OrderRules.Key()},
		"deleted product": {func(s storefront) { s.OK(s.Campaigns.DeleteProduct(s.Context(), s.Call, "shirt")) }, coupon.OrderRules.Key()},
		"schema":          {storefront.requireChannel, wire.KeyInvalidPayload},
	}

	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			leader, follower := leaderAndFollower(t)

			leader.putProduct(`{"source_id":"shirt","metadata":{"outlet":"yes"}}`)
			code := leader.offer(percentOffOrder(10), leader.rule(`{"name":"product.metadata","property":"outlet","conditions":{"$is":["yes"]}}`))

			r := follower.beginRedemption(withCodes(code), shirtOrder, `"metadata":{"note":1}`)
			follower.proposeAfter(r, coupon.Stale, func() { c.change(leader) })

			_, err := r.Run(t.Context())
			follower.Wants(err, c.want)
		})
	}
}

func TestSpeculationReadsOneCatalogView(t *testing.T) {
	leader, follower := leaderAndFollower(t)
	r := follower.beginRedemption(withCodes(leader.offer(percentOffOrder(10))), shirtOrder, `"metadata":{"note":1}`)

	leader.requireChannel()
	follower.OK(follower.Core.Barrier(t.Context(), &follower.Call))

	_, err := r.Run(t.Context())
	follower.Wants(err, wire.KeyInvalidPayload)
}

func TestSpeculationIsNeverDeclined(t *testing.T) {
	leader, follower := leaderAndFollower(t)
	create := func() { leader.Create("AGAIN", `{"discount":`+percentOffOrder(10)+`}`) }

	create()
	r := follower.beginRedemption(withCodes("AGAIN"), shirtOrder)

	follower.proposeAfter(r, coupon.NotFound, func() {
		leader.OK(leader.Vouchers.DeleteVoucher(t.Context(), leader.Call, "AGAIN"))
		create()
	})

	_, err := r.Run(t.Context())
	follower.OK(err)
}

func TestOnlyStrictFencesRejectASecondAttempt(t *testing.T) {
	leader, follower := leaderAndFollower(t)
	addProduct := func() { leader.putProduct(`{"source_id":"` + leader.newName() + `"}`) }

	r := follower.beginRedemption(withCodes(leader.offer(percentOffOrder(10))), shirtOrder)

	follower.proposeAfter(r, coupon.Stale, addProduct)
	follower.proposeAfter(r, coupon.Stale, func() {
		_, err := leader.Collection(`{"name":"shirts","type":"AUTO_UPDATE","filter":{"name":{"conditions":{"$is":["Shirt"]}}}}`)
		leader.OK(err)
	})
	follower.proposeAfter(r, coupon.OK, addProduct)
}

func TestBatchWaitsForFencesOnlyAtItsEnd(t *testing.T) {
	leader, follower := leaderAndFollower(t)
	project, state := leader.Call.Caller.Project, follower.Core.Shards[0].State
	item := wire.BatchItem{RedeemRequest: *follower.request(withCodes(leader.offer(percentOffOrder(10))), shirtOrder)}

	unfenced := &catalog.PutDocument{Project: project, Kind: catalog.DocumentProduct, Body: []byte("{}")}
	_, err := leader.Core.Change(t.Context(), catalog.Header{NotAfter: leader.Core.NotAfter()}, unfenced)
	leader.OK(err)

	owed, _ := leader.Core.Catalog.View().SoftFence(project)

	ctx, err := follower.Core.BeginRequest(t.Context(), &follower.Call)
	follower.OK(err)

	batch := &wire.BatchRequest{Redemptions: []wire.BatchItem{item}}
	follower.OK(follower.Redemption.RedeemBatch(ctx, follower.Call, batch, new(wire.BatchResponse)))

	if state.SoftFence(project) >= owed {
		t.Error("an item waited for the fence")
	}

	follower.OK(follower.Core.EndRequest(ctx, &follower.Call, nil))

	if got := state.SoftFence(project); got != owed {
		t.Errorf("fence at the end = %d, want %d", got, owed)
	}
}

func TestSingleServerDoesNotFenceProducts(t *testing.T) {
	newStorefront(t).wantNoFenceForAProduct()
}

func (s storefront) wantNoFenceForAProduct() {
	s.Helper()

	state := s.Core.Shards[0].State
	before := state.SoftFence(s.Call.Caller.Project)

	s.putProduct(`{"source_id":"shirt"}`)

	if after := state.SoftFence(s.Call.Caller.Project); after != before {
		s.Errorf("fence = %d, want %d", after, before)
	}
}
