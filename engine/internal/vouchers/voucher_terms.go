package vouchers

import (
	"bytes"
	"fmt"
	"reflect"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Clients send whole codes back, so a stale copy could silently undo another change. A request with
// updated_at or created_at counts as a copy, and a stale one cannot change the terms of redemption.

// guardedFields are those terms. Descriptive fields can be updated from a copy of any age.
const guardedFields = tables.Terms | tables.SpecFrom | tables.SpecUntil | tables.SpecHolder | tables.SpecHolderOnly | tables.SpecDisabled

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
			q.Set.Mask |= tables.SpecDiscount
			q.Set.Discount = b
		}
	}
	limit, perCustomer, err := EditLimits(c, wire.KeyInvalidVoucher, "", now.Redemption.Quantity, now.Redemption.PerCustomer, req.Redemption)
	if limit.Set {
		q.Set.Mask |= tables.SpecLimit
		q.Set.Limit = limit.Value
	}
	if perCustomer.Set {
		q.Set.Mask |= tables.SpecPerCustomer
		q.Set.PerCustomer = perCustomer.Value
	}
	return err
}

// EditLimits returns the limits that an update changes, in the shard's encoding.
func EditLimits(c *core.Call, key, path string, quantity, each wire.Opt[int64], w wire.RedemptionLimitEdit) (limit, perCustomer wire.Opt[int64], err error) {
	if n := w.Quantity; n.Set && (n.Null != quantity.Null || n.Value != quantity.Value) {
		limit = wire.Some(n.Or(tables.Unlimited))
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
func changesOf(q *shard.Update, code *tables.CodeView) (changed tables.SpecMask) {
	own := code.Mask
	if code.Disabled {
		own |= tables.SpecDisabled
	}
	changed = q.Clear&own | q.Set.Mask
	same := func(bit tables.SpecMask, is bool) {
		if q.Set.Mask&bit != 0 && own&bit != 0 && is {
			changed &^= bit
		}
	}
	same(tables.SpecFrom, q.Set.From == code.From)
	same(tables.SpecUntil, q.Set.Until == code.Until)
	same(tables.SpecHolder, q.Set.Holder == code.Holder)
	same(tables.SpecHolderOnly, true)
	same(tables.SpecDisabled, true)
	same(tables.SpecCategory, bytes.Equal(q.Set.Category, code.Category))
	same(tables.SpecInfo, bytes.Equal(q.Set.Info, code.Info))
	same(tables.SpecMetadata, bytes.Equal(q.Set.Metadata, code.Metadata))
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

func termsAfter(now *wire.Voucher, changed tables.SpecMask, req *wire.VoucherUpdate, q *shard.Update) voucherTerms {
	t := currentTerms(now)
	t.Schedule = *domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate)
	is := func(bit tables.SpecMask) bool { return changed&bit != 0 }
	if is(tables.SpecDiscount) {
		t.Discount = offerterms.DecodedDiscount(q.Set.Discount)
	}
	if is(tables.SpecLimit) {
		t.Quantity = req.Redemption.Quantity
	}
	if is(tables.SpecPerCustomer) {
		t.PerCustomer = req.Redemption.PerCustomer
	}
	if is(tables.SpecFrom) {
		t.From = req.StartDate.Value
	}
	if is(tables.SpecUntil) {
		t.Until = req.ExpirationDate.Value
	}
	if is(tables.SpecHolder) {
		t.Holder = req.HolderID.Value
	}
	if is(tables.SpecHolderOnly) {
		t.HolderOnly = req.HolderOnly.Value
	}
	if is(tables.SpecDisabled) {
		t.Active = req.Active.Value
	}
	return t
}

// guardVoucher rejects a stale copy, and makes the shard reject concurrent changes.
func (svc *Service) guardVoucher(c *core.Call, now *wire.Voucher, code *tables.CodeView, req *wire.VoucherUpdate, q *shard.Update) (*domain.Edit, error) {
	changed := changesOf(q, code)
	s := &domain.Edit{Kind: "voucher", ID: now.ID, Updated: now.UpdatedAt, Was: currentTerms(now)}
	if changed&guardedFields != 0 || !reflect.DeepEqual(*domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate), now.Schedule) {
		copied := wire.Copied{UpdatedAt: req.UpdatedAt, CreatedAt: req.CreatedAt}
		if err := svc.domain.CheckStaleCopy(c, s, &copied, termsAfter(now, changed, req, q)); err != nil {
			return nil, err
		}
	}
	if q.Terms = changed&tables.Terms != 0 || req.UpdatedAt.Set || req.CreatedAt.Set; q.Terms {
		q.Seen = code.Updated
	}
	return s, nil
}

// changesNothing reports a no-op, which must not advance updated_at and make the caller's copy
// stale.
func changesNothing(now *wire.Voucher, code *tables.CodeView, req *wire.VoucherUpdate, q *shard.Update) bool {
	return changesOf(q, code) == 0 && !changesPIN(q) && !req.ValidationRules.Set && reflect.DeepEqual(*domain.PatchedSchedule(now.Schedule, &req.ScheduleUpdate), now.Schedule)
}

// limitNotices describes how new limits interact with earlier redemptions.
func limitNotices(changed tables.SpecMask, now *wire.Voucher) (out []string) {
	if changed&tables.SpecLimit != 0 && !now.Active { // otherwise reported by unredeemableNotices
		out = append(out, exhaustedNotices(now)...)
	}
	if _, limited := now.Redemption.PerCustomer.Get(); limited && changed&tables.SpecPerCustomer != 0 && now.Redemption.RedeemedQuantity > 0 {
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
