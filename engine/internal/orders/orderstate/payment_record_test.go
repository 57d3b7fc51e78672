package orderstate

import (
	"errors"
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/settlement"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

func TestPaymentRecordRoundTrip(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 1))

	for range 200 {
		want := &Payment{amount: rng.Int64N(money.AmountMax), cash: rng.Int64N(2000) - 1000, Uncaptured: rng.Int64N(1000)}
		for range rng.IntN(5) {
			id := coupon.ID{Slot: uint16(rng.IntN(coupon.Slots)), Seq: rng.Uint64N(1 << 48)}
			want.Uses = append(want.Uses, render.PaidUse{ID: id, Amount: rng.Int64N(money.AmountMax)})
		}

		details := want.appendWithUses(nil, want.Uses)
		if got, err := DecodePayment(&journal.Record{Details: details}); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("payment = %+v (%v), want %+v", got, err, want)
		}

		field := journal.DetailOf(details, journal.TagPayment)
		truncated := journal.AppendDetail(nil, journal.TagPayment, field[:len(field)-1])
		if _, err := DecodePayment(&journal.Record{Details: truncated}); !errors.Is(err, node.ErrHistory) {
			t.Fatalf("error for a truncated payment = %v, want %v", err, node.ErrHistory)
		}
	}
}

func TestRefundIsLimitedToCash(t *testing.T) {
	t.Parallel()

	for cash, want := range map[int64]int64{-1: 0, 499: 499, 500: 500, 501: 500} {
		payment := &Payment{cash: cash}
		order := settlement.Order{Cash: payment.Cash()}

		refund := settlement.Settle(order, order.Without(500, nil)).Cash
		left := payment.Less(refund).Cash()

		if wantLeft := max(cash-500, 0); refund != want || left != wantLeft {
			t.Errorf("cash %d: refund = %d and %d left, want %d and %d", cash, refund, left, want, wantLeft)
		}
	}
}
