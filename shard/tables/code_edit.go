package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// All changes to a code go through editRow or editExtra, which lock its slot and save its undo. A
// change to the size of the extra block invalidates the byte slices of earlier reads.

func (c Code) editRow() *codeRow {
	c.table.locks.holdSlot(c.place.Slot)
	c.slot().rows.save(c.place.Ordinal, c.row)

	return c.row
}

func (c Code) editExtra() extraBlock {
	c.AllocateExtra()
	c.table.locks.holdSlot(c.place.Slot)

	extra := c.extra()
	c.slot().extraUndo.save(uint32(c.row.extra()), extra)

	return extra
}

// AllocateExtra gives the code an extra block, unless it has one. A receipt held in the row moves to
// the receipt index.
func (c Code) AllocateExtra() {
	if !c.HasExtra() {
		c.moveToExtra()
	}
}

func (c Code) moveToExtra() {
	t, row := c.table, c.editRow()
	isUsed, lastUse := row.has(flagUsed), t.journal.Get(row.lastUse())

	ref := t.newExtra(c.slot(), &Spec{}, int64(codec.BoolByte(isUsed)), 0, 0)
	row.setUse(row.use()&(flagDisabled|flagDeleted|flagWithdrawn) | flagExtra | uint64(ref))

	if lastUse == nil {
		return
	}

	t.receipts.Add(lastUse)

	var rec journal.Record
	if isUsed && journal.DecodeRecord(lastUse, &rec) == nil {
		t.receipts.addOrder(c, &rec)
	}
}

// SetSpec replaces the code's own fields with a modified result of Spec. SpecDisabled is ignored.
func (c Code) SetSpec(sp *Spec) {
	c.AllocateExtra()

	t, s, row := c.table, c.slot(), c.editRow()
	old, oldRef := c.extra(), row.extra()

	// The byte fields of sp alias the old block, so it is freed last.
	ref := t.newExtra(s, sp, old.i64(extraUsed), old.i64(extraBalance), old.i64(extraUpdated))
	row.setUse(row.use()&^(1<<32-1) | uint64(ref))

	t.extraBytes -= int64(len(old))
	t.memory.freeBlob(s.arena, oldRef, len(old))
}

// IncrementVersion invalidates evaluations that depend on the code's version.
func (c Code) IncrementVersion() { c.editRow().bump() }

// SetUpdated sets the time of the last update, which takes an extra block.
func (c Code) SetUpdated(at int64) { c.editExtra().put(extraUpdated, at) }

// SetEnabled enables or disables the code, overriding a withdrawal.
func (c Code) SetEnabled(on bool) { c.editRow().setEnabled(on) }

// SetWithdrawn suspends or reinstates the code.
func (c Code) SetWithdrawn(on bool) { c.editRow().setFlag(flagWithdrawn, on) }

// Delete turns the code into a tombstone.
func (c Code) Delete() {
	c.editRow().setFlag(flagDeleted, true)
	c.table.campaigns.countCodes(c.issue().campaign(), -1)
}

// SetHolder assigns the code to a customer.
func (c Code) SetHolder(holder coupon.ID) {
	extra := c.editExtra()
	extra.put(extraHolder, int64(codec.PackID(holder)))
	extra.setMask(extra.mask() | SpecHolder)
}

// ExpireBy sets the code's own expiration, unless it has an earlier one.
func (c Code) ExpireBy(until int64) {
	extra := c.editExtra()

	if extra.mask()&SpecUntil == 0 || until < extra.i64(extraUntil) {
		extra.put(extraUntil, until)
		extra.setMask(extra.mask() | SpecUntil)
	}
}

// SetPINTries stores the failures of a card that has a PIN.
func (c Code) SetPINTries(tries PINTries) {
	row := c.editExtra().pin()
	pin, _ := row.read()
	row.write(pin, tries)
}

// SetBalance stores a card's balance, its issued total and the time of that update.
func (c Code) SetBalance(balance, issued, updated int64) {
	extra := c.editExtra()
	extra.put(extraBalance, balance)
	extra.put(extraIssued, issued)
	extra.put(extraUpdated, updated)
}

// SetDebt stores a card's debt.
func (c Code) SetDebt(debt int64) {
	sp := c.Spec()
	sp.debt = debt
	c.SetSpec(&sp)
}

// SetLots replaces a card's expiring points.
func (c Code) SetLots(lots journal.Lots) { c.SetPoints(lots, c.extra().pendings()) }

// SetPoints replaces a card's expiring and pending points.
func (c Code) SetPoints(lots journal.Lots, pending Pendings) {
	extra := c.editExtra()
	oldLots, oldPending := extra.lots(), extra.pendings()
	c.table.schedule(c.place, nextDueTime(oldLots, oldPending), nextDueTime(lots, pending))

	if len(oldLots) == len(lots) && len(oldPending) == len(pending) {
		copy(oldLots, lots)
		copy(oldPending, pending)

		return
	}

	sp := c.Spec()
	sp.lots, sp.pending = lots, pending
	c.SetSpec(&sp)
}

// StoreRedemption stores the uses and balance after a redemption that is in the journal, and makes it
// a receipt of the code. limit is the code's limit of uses.
func (c Code) StoreRedemption(rec *journal.Record, limit int64) {
	t, row := c.table, c.editRow()
	row.bump()

	if limit == 1 && !c.HasExtra() {
		if earlier := t.journal.Get(row.lastUse()); earlier != nil {
			t.receipts.Add(earlier) // reused after a rollback: preserve the earlier receipt
		}

		row.setUse(row.use()&^useMask | flagUsed | rec.Seq)

		return
	}

	c.storeUsage(rec)
	t.receipts.Add(t.journal.at(rec.Seq))
	t.receipts.addOrder(c, rec)
}

// StoreRollback stores the uses and balance after a rollback.
func (c Code) StoreRollback(rec *journal.Record) {
	row := c.editRow()
	row.bump()

	if c.HasExtra() {
		c.storeUsage(rec)
	} else {
		row.setFlag(flagUsed, rec.Uses > 0)
	}
}

func (c Code) storeUsage(rec *journal.Record) {
	extra := c.editExtra()
	extra.put(extraUsed, rec.Uses)
	extra.put(extraBalance, rec.Balance)
}
