package orderstate

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
)

// Both fields are uvarints, and need format 7:
//
//	journal.TagOverLimit: for each code, its hash and its shares of the record's own lines
//	journal.TagWithheld:  total, remaining, shares
//
// Shares are a count, followed by the amounts.

// Withheld is the cash in a return's totals that the customer does not get: over-limit amounts and, in
// Shares alone, what was spent from returned gift cards.
type Withheld struct {
	Total     int64   // of all the order's returns so far
	Remaining int64   // on the kept goods
	Shares    []int64 // of this return, like discount.Refund.Lines; nil if the order has no such amount

	// Excess restates the order's over-limit discounts. It is written as journal.TagExcess, and not read back.
	Excess []shard.Excess
}

// AppendOverLimit adds over-limit amounts to the details of the record that has their lines.
func AppendOverLimit(details []byte, all ledger.OverLimits) []byte {
	var field []byte
	for _, one := range all {
		field = appendShares(binary.AppendUvarint(field, one.Code), one.Shares)
	}

	return journal.AppendLong(details, journal.TagOverLimit, field)
}

func overLimitOf(rec *journal.Record) (all ledger.OverLimits, err error) {
	r := binread.New(journal.DetailOf(rec.Details, journal.TagOverLimit))
	for r.Ok() && r.Len() > 0 {
		all = append(all, ledger.OverLimit{Code: r.Uvarint(), Shares: readShares(&r)})
	}

	if !r.Ok() {
		return nil, fmt.Errorf("decode over-limit amounts: %s: %w", r.Fault(), node.ErrHistory)
	}

	return all, nil
}

// Append adds w to the details of a return.
func (w Withheld) Append(details []byte) []byte {
	if w.Shares == nil {
		return details
	}

	field := binary.AppendUvarint(binary.AppendUvarint(nil, uint64(w.Total)), uint64(w.Remaining))

	return shard.AppendExcess(journal.AppendLong(details, journal.TagWithheld, appendShares(field, w.Shares)), w.Excess)
}

func withheldOf(rec *journal.Record) (Withheld, error) {
	r := binread.New(journal.DetailOf(rec.Details, journal.TagWithheld))
	if r.Len() == 0 {
		return Withheld{}, nil
	}

	w := Withheld{Total: int64(r.Uvarint()), Remaining: int64(r.Uvarint()), Shares: readShares(&r)}
	if fault := r.End(); fault != "" {
		return Withheld{}, fmt.Errorf("decode withheld amounts: %s: %w", fault, node.ErrHistory)
	}

	return w, nil
}

func appendShares(dst []byte, shares []int64) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(shares)))
	for _, share := range shares {
		dst = binary.AppendUvarint(dst, uint64(share))
	}

	return dst
}

func readShares(r *binread.Reader) []int64 {
	shares := make([]int64, r.Count(r.Len()))

	for i := range shares {
		shares[i] = int64(r.Uvarint())
		if money.CheckAmount(shares[i]) != nil {
			r.Fail("a share is out of range")
		}
	}

	return shares
}
