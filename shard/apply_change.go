package shard

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// codeEditor enables, updates, deletes and withdraws codes.
type codeEditor struct {
	gate     *gate
	recorder *recorder
	reviver  *reviver
	reuse    *reuseRules

	tx        *tables.Tx
	clock     *tables.Clock
	budget    *tables.Budget
	campaigns *tables.Campaigns
	codes     *tables.Codes
	receipts  *tables.Receipts

	view         tables.CodeView
	withdrawBody Withdraw
}

// beginChange runs the checks that all changes to one code share, and reads it into v. If the
// resulting code does not exist, r is final.
func (e *codeEditor) beginChange(h *Header, project, ordinal uint32, v *tables.CodeView, r *Reply) (tables.Code, error) {
	r.Slot, r.Ordinal = h.Slot, ordinal

	if !e.reviver.at(journal.CodePlace{Slot: h.Slot, Ordinal: ordinal}, r) {
		return tables.Code{}, nil
	}

	code := e.codes.At(h.Slot, ordinal)
	if !code.Exists() {
		if e.gate.admit(h, e.campaigns.ProjectFence(project), r) {
			r.Outcome = coupon.NotFound
		}

		return tables.Code{}, nil
	}

	if f := e.receipts.OfCode(e.clock.Now(), code, h.Kind, h.Key); f != nil {
		return tables.Code{}, replayReceipt(f, h, r)
	}

	code.Read(v)

	switch {
	case !e.gate.admit(h, v.Fence, r):
	case h.BasisMask != 0 && h.BasisVersion != v.Version:
		r.Outcome = coupon.Reevaluate
	case v.Deleted || v.Project != project:
		r.Outcome = coupon.NotFound
	case e.budget.ReserveExhausted(tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
	default:
		return code, nil
	}

	return tables.Code{}, nil
}

// finishChange reads the changed code into v, appends the record of the change and fills r.
func (e *codeEditor) finishChange(code tables.Code, v *tables.CodeView, rec *journal.Record, r *Reply) {
	code.Read(v)
	rec.Project, rec.Campaign, rec.Ordinal = v.Project, v.Campaign, v.Ordinal
	rec.Uses, rec.Balance = v.Used, v.Balance

	if rec.Kind == journal.KindBalance {
		rec.Balance += v.Ended // the added points may already have expired; that record follows
	}

	if v.IsGift {
		rec.Flags |= journal.RecordIsGift
		rec.Currency = v.Currency
	}

	e.recorder.appendReceipt(v.Slot, rec)
	code.IncrementVersion()

	r.fill(rec)
	r.Version = code.Version()
}

func (e *codeEditor) applyEnable(h *Header, body []byte, r *Reply) error {
	var q Enable
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	code, err := e.beginChange(h, q.Project, q.Ordinal, &e.view, r)
	if !code.Exists() {
		return err
	}

	// ---- no declines below this line ----
	code.SetUpdated(e.clock.Now())
	code.SetEnabled(q.On)

	rec := e.recorder.begin(h)
	if !q.On {
		rec.Flags |= journal.RecordOff
	}

	e.finishChange(code, &e.view, rec, r)

	if q.On {
		e.campaigns.Reopen(rec.Campaign, rec.Seq)
	}

	return nil
}

func (e *codeEditor) applyUpdate(h *Header, body []byte, r *Reply) error {
	var q Update
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	v := &e.view

	code, err := e.beginChange(h, q.Project, q.Ordinal, v, r)
	if !code.Exists() {
		return err
	}

	missedMetadata := q.Merged && !bytes.Equal(q.Was, v.Metadata)
	missedUpdate := q.Terms && q.Seen != v.Updated

	if missedMetadata || missedUpdate {
		r.Outcome = coupon.LookAgain
		return nil
	}

	// ---- no declines below this line ----
	e.update(code, v, &q)

	masks := binary.LittleEndian.AppendUint16(nil, uint16(q.Set.Mask))
	masks = binary.LittleEndian.AppendUint16(masks, uint16(q.Clear))

	rec := e.recorder.begin(h)
	rec.Customer, rec.Details = q.Set.Holder, journal.AppendDetail(slices.Clip(q.Details), journal.TagChanged, masks)
	e.finishChange(code, v, rec, r)

	mayBeFree := q.Clear&(tables.SpecHolder|tables.SpecDisabled|tables.SpecUntil) != 0 || q.Set.Mask&tables.SpecUntil != 0
	if mayBeFree {
		e.campaigns.Reopen(rec.Campaign, rec.Seq)
	}

	return nil
}

// update writes the fields of an update, which must be the next record. v is the code before it.
func (e *codeEditor) update(code tables.Code, v *tables.CodeView, q *Update) {
	changed, setsPIN := q.Set.Mask|q.Clear, !q.Set.PIN.IsZero()

	sp := code.Spec()
	if changed&tables.Terms != 0 || setsPIN { // a new PIN invalidates earlier evaluations
		tables.KeepTerms(&sp, v, e.perCustomerAfter(v, q), e.recorder.nextSeq())
	}

	q.patch(&sp)
	code.SetSpec(&sp)

	if (setsPIN || q.EndsPINWait) && !sp.PIN.IsZero() {
		code.SetPINTries(tables.PINTries{})
	}

	if changed&tables.SpecDisabled != 0 {
		code.SetEnabled(q.Clear&tables.SpecDisabled != 0)
	}

	if q.Terms {
		code.SetUpdated(nextUpdateTime(e.clock.Now(), v.Updated))
	} else {
		code.SetUpdated(e.clock.Now())
	}
}

// perCustomerAfter returns a code's limit per customer after an update.
func (e *codeEditor) perCustomerAfter(v *tables.CodeView, q *Update) int64 {
	switch {
	case q.Clear&tables.SpecPerCustomer != 0:
		campaign, _ := e.campaigns.Get(v.Campaign)
		return campaign.PerCustomer
	case q.Set.Mask&tables.SpecPerCustomer != 0:
		return q.Set.PerCustomer
	}

	return v.PerCustomer
}

// nextUpdateTime returns a strictly increasing update time, so that it can serve as a version.
func nextUpdateTime(now, updated int64) int64 { return max(now, min(updated+1, money.IntMax)) }

// patch applies the update to a code's own fields. A cleared date or holder becomes zero, as it is in
// Set, while a cleared limit only leaves the mask.
func (r *Update) patch(sp *tables.Spec) {
	set, changed := &r.Set, r.Set.Mask|r.Clear
	sp.Mask = sp.Mask&^r.Clear | set.Mask&^tables.SpecDisabled

	if set.Mask&tables.SpecLimit != 0 {
		sp.Limit = set.Limit
	}

	if set.Mask&tables.SpecPerCustomer != 0 {
		sp.PerCustomer = set.PerCustomer
	}

	if changed&tables.SpecFrom != 0 {
		sp.From = set.From
	}

	if changed&tables.SpecUntil != 0 {
		sp.Until = set.Until
	}

	if changed&tables.SpecHolder != 0 {
		sp.Holder = set.Holder
	}

	if !set.PIN.IsZero() || r.DropsPIN {
		sp.PIN = set.PIN
	}

	values := tables.Blobs(set)
	for i, blob := range tables.Blobs(sp) {
		if set.Mask&blob.Bit != 0 {
			*blob.Value = *values[i].Value
		}
	}
}

func (e *codeEditor) applyDelete(h *Header, body []byte, r *Reply) error {
	var q Delete
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	code, err := e.beginChange(h, q.Project, q.Ordinal, &e.view, r)
	if !code.Exists() {
		return err
	}

	if q.Untouched {
		r.Outcome = e.reuse.checkUnused(code, &e.view)
		if r.Outcome != coupon.OK {
			return nil
		}
	}

	// ---- no declines below this line ----
	if !q.Untouched { // an unused code needs no deletion time, and so no extra block
		code.SetUpdated(e.clock.Now())
	}

	code.Delete()
	e.finishChange(code, &e.view, e.recorder.begin(h), r)

	return nil
}
