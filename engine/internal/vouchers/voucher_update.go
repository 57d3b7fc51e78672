package vouchers

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// UpdateVoucher applies a partial update. Metadata is merged by key.
func (svc *Service) UpdateVoucher(ctx context.Context, c core.Call, ref string, req *wire.VoucherUpdate) (*wire.Voucher, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	pinSeed := svc.core.Identify(&c, core.OpUpdate, 0).Key
	for range core.EditAttemptsMax {
		out, err := svc.updateVoucher(ctx, c, ref, req, pinSeed)
		if err == nil && req.DrawPIN {
			err = svc.renderGeneratedPIN(&c, out, pinSeed)
		}
		if err == nil {
			out.Notices = append(out.Notices, svc.CodeConflicts(c.Caller.Project, out)...)
		}
		if !core.IsReevaluate(err) {
			return out, err
		}
	}
	return nil, core.Fail(&c, wire.KeyUnavailable, "The voucher was modified concurrently; try again")
}

// updateVoucher makes one attempt.
func (svc *Service) updateVoucher(ctx context.Context, c core.Call, ref string, req *wire.VoucherUpdate, pinSeed coupon.Hash) (*wire.Voucher, error) {
	r, l, err := svc.domain.FindToChange(ctx, &c, ref, journal.KindUpdate, svc.callersKey(&c, core.OpUpdate))
	if err != nil {
		return nil, err
	}
	if err := domain.AuthorizeCardEdit(&c, l.View.IsGift); err != nil {
		return nil, err
	}
	view := svc.core.Catalog.View()
	svc.domain.ResolveDates(domain.ProjectOf(&c, view), view.Campaign(l.View.Campaign), &req.StartDate.Value, &req.ExpirationDate.Value)
	id, err := svc.identifyVoucherUpdate(&c, *req)
	if err != nil {
		return nil, err
	}
	if l.HasReceipt {
		return svc.replayVoucher(&c, r.Group, &l.Receipt, id.Fingerprint)
	}
	q := shard.Update{Ordinal: l.View.Ordinal, Project: l.View.Project}
	now := svc.render.FullVoucher(view, &l.View)
	if err := checkImmutableVoucher(&c, domain.RulesOf(domain.ProjectOf(&c, view)), now, &l.View, req); err != nil {
		return svc.replayUpdateOr(ctx, &c, &r, err, id)
	}
	review := svc.reviewVoucherUpdate(&c, view.Campaign(l.View.Campaign), now, req)
	if review.Err != nil {
		return svc.replayUpdateOr(ctx, &c, &r, review.Err, id)
	}
	patchMetadata(&q, l.View.Metadata, req.Metadata)
	edited := *req
	if edited.Category, err = svc.domain.PatchCategory(&c, now.Category, req.Category, req.CategoryID); err != nil {
		return svc.replayUpdateOr(ctx, &c, &r, err, id)
	}
	holder, err := svc.compileUpdate(&c, withoutInherited(&edited, now, &l.View), &q)
	if err == nil {
		err = svc.compilePINUpdate(&c, &l.View, req, pinSeed, &q)
	}
	if err != nil {
		return svc.replayUpdateOr(ctx, &c, &r, err, id)
	}
	var saved *domain.Edit
	if err = svc.compileTermsUpdate(&c, now, req, &q); err == nil {
		saved, err = svc.guardVoucher(&c, now, &l.View, req, &q)
	}
	if err != nil {
		return svc.replayUpdateOr(ctx, &c, &r, err, id)
	}
	if err := svc.checkVoucherUpdate(&c, &l.View, &q); err != nil {
		return nil, err
	}
	// This is the last validation, because the next steps may create a customer.
	if err := svc.checkTermsUpdate(&c, now, req); err != nil {
		return nil, err
	}
	if c.Key == "" && changesNothing(now, &l.View, req, &q) {
		return svc.voucherAt(&c, r.Group, l.View.Slot, l.View.Ordinal)
	}
	if holder != nil {
		if err := svc.customers.EnsureCustomer(ctx, &c, holder, nil); err != nil {
			return svc.replayUpdateOr(ctx, &c, &r, err, id)
		}
		q.Set.Holder = holder.ID
	}
	svc.keepHandedOut(&l.View, &q)
	if err := svc.updateTerms(ctx, &c, &l.View, now, req); err != nil {
		return nil, err
	}
	out, err := svc.changeCode(ctx, &c, &r, l, journal.KindUpdate, id, func(cmd []byte) []byte { return shard.AppendUpdate(cmd, &q) })
	if err == nil {
		svc.auditAndAnnotate(ctx, &c, l.View.Campaign, &q, now, out)
	}
	if err == nil && q.Terms { // otherwise concurrent changes were not excluded
		svc.domain.RecentEdits.Record(&c, saved, out.UpdatedAt)
	}
	return out, err
}

