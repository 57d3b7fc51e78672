package shard

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A coupon that two replicas decide differently, a retry that counts twice, a
// receipt that is lost by a restart, a snapshot that mixes two moments: each shows
// here as two machines and a model that disagree.
//
//test:norace
func TestModel(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) { modelOfAllKinds(t, newPair(t)) })
}

func modelOfAllKinds(t *rapid.T, p *pair) {
	defer p.close()
	p.gen = newGenerator(t, p.m)
	p.gen.record = p.record
	for _, c := range p.gen.campaigns() {
		p.run(modelStart, c)
	}
	p.live(rapid.IntRange(1, 60).Draw(t, "steps"))
}

// A stack that is counted in part, a limit that is oversold or loses its last unit, a
// reservation that outlives its time or blocks its own order: each shows here as a sum
// that is not what happened.
//
//test:norace
func TestModelOfOrders(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) { modelOfOrders(t, newPair(t)) })
}

func modelOfOrders(t *rapid.T, p *pair) {
	defer p.close()
	p.gen = newGenerator(t, p.m)
	p.gen.record = p.record
	p.gen.kinds = []journal.Kind{journal.KindOrder, journal.KindOrder, journal.KindOrder, journal.KindOrder, journal.KindOrder, journal.KindOrder, journal.KindRedeem, journal.KindRelease,
		journal.KindOrderRollback, journal.KindReturn, journal.KindReturn, journal.KindReturn, journal.KindRollback, journal.KindRollback, journal.KindBalance, journal.KindDelete, journal.KindEnable, journal.KindForget}
	p.gen.later = []int64{0, 0, 0, 1, 500, 999, 1000, -1000, dayMillis / 2, dayMillis}
	p.gen.calm = true
	for _, c := range p.gen.campaigns() {
		p.run(modelStart, c)
	}
	for _, name := range []string{"ann", "bob"} {
		q := Customer{Project: 1, Source: p.gen.secret.Hash("b", coupon.DomainCustomer, []byte(name))}
		p.run(modelStart, &command{Header{Kind: journal.KindCustomer, Slot: q.Source.Slot(), Epoch: 1, NotAfter: tables.AlwaysUntil}, &q})
	}
	for i, campaign := range []uint32{1, 2, 3, 3, 0, 2} {
		n := tables.NewCode{Hash: p.gen.hash(1, string(rune('a'+i))), Issued: []byte{byte('a' + i)}}
		if campaign == 0 {
			n.Spec = tables.Spec{Mask: tables.SpecLimit, Limit: 3}
		}
		h := Header{Slot: n.Hash.Slot(), Kind: journal.KindCreate, Epoch: 1, NotAfter: tables.AlwaysUntil, CatalogIndex: 200, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil}
		p.run(modelStart, &command{h, &Create{Project: 1, Campaign: campaign, Rules: testRules, Code: n}})
	}
	p.live(rapid.IntRange(1, 60).Draw(t, "steps"))
}

// A guest who buys a second time after logging in, a customer who is merged and starts at
// zero, a name that outlives the forgetting: each shows here as a count that differs.
//
//test:norace
func TestModelOfCustomers(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(rt *rapid.T) {
		w := &script{world: newWorld(t)}
		p := &people{t: rt, w: w, quiet: w.s, moved: modelShard(movedShards)}
		defer func() { p.moved.Close() }()
		p.run(journal.KindCampaign, 0, &tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited, PerCustomer: 2})
		for _, code := range []string{"a", "b"} {
			p.run(journal.KindCreate, w.hash(code).Slot(), &Create{Project: 1, Campaign: 1, Rules: testRules, Code: tables.NewCode{Hash: w.hash(code), Issued: []byte(code)}})
		}
		for len(p.all) == 0 {
			p.create()
		}
		steps := []func(){p.create, p.change, p.change, p.redeem, p.redeem, p.redeem, p.rollback, p.snapshot, p.forget}
		for range rapid.IntRange(1, 40).Draw(rt, "steps") {
			rapid.SampledFrom(steps).Draw(rt, "step")()
			p.compare()
		}
	})
}

// Points that are spent after their end, that end twice, or that come back without one: each
// shows here as a balance or a lot that differs.
//
//test:norace
func TestModelOfPoints(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		p := &pair{t: t, quiet: modelShard(quietShards), moved: modelShard(movedShards), m: newModel()}
		defer func() { p.quiet.Close(); p.moved.Close() }()
		p.gen = newGenerator(t, p.m)
		p.gen.record = p.record
		p.gen.kinds = []journal.Kind{journal.KindBalance, journal.KindBalance, journal.KindBalance, journal.KindRedeem, journal.KindOrder, journal.KindOrder, journal.KindOrder, journal.KindRollback, journal.KindRollback,
			journal.KindRollback, journal.KindOrderRollback, journal.KindReturn, journal.KindExpire, journal.KindPending, journal.KindPending, journal.KindPending, journal.KindUpdate, journal.KindRelease}
		p.gen.later = []int64{0, 0, 0, 1, 500, 999, 1000, -1000, dayMillis / 2, dayMillis}
		p.gen.calm = true
		for i := range 3 {
			n := tables.NewCode{Hash: p.gen.hash(1, string(rune('a'+i))), Issued: []byte{byte('a' + i)},
				Spec: tables.Spec{Mask: tables.SpecGift | tables.SpecLimit, Gift: int64(20 * i), Currency: modelPoints, Limit: tables.Unlimited}}
			h := Header{Slot: n.Hash.Slot(), Kind: journal.KindCreate, Epoch: 1, NotAfter: tables.AlwaysUntil, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil}
			p.run(modelStart, &command{h, &Create{Project: 1, Rules: testRules, Code: n}})
		}
		p.live(rapid.IntRange(1, 60).Draw(t, "steps"))
	})
}
