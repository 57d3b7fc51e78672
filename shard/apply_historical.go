package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Historical redemptions are imported during a migration, so that existing customers do not count
// as new. They bypass the usual checks: the code may be exhausted, expired or deleted. They count
// only for the customer. Card payments are already reflected in the imported balance.
//
// They follow the normal redemption path, including deduplication by key and order, and write a
// KindRedeem record with TagPast. A rollback refunds the customer's use and the card payment.

func (rd *redeemer) applyPast(h *Header, body []byte, r *Reply) error {
	o := &rd.deciding
	if err := decodePast(body, &o.Order, &rd.customerBody); err != nil {
		return err
	}

	o.usesLiveBalance, o.historical = false, true
	defer func() { o.historical = false }()

	return rd.redeem(h, o, len(body), r)
}

// decodePast decodes an Order that has one code, no session and only use counters.
func decodePast(b []byte, r *Order, customer *Customer) error {
	if err := decodeOrder(b, r, customer); err != nil {
		return err
	}

	ok := len(r.Parts) == 1 && r.Name == 0 && r.Session.IsZero() && r.Parts[0].isHistorical()

	for i := range r.Parts[0].Takes {
		t := &r.Parts[0].Takes[i]
		ok = ok && journal.IgnoresAmounts(t.Measure) && !t.Meter.IsZero()
	}

	if !ok {
		return fmt.Errorf("historical redemption: %w", codec.ErrFormat)
	}

	return nil
}

func (p *Part) isHistorical() bool { return journal.HasField(p.Details, journal.TagPast) }

// isHistorical reports whether p consumes no use or balance. Only KindPast and KindReplace may contain
// such parts.
func (o *redemption) isHistorical(p *Part) bool {
	return o.historical || o.replaces != nil && p.isHistorical()
}

// examineHistorical declines codes outside the project and payments by codes that are not cards.
func (o *redemption) examineHistorical() coupon.Outcome {
	p, v := &o.Parts[0], &o.codes[0].view

	switch {
	case !v.Found || v.Project != o.Project:
		return coupon.NotFound
	case p.Gift != 0 && !v.IsGift:
		return coupon.InvalidAmount
	}

	return coupon.OK
}
