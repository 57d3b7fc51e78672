package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// keyRules records claims and queue messages, which make other commands idempotent.
type keyRules struct {
	gate        *gate
	recorder    *recorder
	decideInner handler // for the command in a message

	clock     *tables.Clock
	budget    *tables.Budget
	campaigns *tables.Campaigns
	receipts  *tables.Receipts

	inner Header
}

// Claim binds an idempotency key to a request before its first change. It is needed when the
// receipt's location depends on the request, as for a generated code. The claim is stored in
// Header.Slot, which depends on the key alone, so a different request gets KeyConflict (P3).
type Claim struct {
	Project  uint32
	Campaign uint32 // 0 for none
}

// claimFreshMillis is the age up to which a claim is replayed without renewal. A claim therefore
// expires at most this long, plus one command lifetime, before the receipts written under it.
const claimFreshMillis = coupon.CommandMillisMax

func (r *Claim) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project, &r.Campaign)
	return c
}

// AppendClaim appends the body to dst.
func AppendClaim(dst []byte, r *Claim) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applyClaim stores one claim per key. A retry renews an old claim, so that a request that succeeds
// hours later still has its key retained for a full day.
func (k *keyRules) applyClaim(h *Header, body []byte, r *Reply) error {
	var q Claim
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil || h.Key.IsZero() {
		return err
	}

	old := k.gate.receipt(h)
	if old == nil {
		old = k.gate.carriedReceipt(h)
	}

	if old != nil {
		err := replayReceipt(old, h, r)
		if err != nil || r.Outcome != coupon.OK || k.clock.Now() < old.Stamp()+claimFreshMillis {
			return err
		}
	}

	var renewed Reply
	if !k.gate.admit(h, k.campaigns.Fence(q.Project, q.Campaign), &renewed) {
		*r = renewed
		return nil
	}

	if k.budget.Full(tables.OverheadMax) {
		if old == nil {
			r.Outcome = coupon.CapacityExceeded
		}

		return nil
	}

	// ---- no declines below this line ----
	rec := k.recorder.begin(h)
	rec.Project, rec.Campaign = q.Project, q.Campaign
	k.receipts.AddClaim(k.recorder.append(h.Slot, rec))
	r.fill(rec)

	return nil
}
