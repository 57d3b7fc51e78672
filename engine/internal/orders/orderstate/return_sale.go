package orderstate

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// A refund is computed only from stored records, never from amounts in the request.

// SaleOf reads the order of a single, parent or child redemption. It returns nil if the project has
// no such redemption.
func SaleOf(g *core.ShardGroup, id coupon.ID, project uint32) (*render.StoredOrder, error) {
	rec := new(journal.Record)
	ok, err := domain.Event(g, id, rec)
	if ok && rec.Kind == journal.KindRedeem && rec.Flags&journal.RecordChild != 0 {
		order := rec.Ref
		rec = new(journal.Record)
		ok, err = domain.Event(g, order, rec)
	}
	switch {
	case !ok || rec.Project != project:
		return nil, err
	case rec.Kind == journal.KindOrder:
		return render.ReadStoredOrder(nil, g, rec)
	case rec.Kind == journal.KindRedeem:
		s := &render.StoredOrder{Parent: rec, Children: []journal.Record{*rec}}
		s.OrderSteps, err = ReadSingleSteps(rec)
		return s, err
	}
	return nil, nil
}

// ReturnTotals is the content of TagReturn: the policy, the previous return's sequence number or 0, and
// the cumulative refund.
type ReturnTotals struct {
	Policy discount.Policy
	Before uint64
	Sum    discount.Refund

	// These are decoded from fields of their own, and Append omits them.
	Withheld Withheld
	Payout   Payout
}

func (r *ReturnTotals) Append(details []byte) []byte {
	b := binary.AppendUvarint([]byte{byte(r.Policy)}, r.Before)
	return journal.AppendLong(details, journal.TagReturn, discount.AppendRefund(b, &r.Sum))
}

// RenumberRecord implements tables.Revise. A return refers to its predecessor by sequence number.
func RenumberRecord(rec *journal.Record, seqOf func(uint64) uint64) error {
	if rec.Kind != journal.KindReturn || !journal.HasField(rec.Details, journal.TagReturn) {
		return nil
	}
	r, err := DecodeReturn(rec)
	if err == nil && r.Before != 0 {
		r.Before = seqOf(r.Before)
		rec.Details = journal.WithField(rec.Details, r.Append(nil))
	}
	return err
}

func DecodeReturn(rec *journal.Record) (r ReturnTotals, err error) {
	b := journal.DetailOf(rec.Details, journal.TagReturn)
	if len(b) == 0 {
		return r, fmt.Errorf("a return without goods: %w", node.ErrHistory)
	}
	before, n := binary.Uvarint(b[1:])
	if n <= 0 {
		return r, fmt.Errorf("read earlier returns: %w", node.ErrHistory)
	}
	r.Policy, r.Before = discount.Policy(b[0]), before
	if r.Sum, _, err = discount.DecodeRefund(b[1+n:]); err != nil {
		return r, err
	}
	if r.Withheld, err = withheldOf(rec); err != nil {
		return r, err
	}

	r.Payout, err = PayoutOf(rec)
	return r, err
}

// ReturnedBefore returns the latest return's sequence number and the cumulative refund.
func ReturnedBefore(g *core.ShardGroup, s *render.StoredOrder) (before uint64, sum discount.Refund, err error) {
	var rec journal.Record
	if ok, err := domain.NewestReversal(g, journal.KindReturn, s.Parent, &rec); !ok {
		return 0, sum, err
	}
	r, err := DecodeReturn(&rec)
	return rec.Seq, r.Sum, err
}
