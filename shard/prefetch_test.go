package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Once records are archived, every redemption has a key check.
func TestPrefetcherReadsRedemptionsWithTrailers(t *testing.T) {
	t.Parallel()

	want := Redeem{Ordinal: 7, Project: 1, Customer: coupon.ID{Slot: 3, Seq: 9}}
	plain := AppendRedeem(AppendHeader(nil, &Header{Kind: journal.KindRedeem}), &want)
	checked := WithKeyCheck(plain, 5, nil)

	for name, cmd := range map[string][]byte{
		"none":          plain,
		"key check":     checked,
		"retired codes": new(carriedCodes).appendTo(plain),
		"both":          new(carriedCodes).appendTo(checked),
	} {
		var p prefetcher
		if _, err := p.read(cmd); err != nil || p.body.Customer != want.Customer {
			t.Errorf("%s: customer = %v with error %v, want %v", name, p.body.Customer, err, want.Customer)
		}
	}
}
