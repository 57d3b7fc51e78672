package views

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/shard"
)

// Each redemption in a stack carries the order's amount. A scope counts the order once, from its
// first redemption until the last is rolled back, so reordering after a failed payment counts as
// one order.

// hasOrder reports whether a redemption was made on an order.
func hasOrder(rec *shard.Record) bool {
	return rec.Order != 0 || len(shard.DetailOf(rec.Details, shard.TagOrderSource)) > 0
}

// withoutOrder returns a copy of rec for sums that already include its order.
func withoutOrder(rec *shard.Record) *shard.Record {
	short := *rec
	short.Order, short.Details = 0, nil
	return &short
}

// siblings visits the redemptions of red's stack in order, until visit returns false.
func (p *projector) siblings(red *shard.Record, visit func(i int, other *shard.Record) bool) error {
	var order, other shard.Record
	if !p.src.Event(red.Ref, &order) {
		return fmt.Errorf("views: redemption %d of an order that the journal does not have", red.Seq)
	}
	for i, id := range shard.Children(nil, &order) {
		if !p.src.Event(id, &other) {
			return fmt.Errorf("views: an order names a redemption that the journal does not have: %d", order.Seq)
		}
		if !visit(i, &other) {
			break
		}
	}
	return nil
}

// orderCounted reports whether an earlier code already counted the order for the project and
// customer (all) and for the campaign.
func (p *projector) orderCounted(rec *shard.Record) (all, campaign bool, err error) {
	if rec.Flags&shard.RecordChild == 0 {
		return false, false, nil
	}
	err = p.siblings(rec, func(_ int, other *shard.Record) bool {
		if other.ID == rec.ID {
			return false
		}
		all, campaign = true, campaign || other.Campaign == rec.Campaign
		return true
	})
	return all, campaign, err
}

// rollbackMask has a bit per fully rolled back redemption, in shard.Children order. It is stored only
// while others remain active.
type rollbackMask uint64

func (r *rollbackMask) appendTo(dst []byte) []byte {
	if *r == 0 {
		return dst
	}
	return binary.AppendUvarint(dst, uint64(*r))
}

func (r *rollbackMask) decode(b []byte) error {
	in := binread.New(b)
	*r = rollbackMask(in.Uvarint())
	return finishDecode(&in)
}

// markRolledBack records a full rollback and reports whether the order has no active redemptions at all,
// and none in the campaign.
func (p *projector) markRolledBack(red *shard.Record) (all, campaign bool, err error) {
	if red.Flags&shard.RecordChild == 0 {
		return true, true, nil
	}
	p.key = appendReturned(p.key[:0], p.shard, red.Ref)
	back, err := p.returned.edit(p.db, p.key)
	if err != nil {
		return false, false, err
	}
	all, campaign = true, true
	err = p.siblings(red, func(i int, other *shard.Record) bool {
		switch {
		case other.ID == red.ID:
			*back |= 1 << i
		case *back&(1<<i) == 0:
			all, campaign = false, campaign && other.Campaign != red.Campaign
		}
		return true
	})
	if all {
		*back = 0
	}
	return all, campaign, err
}