// identifyVoucherUpdate fingerprints an update without the timestamps of the copy it was based on.
func (svc *Service) identifyVoucherUpdate(c *core.Call, req wire.VoucherUpdate) (core.Identity, error) {
	req.UpdatedAt, req.CreatedAt = wire.Opt[wire.Time]{}, wire.Opt[wire.Time]{}
	body, err := json.Marshal(&req)
	if err != nil {
		return core.Identity{}, core.AsWire(c, err)
	}
	return svc.core.Identify(c, core.OpUpdate, svc.core.FingerprintOf(core.OpUpdate, body)), nil
}

// auditAndAnnotate audits an update and adds its notices.
func (svc *Service) auditAndAnnotate(ctx context.Context, c *core.Call, campaign uint32, q *shard.Update, was, out *wire.Voucher) {
	svc.auditVoucher(ctx, c, "voucher.updated", was, out)
	svc.auditPIN(ctx, c, out.ID, q)
	if out.Notices = limitNotices(q.Set.Mask, out); (q.Set.Mask|q.Clear)&redeemabilityFields != 0 {
		out.Notices = append(out.Notices, svc.unredeemableNotices(out, svc.core.Catalog.View().Campaign(campaign), q.Clear&tables.SpecDisabled != 0)...)
	}
}

// checkVoucherUpdate validates and authorizes the result of an update.
func (svc *Service) checkVoucherUpdate(c *core.Call, v *tables.CodeView, q *shard.Update) error {
	if !datesInOrder(v, q) {
		return core.Field(c, wire.KeyInvalidVoucher, "expiration_date", "must be after start_date")
	}
	if err := svc.authorizeCardUpdate(c, v, q); err != nil {
		return err
	}
	return svc.checkDebtKeepsOwner(c, v, q)
}

// datesInOrder reports whether q leaves the dates unchanged or in order.
func datesInOrder(v *tables.CodeView, q *shard.Update) bool {
	from, until := datesAfter(v, q)
	return from < until || (q.Set.Mask|q.Clear)&(tables.SpecFrom|tables.SpecUntil) == 0
}

func datesAfter(v *tables.CodeView, q *shard.Update) (from, until int64) {
	from, until = v.From, v.Until
	if q.Clear&tables.SpecFrom != 0 {
		from = tables.AlwaysFrom
	}
	if q.Clear&tables.SpecUntil != 0 {
		until = tables.AlwaysUntil
	}
	if q.Set.Mask&tables.SpecFrom != 0 {
		from = q.Set.From
	}
	if q.Set.Mask&tables.SpecUntil != 0 {
		until = q.Set.Until
	}
	return from, until
}

// replayUpdateOr returns the given error unless a concurrent duplicate has succeeded (P3).
func (svc *Service) replayUpdateOr(ctx context.Context, c *core.Call, r *domain.CodeRef, rejection error, id core.Identity) (*wire.Voucher, error) {
	var l shard.Look
	if err := errors.Join(svc.core.AwaitConcurrent(ctx), svc.domain.LookupNow(r, &l)); err != nil {
		return nil, core.Replication(c, err)
	}
	if !l.HasReceipt {
		return nil, rejection
	}
	return svc.replayVoucher(c, r.Group, &l.Receipt, id.Fingerprint)
}

// compileUpdate compiles a partial update; null clears a field. It returns the new owner, who may
// not exist yet.
func (svc *Service) compileUpdate(c *core.Call, w *wire.VoucherUpdate, q *shard.Update) (holder *customers.CustomerRef, err error) {
	patchTime(q, tables.SpecFrom, &q.Set.From, w.StartDate)
	patchTime(q, tables.SpecUntil, &q.Set.Until, w.ExpirationDate)
	patchText(q, tables.SpecCategory, &q.Set.Category, w.Category)
	patchText(q, tables.SpecInfo, &q.Set.Info, w.AdditionalInfo)
	if on, ok := w.Active.Get(); ok {
		if on {
			q.Clear |= tables.SpecDisabled
		} else {
			q.Set.Mask |= tables.SpecDisabled
		}
	}
	switch only, requested := w.HolderOnly.Get(); {
	case requested && only:
		q.Set.Mask |= tables.SpecHolderOnly
	case requested || w.HolderOnly.Null:
		q.Clear |= tables.SpecHolderOnly
	}
	switch {
	case w.HolderID.Null || w.HolderID.Set && w.HolderID.Value == "":
		q.Clear |= tables.SpecHolder
	case w.HolderID.Set || w.Holder != nil && *w.Holder != wire.Person{}:
		owner, err := svc.FindOwner(c, domain.ProjectOf(c, svc.core.Catalog.View()), w.HolderID.Value, w.Holder)
		if err != nil {
			return nil, err
		}
		q.Set.Mask |= tables.SpecHolder
		q.Set.Holder, holder = owner.EffectiveID(), &owner
	}
	if err := svc.domain.CheckMetadata(c, domain.SchemaVoucher, "metadata", q.Set.Metadata); err != nil {
		return nil, err
	}
	return holder, domain.CheckSpec(c, &q.Set)
}

func patchTime(q *shard.Update, bit tables.SpecMask, to *int64, w wire.Opt[wire.Time]) {
	switch {
	case w.Null:
		q.Clear |= bit
	case w.Set:
		q.Set.Mask |= bit
		*to = int64(w.Value)
	}
}

