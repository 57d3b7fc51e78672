package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Deleting a code writes a record, which may not fit when memory is full. A bulk deletion therefore
// first withdraws its codes by setting a bit in each row. Withdrawn codes act as disabled until
// they are deleted or the deletion is cancelled.

// applyWithdraw is idempotent and writes no record; the job and the deletions provide the audit
// trail. It skips the same used codes as the deletion.
func (e *codeEditor) applyWithdraw(h *Header, body []byte, r *Reply) error {
	q := &e.withdrawBody
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	for _, p := range q.Codes {
		if !e.gate.owns(p.Slot) {
			r.Outcome = coupon.Moved
			return nil
		}
	}

	if !e.gate.admit(h, e.campaigns.ProjectFence(q.Project), r) {
		return nil
	}

	if !e.reviver.atAll(q.Codes, r) {
		return nil
	}

	// ---- no declines below this line ----
	for _, p := range q.Codes {
		e.withdraw(q, e.codes.At(p.Slot, p.Ordinal))
		e.tx.Commit()
	}

	return nil
}

func (e *codeEditor) withdraw(q *Withdraw, code tables.Code) {
	if !code.Exists() || code.IsWithdrawn() != q.Back {
		return
	}

	v := &e.view
	code.Read(v)

	switch {
	case v.Deleted || v.Project != q.Project:
	case q.Back:
		code.SetWithdrawn(false)
		e.campaigns.Reopen(v.Campaign, e.recorder.nextSeq()) // a FreeCodes search may have skipped it
	case !v.Disabled && (q.Used || e.reuse.checkUnused(code, v) == coupon.OK):
		code.SetWithdrawn(true)
	}
}
