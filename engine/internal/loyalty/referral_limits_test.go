package loyalty

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestOneReferralPerRequest(t *testing.T) {
	t.Parallel()
	for _, limits := range []string{"", `,"per_customer":1`} {
		w := newWorld(t, 1)
		codes := w.referrers(limits)
		for i, order := range []string{orderOf("bob", "o"), `,"customer":"cat","order":{"amount":500}`} {
			req, out := new(wire.RedeemRequest), new(wire.RedeemResponse)
			w.OK(req.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"` + codes[0] + `"}],"options":{"application_mode":"PARTIAL"}` + order + `}`)))
			for _, code := range codes[1:] {
				req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: code})
			}
			w.OK(w.Redemption.Redeem(t.Context(), w.Keyed(fmt.Sprint("k", i)), req, out))
			if out.Order.TotalAmount != 450 || len(out.Inapplicable) != 4 {
				t.Errorf("%d to pay and %d codes declined, want 450 and 4", out.Order.TotalAmount, len(out.Inapplicable))
			}
		}
		w.wantActiveRewards(2)
	}
}

func TestOneReferralAcrossConcurrentRequestsAndChanges(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	codes := w.referrers("")
	var winner atomic.Int64
	var requests sync.WaitGroup
	for i, code := range codes {
		requests.Go(func() {
			if _, err := w.Try(code, code, orderOf("bob", "o")); err == nil {
				winner.Store(int64(i))
			} else if bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded {
				t.Error(err)
			}
		})
	}
	requests.Wait()
	w.wantActiveRewards(1)
	first, other := codes[winner.Load()], codes[(winner.Load()+1)%5]
	if !w.Validate(first, orderOf("bob", "o")).Valid {
		t.Error("the order's own code does not validate")
	}
	w.changeOrder("o", `{"order":{"amount":400}}`)
	w.changeOrder("o", `{"order":{"amount":500}}`)
	w.Declined(other, orderOf("bob", "o"), wire.KeyQuantityExceeded)
	w.changeOrder("o", `{"redeemables":[{"object":"voucher","id":"`+other+`"}]}`)
	w.wantActiveRewards(1)
}

func TestOneReferralPerOrderAndFriendInRandomSequences(t *testing.T) {
	t.Parallel()
	r, w := suite.Rand(t), newWorld(t, 1)
	codes := w.referrers(`,"per_customer":1`)
	type use struct{ id, code, friend, order string }
	var active []use
	for step := range 60 {
		next := use{code: codes[r.IntN(5)], friend: fmt.Sprint("f", r.IntN(5)), order: fmt.Sprint("o", r.IntN(8))}
		switch {
		case step == 30:
			w.wantActiveRewards(len(active))
			w.restartFromSnapshot()
		case r.IntN(4) == 0 && len(active) > 0:
			w.rollBack(active[0].id)
			active = active[1:]
		case slices.ContainsFunc(active, func(u use) bool { return u.code == next.code && u.order == next.order }): // a retry
		case slices.ContainsFunc(active, func(u use) bool { return u.friend == next.friend || u.order == next.order }):
			w.Declined(next.code, orderOf(next.friend, next.order), wire.KeyQuantityExceeded)
		default:
			next.id = w.Redeem(next.code, orderOf(next.friend, next.order)).ID
			active = append(active, next)
		}
	}
	w.wantActiveRewards(len(active))
}

func TestOneReferralForMergedFriends(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	codes := w.referrers(`,"per_customer":1`)
	w.Redeem(codes[0], orderOf("guest", "one"))
	w.Customer(`{"source_id":"bob"}`)
	_, err := w.Customers.MergeCustomers(t.Context(), w.Call, "bob", &wire.CustomerMerge{From: "guest"})
	w.OK(err)
	w.Declined(codes[1], orderOf("bob", "two"), wire.KeyQuantityExceeded)
}
