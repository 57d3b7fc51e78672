package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// Deleting a code writes a record, which may not fit when memory is full. A bulk deletion therefore
// first withdraws its codes by setting a bit in each row. Withdrawn codes act as disabled until
// they are deleted or the deletion is cancelled.

// applyWithdraw is idempotent and writes no record; the job and the deletions provide the audit
// trail. It skips the same used codes as the deletion.
func (s *Shard) applyWithdraw(h *Header, body []byte, r *Reply) error {
	q := &s.withdrawBody
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	for _, p := range q.Codes {
		if !s.owns(p.Slot) {
			r.Outcome = coupon.Moved
			return nil
		}
	}
	if !s.admit(h, s.projectFence(q.Project), r) {
		return nil
	}
	// ---- no declines below this line ----
	for _, p := range q.Codes {
		s.withdraw(q, p)
	}
	return nil
}

func (s *Shard) withdraw(q *Withdraw, at CodePlace) {
	p := s.lock(at.Slot)
	defer p.mu.Unlock()
	row := s.codeRow(at.Slot, at.Ordinal)
	if row == nil || row.has(flagWithdrawn) != q.Back {
		return
	}
	v := &s.codeView
	s.view(at.Slot, at.Ordinal, row, v)
	if v.Deleted || v.Project != q.Project || !q.Back && (v.Disabled || !q.Used && s.checkUnused(at.Slot, at.Ordinal, row, v) != coupon.OK) {
		return
	}
	s.saveUndo(at.Slot, tableCodes, at.Ordinal, row)
	row.setFlag(flagWithdrawn, !q.Back)
	if c := s.campaignOf(v.Campaign); c != nil && q.Back { // a FreeCodes search may have skipped it
		s.meta.Lock()
		c.reopened = s.journal.rows.len() + 1
		s.meta.Unlock()
	}
}