func patchText(q *shard.Update, bit tables.SpecMask, to *[]byte, w wire.Opt[string]) {
	switch {
	case w.Null || w.Set && w.Value == "":
		q.Clear |= bit
	case w.Set:
		q.Set.Mask |= bit
		*to = []byte(w.Value)
	}
}

// patchMetadata merges an update into the current metadata by key; null clears all.
func patchMetadata(q *shard.Update, now []byte, w wire.Opt[wire.Raw]) {
	if w.Null {
		q.Clear |= tables.SpecMetadata
	}
	if len(w.Value) == 0 {
		return
	}
	q.Merged, q.Was = true, now
	patchText(q, tables.SpecMetadata, &q.Set.Metadata, wire.Some(string(wire.Raw(now).Patch(w.Value))))
}

// SetVoucherEnabled enables or disables a code. The change applies to every later redemption (P7).
func (svc *Service) SetVoucherEnabled(ctx context.Context, c core.Call, ref string, on bool) (*wire.Voucher, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	r, l, err := svc.domain.FindToChange(ctx, &c, ref, journal.KindEnable, svc.callersKey(&c, core.OpEnable))
	if err != nil {
		return nil, err
	}
	if err := domain.AuthorizeCardEdit(&c, l.View.IsGift); err != nil {
		return nil, err
	}
	if on && !l.HasReceipt {
		if err := svc.authorizeCardUpdate(&c, &l.View, &shard.Update{Clear: tables.SpecDisabled}); err != nil {
			return nil, err
		}
	}
	q := shard.Enable{Ordinal: l.View.Ordinal, Project: l.View.Project, On: on}
	id := svc.core.Identify(&c, core.OpEnable, svc.core.FingerprintOf(core.OpEnable, []byte{boolByte(on)}))
	out, err := svc.changeCode(ctx, &c, &r, l, journal.KindEnable, id,
		func(cmd []byte) []byte { return shard.AppendEnable(cmd, &q) })
	if err == nil {
		svc.auditVoucher(ctx, &c, toggleEvent[on], svc.render.FullVoucher(svc.core.Catalog.View(), &l.View), out)
		out.Notices = svc.unredeemableNotices(out, svc.core.Catalog.View().Campaign(l.View.Campaign), true)
	}
	return out, err
}

// DeleteVoucher deletes a code, keeping its redemptions.
func (svc *Service) DeleteVoucher(ctx context.Context, c core.Call, ref string) error {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return err
	}
	r, l, err := svc.domain.FindToChange(ctx, &c, ref, journal.KindDelete, svc.callersKey(&c, core.OpDelete))
	if err != nil {
		return err
	}
	if err := domain.AuthorizeCardEdit(&c, l.View.IsGift); err != nil {
		return err
	}
	if err := checkDeletable(&c, &l.View); err != nil && !l.HasReceipt {
		return err
	}
	q := shard.Delete{Ordinal: l.View.Ordinal, Project: l.View.Project}
	_, err = svc.changeCode(ctx, &c, &r, l, journal.KindDelete, svc.core.Identify(&c, core.OpDelete, 0),
		func(cmd []byte) []byte { return shard.AppendDelete(cmd, &q) })
	if err != nil {
		return err
	}
	svc.auditDeletedCard(ctx, &c, &l.View)
	if err := svc.DropTerms(ctx, &core.Call{Caller: c.Caller, RequestID: c.RequestID}, svc.render.TermsOf(svc.core.Catalog.View(), domain.ProjectOf(&c, svc.core.Catalog.View()), l.View.Code)); err != nil {
		return core.Fail(&c, wire.KeyOutcomeUnknown, "The voucher was deleted, but its rule assignment was not removed yet; retry the request")
	}
	if err := svc.redemption.ReleaseReserved(ctx, &c, r.Group, 0, l.View.Slot, l.View.Ordinal); err != nil {
		return core.Fail(&c, wire.KeyOutcomeUnknown, "The voucher was deleted, but its reservations were not released yet; retry the request")
	}
	return nil
}

// changeCode replicates a change of one code and renders it.
func (svc *Service) changeCode(ctx context.Context, c *core.Call, r *domain.CodeRef, l *shard.Look, kind journal.Kind, id core.Identity, body func([]byte) []byte) (*wire.Voucher, error) {
	slot := l.View.Slot
	reply, err := svc.domain.ProposeChange(ctx, c, r.Group, nil, func(index uint64) []byte {
		h := svc.core.Header(c, kind, slot, id, index)
		if kind == journal.KindDelete && domain.HoldsMoney(&l.View) && !c.Force { // the card must still be empty
			h.BasisMask, h.BasisVersion = 1, l.View.Version
		}
		return body(core.StartCommand(&h))
	})
	if err != nil {
		return nil, err
	}
	if reply.Outcome == coupon.LookAgain {
		return nil, core.ConcurrentModification(c)
	}
	if reply.Outcome != coupon.OK {
		return nil, core.Declined(c, reply.Outcome, "")
	}
	return svc.voucherAt(c, r.Group, slot, l.View.Ordinal)
}

func boolByte(b bool) byte {
	if b {
		return 1
	}
	return 0
}
