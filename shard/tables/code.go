package tables

import (
	"bytes"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// Code refers to a row of Codes. It is valid within one command or View, until a code is retired or
// revived. Methods other than Exists and Place require that the code exists.
type Code struct {
	table *Codes
	row   *codeRow
	place journal.CodePlace

	// stored is set for a retired code, which is read-only. Its row is then a private copy.
	stored *retired.Code
}

// Exists reports whether the code was found.
func (c Code) Exists() bool { return c.row != nil }

// Place returns the code's location.
func (c Code) Place() journal.CodePlace { return c.place }

// ID returns the code's public ID.
func (c Code) ID() coupon.ID { return codeID(c.place, c.issue().generation()) }

// Issue returns the position of the code's issue in the CreationLog.
func (c Code) Issue() uint32 { return c.row.issue() }

// Version counts the code's changes and uses, from 1.
func (c Code) Version() uint32 { return c.row.version() }

// HasExtra reports whether the code has an extra block.
func (c Code) HasExtra() bool { return c.row.has(flagExtra) }

// IsWithdrawn reports whether the code is suspended ahead of its deletion.
func (c Code) IsWithdrawn() bool { return c.row.has(flagWithdrawn) }

// IsDeleted reports whether the code itself was deleted.
func (c Code) IsDeleted() bool { return c.row.has(flagDeleted) }

// IsGone reports whether the code was deleted or its campaign has ended.
func (c Code) IsGone() bool { return c.IsDeleted() || c.table.campaigns.IsEnded(c.issue().campaign()) }

func (c Code) slot() *codeSlot { return &c.table.slots[c.place.Slot] }
func (c Code) issue() issueRow { return c.table.issueAt(c.row.issue()) }

// extra returns the code's extra block, or nil.
func (c Code) extra() extraBlock {
	if !c.HasExtra() {
		return nil
	}

	if c.stored != nil {
		return c.stored.Extra
	}

	return c.slot().extraAt(c.row.extra())
}

// Text returns the code as it was issued.
func (c Code) Text() []byte {
	if c.stored != nil {
		return c.stored.Text
	}

	s := c.slot()

	return s.texts.at(s.arena, c.row.text())
}

// HasText reports whether the code belongs to the project and has the folded text.
func (c Code) HasText(text *Text, scratch *[]byte) bool {
	if c.issue().project() != text.Project {
		return false
	}

	issued := c.Text()
	if bytes.Equal(issued, text.Folded) {
		return true
	}

	if !text.Rules.Fold {
		return false
	}

	folded, err := text.Rules.AppendFolded((*scratch)[:0], issued)
	*scratch = folded

	return err == nil && bytes.Equal(folded, text.Folded)
}

// Holder returns the customer to whom the code is assigned, or zero.
func (c Code) Holder() coupon.ID {
	if extra := c.extra(); extra != nil {
		return extra.holder()
	}

	return coupon.ID{}
}

// Spec returns the code's own fields, for a later SetSpec.
func (c Code) Spec() (sp Spec) {
	if extra := c.extra(); extra != nil {
		extra.spec(&sp)
	}

	return sp
}

// LastChanged returns the latest of the code's creation, its last update and the end of its campaign.
func (c Code) LastChanged() int64 {
	issue := c.issue()
	last := issue.stamp()

	if campaign := c.table.campaigns.row(issue.campaign()); campaign != nil {
		last = max(last, campaign.endedAt)
	}

	if extra := c.extra(); extra != nil {
		last = max(last, extra.i64(extraUpdated))
	}

	return last
}

// IsUsed reports whether the code has a use that was not rolled back.
func (c Code) IsUsed() bool {
	if extra := c.extra(); extra != nil {
		return extra.i64(extraUsed) != 0
	}

	return c.row.has(flagUsed)
}

// IsUnassigned reports whether the code is active by its own fields, and was never assigned.
func (c Code) IsUnassigned() bool {
	if c.row.has(flagDisabled | flagDeleted | flagWithdrawn) {
		return false
	}

	extra := c.extra()
	if extra == nil {
		return true
	}

	isExpired := extra.mask()&SpecUntil != 0 && c.table.clock.Now() >= extra.i64(extraUntil)

	return !isExpired && !extra.wasAssigned()
}

// Funds is the value of a card as of its last ledger entry. Unlike a CodeView, it ignores points
// that have expired or activated since.
type Funds struct {
	Balance, Issued, Debt int64
	Lots                  journal.Lots
	Pending               Pendings
}

// Funds returns the card's stored value, which is zero for other codes.
func (c Code) Funds() Funds {
	extra := c.extra()
	if extra == nil {
		return Funds{}
	}

	return Funds{
		Balance: extra.i64(extraBalance), Issued: extra.i64(extraIssued), Debt: extra.debt(),
		Lots: extra.lots(), Pending: extra.pendings(),
	}
}

// PINTries returns the failures of a card that has a PIN.
func (c Code) PINTries() PINTries {
	_, tries := c.extra().pin().read()
	return tries
}
