package tables

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/money"
)

// Debt is value that was reversed after the card's holder had spent it. It is stored apart from
// the balance, which is never negative. Every command that credits a card repays its debt before
// it commits, so between commands a card has a balance or a debt, never both.
//
// The debt is an int64 in the card's extra block, in front of the PIN. Cards without debt do not
// have the field, so snapshots keep their layout until format 4 allows the first debt.
const (
	debtBytes = 8
	hasDebt   = uint32(1) << 28
)

// debtField returns the bytes of the debt, or nil.
func (b extraBlock) debtField() []byte {
	if binary.LittleEndian.Uint32(b)&hasDebt == 0 {
		return nil
	}

	end := len(b) - b.lots().Size() - b.pendings().Size() - len(b.pin())
	if end-debtBytes < extraFixedBytes {
		return nil
	}

	return b[end-debtBytes : end]
}

func (b extraBlock) owes() bool { return b != nil && binary.LittleEndian.Uint32(b)&hasDebt != 0 }

func (b extraBlock) debt() int64 {
	if field := b.debtField(); field != nil {
		return int64(binary.LittleEndian.Uint64(field))
	}

	return 0
}

// validDebt reports whether commands could have produced the debt of a block from a snapshot.
func (b extraBlock) validDebt() bool {
	return !b.owes() || b.debt() > 0 && b.debt() <= money.AmountMax && b.i64(extraBalance) == 0
}
