package orderstate

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Payout is the content of journal.TagPayout: how the cash of a return differs from that of its goods. Every return
// from format 9 has it. It is a list of uvarints, in the order of the fields.
type Payout struct {
	Fee, StoreCredit int64

	// KeptGoodwill is what the order's refunds without a return have paid for the goods that remain.
	KeptGoodwill int64

	// Goodwill is this record's own such refund, like discount.Refund.Lines. It is empty for returned goods.
	Goodwill []int64

	// AllGoodwill is ledger.Return.Goodwill. Like any over-limit amount, a share covers all units of its
	// line; the part on those that were returned earlier counts as withheld.
	AllGoodwill []int64
}

// Append adds p to the details of a return.
func (p Payout) Append(details []byte) []byte {
	var field []byte
	for _, amount := range [...]int64{p.Fee, p.StoreCredit, p.KeptGoodwill} {
		field = binary.AppendUvarint(field, uint64(amount))
	}

	return journal.AppendLong(details, journal.TagPayout, appendShares(appendShares(field, p.Goodwill), p.AllGoodwill))
}

// PayoutOf returns the zero value for a record without one.
func PayoutOf(rec *journal.Record) (Payout, error) {
	r := binread.New(journal.DetailOf(rec.Details, journal.TagPayout))
	if r.Len() == 0 {
		return Payout{}, nil
	}

	p := Payout{Fee: int64(r.Uvarint()), StoreCredit: int64(r.Uvarint()), KeptGoodwill: int64(r.Uvarint()), Goodwill: readShares(&r)}
	if all := readShares(&r); len(all) > 0 {
		p.AllGoodwill = all
	}

	if fault := r.End(); fault != "" {
		return Payout{}, fmt.Errorf("decode the payout of a return: %s: %w", fault, node.ErrHistory)
	}

	return p, nil
}

// HasUnpaidAmounts reports whether the order may have over-limit amounts or refunds without a return. o may be nil.
func (o *ShopOrder) HasUnpaidAmounts() (bool, error) {
	if o == nil || o.HasOverLimit() {
		return o != nil, nil
	}

	for i := range o.Redemptions {
		if has, err := hasGoodwill(o.Redemptions[i].Group, &o.Redemptions[i].Rec); has || err != nil {
			return has, err
		}
	}

	return false, nil
}

// hasGoodwill reports whether a sale has had a refund without a return.
func hasGoodwill(g *core.ShardGroup, sale *journal.Record) (bool, error) {
	var last journal.Record
	if found, err := domain.StoredReversal(g, journal.KindReturn, sale, &last); !found {
		return false, err
	}

	payout, err := PayoutOf(&last)

	return payout.AllGoodwill != nil, err
}
