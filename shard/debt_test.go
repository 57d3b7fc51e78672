package shard

import (
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The card has every optional part of an extra block, so a misplaced debt would corrupt one.
func TestCreditsRepayDebtFirst(t *testing.T) {
	t.Parallel()
	seed := suite.Seed(t)
	r := rand.New(rand.NewPCG(seed, seed))
	w := newWorld(t)
	pin := coupon.PIN{Hash: 3, Salt: 4}
	w.create("CARD", 0, tables.Spec{Mask: tables.SpecGift | tables.SpecLimit | tables.SpecInfo, Limit: tables.Unlimited, Currency: money.Points.Numeric(), Info: []byte("info"), PIN: pin})
	ok := func(reply Reply) Reply {
		t.Helper()
		if reply.Outcome != coupon.OK {
			t.Fatalf("outcome %v", reply.Outcome)
		}
		return reply
	}
	var net int64
	var spent []Reply
	var pending []tables.Pending
	for step := range 400 {
		w.now += 1000
		v := w.look("CARD").View
		ok(w.apply(AppendExpire(w.header(journal.KindExpire, v.Slot, ""), &Expire{v.Ordinal})))
		v = w.look("CARD").View
		amount, until := 1+r.Int64N(100), r.Int64N(2)*(w.now+1e9)
		switch op := r.IntN(5); {
		case op == 0:
			ok(w.apply(AppendBalance(w.header(journal.KindBalance, v.Slot, ""), &Balance{Ordinal: v.Ordinal, Project: 1, Amount: amount, Until: until})))
			net += amount
		case op == 1:
			from := w.now + 2500 // between two steps
			ok(w.apply(AppendChangePending(w.header(journal.KindPending, v.Slot, ""), &ChangePending{Ordinal: v.Ordinal, Project: 1, Amount: amount, From: from, Until: until})))
			pending = append(pending, tables.Pending{From: from, Amount: amount})
		case op == 2 && v.Debt == 0:
			reply := w.apply(AppendBalance(w.header(journal.KindBalance, v.Slot, ""), &Balance{Ordinal: v.Ordinal, Project: 1, Amount: 1 - v.Balance, Debt: amount}))
			if reply.Outcome != coupon.InvalidAmount {
				t.Fatalf("debt beside a balance: %v", reply.Outcome)
			}
			ok(w.apply(AppendBalance(w.header(journal.KindBalance, v.Slot, ""), &Balance{Ordinal: v.Ordinal, Project: 1, Amount: -v.Balance, Debt: 2 * amount})))
			net -= v.Balance + 2*amount
		case op == 3 && v.Balance > 0:
			spent = append(spent, ok(w.redeem("CARD", "", Redeem{GiftMax: amount})))
			net -= min(amount, v.Balance)
		case op == 4 && len(spent) > 0:
			ok(w.apply(AppendRollback(w.header(journal.KindRollback, v.Slot, ""), &Rollback{Redemption: spent[0].ID, Project: 1, Amount: RollbackAll})))
			net += spent[0].Applied
			spent = spent[1:]
		}
		for ; len(pending) > 0 && pending[0].From <= w.s.Now(); pending = pending[1:] {
			net += pending[0].Amount
		}
		if step%40 == 0 {
			w = w.restored()
		}
		v = w.look("CARD").View
		if v.Balance != max(net, 0) || v.Debt != max(-net, 0) || v.PIN != pin || string(v.Info) != "info" {
			t.Fatalf("step %d: %+v, want a net value of %d", step, v, net)
		}
	}
}
