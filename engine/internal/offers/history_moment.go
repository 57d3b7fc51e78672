package offers

import (
	"cmp"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

// Moment orders records across journals.
type Moment struct {
	stamp int64
	seq   uint64
}

func MomentOf(rec *shard.Record) Moment { return Moment{rec.Stamp, rec.Seq} }

func (m Moment) Compare(o Moment) int {
	return cmp.Or(cmp.Compare(m.stamp, o.stamp), cmp.Compare(m.seq, o.seq))
}

// IsBefore reports whether rec was written after m. The zero Moment means the present.
func (m Moment) IsBefore(rec *shard.Record) bool {
	return m != (Moment{}) && m.Compare(MomentOf(rec)) < 0
}

func latest(a, b Moment) Moment {
	if a.Compare(b) < 0 {
		return b
	}
	return a
}

// rollbackAsOf reads the last rollback of a redemption up to a moment.
func (svc *Offers) rollbackAsOf(red *shard.Record, at Moment, back *shard.Record) (bool, error) {
	page, err := svc.Views.List(views.ListQuery{Kind: views.Rollbacks, Project: red.Project, Customer: red.Customer, From: red.Stamp, Until: at.stamp + 1,
		Code: &views.Place{Slot: red.ID.Slot, Ordinal: red.Ordinal}, Descending: true, Limit: LedgerScanMax})
	if err != nil {
		return false, err
	}
	for _, ref := range page.Refs {
		if ok, err := Record(svc.core.Shards[ref.Shard], ref.Seq, back); !ok {
			return false, errors.Join(node.ErrHistory, err)
		}
		if back.Ref == red.ID && !at.IsBefore(back) {
			return true, nil
		}
	}
	return false, nil
}

// IsPlacedAgain reports whether all earlier redemptions on the order were rolled back before rec.
func (o *ShopOrder) IsPlacedAgain(rec *shard.Record) bool {
	at := MomentOf(rec)
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		if MomentOf(&r.Rec).Compare(at) < 0 && (r.EndedAt == Moment{} || r.EndedAt.Compare(at) > 0) {
			return false
		}
	}
	return true
}

// AsRedeemed returns the order without its stored version if that is unpaid and a later redemption
// has a different amount.
func (o *ShopOrder) AsRedeemed() *ShopOrder {
	if o.Sale == nil || o.Sale.Counted().Settled || len(o.Redemptions) == 0 {
		return o
	}
	newest := &o.Redemptions[len(o.Redemptions)-1].Rec
	if newest.Order == o.Sale.Order || MomentOf(newest).Compare(MomentOf(o.Sale)) < 0 {
		return o
	}
	return &ShopOrder{Name: o.Name, ID: o.ID, Redemptions: o.Redemptions}
}
