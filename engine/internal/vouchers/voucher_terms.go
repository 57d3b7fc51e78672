package vouchers

import (
	"bytes"
	"fmt"
	"reflect"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Clients send whole codes back, so a stale copy could silently undo another change. A request with
// updated_at or created_at counts as a copy, and a stale one cannot change the terms of redemption.

// guardedFields are those terms. Descriptive fields can be updated from a copy of any age.
const guardedFields = shard.Terms | shard.SpecFrom | shard.SpecUntil | shard.SpecHolder | shard.SpecHolderOnly | shard.SpecDisabled

// compileTermsUpdate compiles changes to a code's discount and limits.
func (svc *Service) compileTermsUpdate(c *core.Call, now *wire.Voucher, req *wire.VoucherUpdate, q *shard.Update) error {
	if d := req.Discount; d != nil {
		if now.Type != wire.VoucherDiscount && !JSONContains(now.Discount, d) {
			return core.Field(c, wire.KeyInvalidVoucher, "discount", "is not allowed for a "+now.Type)
		}
		b, err := svc.PatchDiscount(c, now.Discount, d, "", wire.KeyInvalidVoucher)
		if err != nil {
			return err
		}
		if campaign, ok := svc.core.Catalog.View().CampaignByRef(c.Caller.Project, now.CampaignID); ok {
			if err := domain.CheckBundleFits(c, wire.KeyInvalidVoucher, "discount.bundle", b, campaign.Limits); err != nil {
				return err
			}
		}
		if b != nil {
			q.Set.Mask |= shard.SpecDiscount
			q.Set.Discount = b
		}
	}
	limit, perCustomer, err := EditLimits(c, wire.KeyInvalidVoucher, "", now.Redemption.Quantity, now.Redemption.PerCustomer, req.Redemption)
	if limit.Set {
		q.Set.Mask |= shard.SpecLimit
		q.Set.Limit = limit.Value
	}
	if perCustomer.Set {
		q.Set.Mask |= shard.SpecPerCustomer
		q.Set.PerCustomer = perCustomer.Value
	}
	return err
}

// EditLimits returns the limits that an update changes, in the shard's encoding.
func EditLimits(c *core.Call, key, path string, quantity, each wire.Opt[int64], w wire.RedemptionLimitEdit) (limit, perCustomer wire.Opt[int64], err error) {
	if n := w.Quantity; n.Set && (n.Null != quantity.Null || n.Value != quantity.Value) {
		limit = wire.Some(n.Or(shard.Unlimited))
		if !n.Null && n.Value < 1 {
			return limit, perCustomer, core.Field(c, key, path+"redemption.quantity", "must be at least 1, or null for no limit; to block all uses, disable the code")
		}
	}
	switch n := w.PerCustomer; {
	case n.Set && !n.Null && n.Value < 1:
		return limit, perCustomer, core.Field(c, key, path+"redemption.per_customer", "must be at least 1, or null for no limit")
	case n.Set && n.Or(0) != each.Or(0):
		perCustomer = wire.Some(n.Or(0))
	}
	return limit, perCustomer, domain.CheckLimits(c, key, path, limit.Or(1), perCustomer.Or(0))
}

// changesOf returns the fields whose values q changes.
func changesOf(q *shard.Update, code *shard.CodeView) (changed shard.SpecMask) {
	own := code.Mask
	if code.Disabled {
		own |= shard.SpecDisabled
	}
	changed = q.Clear&own | q.Set.Mask
	same := func(bit shard.SpecMask, is bool) {
		if q.Set.Mask&bit != 0 && own&bit != 0 && is {
			changed &^= bit
		}
	}
	same(shard.SpecFrom, q.Set.From == code.From)
	same(shard.SpecUntil, q.Set.Until == code.Until)
	same(shard.SpecHolder, q.Set.Holder == code.Holder)
	same(shard.SpecHolderOnly, true)
	same(shard.SpecDisabled, true)
	same(shard.SpecCategory, bytes.Equal(q.Set.Category, code.Category))
	same(shard.SpecInfo, bytes.Equal(q.Set.Info, code.Info))
	same(shard.SpecMetadata, bytes.Equal(q.Set.Metadata, code.Metadata))
	return changed
}

// voucherTerms are the fields that affect redemption.
type voucherTerms struct {
	Discount, Quantity, PerCustomer, Schedule any
	From, Until                               wire.Time
	Holder                                    string
	HolderOnly, Active                        bool
}

func currentTerms(v *wire.Voucher) voucherTerms {
	return voucherTerms{v.Discount, v.Redemption.Quantity, v.Redemption.PerCustomer, v.Schedule, v.StartDate, v.ExpirationDate, v.HolderID, v.HolderOnly, v.Active}
}

func termsAfter(now *wire.Voucher, changed shard.SpecMask, req *wire.VoucherUpdate, q *shard.Update) voucherTerms {
	t := currentTerms(now)
	t.Schedule = *domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate)
	is := func(bit shard.SpecMask) bool { return changed&bit != 0 }
	if is(shard.SpecDiscount) {
		t.Discount = offerterms.DecodedDiscount(q.Set.Discount)
	}
	if is(shard.SpecLimit) {
		t.Quantity = req.Redemption.Quantity
	}
	if is(shard.SpecPerCustomer) {
		t.PerCustomer = req.Redemption.PerCustomer
	}
	if is(shard.SpecFrom) {
		t.From = req.StartDate.Value
	}
	if is(shard.SpecUntil) {
		t.Until = req.ExpirationDate.Value
	}
	if is(shard.SpecHolder) {
		t.Holder = req.HolderID.Value
	}
	if is(shard.SpecHolderOnly) {
		t.HolderOnly = req.HolderOnly.Value
	}
	if is(shard.SpecDisabled) {
		t.Active = req.Active.Value
	}
	return t
}

// guardVoucher rejects a stale copy, and makes the shard reject concurrent changes.
func (svc *Service) guardVoucher(c *core.Call, now *wire.Voucher, code *shard.CodeView, req *wire.VoucherUpdate, q *shard.Update) (*domain.Edit, error) {
	changed := changesOf(q, code)
	s := &domain.Edit{Kind: "voucher", ID: now.ID, Updated: now.UpdatedAt, Was: currentTerms(now)}
	if changed&guardedFields != 0 || !reflect.DeepEqual(*domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate), now.Schedule) {
		copied := wire.Copied{UpdatedAt: req.UpdatedAt, CreatedAt: req.CreatedAt}
		if err := svc.domain.CheckStaleCopy(c, s, &copied, termsAfter(now, changed, req, q)); err != nil {
			return nil, err
		}
	}
	if q.Terms = changed&shard.Terms != 0 || req.UpdatedAt.Set || req.CreatedAt.Set; q.Terms {
		q.Seen = code.Updated
	}
	return s, nil
}

// changesNothing reports a no-op, which must not advance updated_at and make the caller's copy
// stale.
func changesNothing(now *wire.Voucher, code *shard.CodeView, req *wire.VoucherUpdate, q *shard.Update) bool {
	return changesOf(q, code) == 0 && !changesPIN(q) && !req.ValidationRules.Set && reflect.DeepEqual(*domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate), now.Schedule)
}

// limitNotices describes how new limits interact with earlier redemptions.
func limitNotices(changed shard.SpecMask, now *wire.Voucher) (out []string) {
	if changed&shard.SpecLimit != 0 && !now.Active { // otherwise reported by unredeemableNotices
		out = append(out, exhaustedNotices(now)...)
	}
	if _, limited := now.Redemption.PerCustomer.Get(); limited && changed&shard.SpecPerCustomer != 0 && now.Redemption.RedeemedQuantity > 0 {
		out = append(out, "Earlier uses of the code do not count toward the new per-customer limit.")
	}
	return out
}

// exhaustedNotices returns a notice if a code has no uses left.
func exhaustedNotices(now *wire.Voucher) []string {
	used := now.Redemption.RedeemedQuantity
	if limit, limited := now.Redemption.Quantity.Get(); limited && used >= limit {
		return []string{fmt.Sprintf("The code was redeemed %s and can be redeemed only %s: it has no uses left.", domain.FormatTimes(used), domain.FormatTimes(limit))}
	}
	return nil
}
