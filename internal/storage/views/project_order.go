package views

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/indexset"
)

// Each redemption in a stack carries the order's amount. A scope counts the order once, from its
// first redemption until the last is rolled back, so reordering after a failed payment counts as
// one order.

// hasOrder reports whether a redemption was made on an order.
func hasOrder(rec *journal.Record) bool {
	return rec.Order != 0 || len(journal.DetailOf(rec.Details, journal.TagOrderSource)) > 0
}

// withoutOrder returns a copy of rec for sums that already include its order.
func withoutOrder(rec *journal.Record) *journal.Record {
	short := *rec
	short.Order, short.Details = 0, nil
	return &short
}

// family caches the children of the parent that was read last. Each child looks at its siblings, which
// would otherwise take a quadratic number of reads.
type family struct {
	parent    coupon.ID
	details   []byte // of the parent
	children  []coupon.ID
	campaigns []uint32 // of the children read so far
}

// load reports whether the journal has the parent.
func (f *family) load(src Source, parent coupon.ID) bool {
	if f.parent == parent {
		return true
	}

	var rec journal.Record
	if !src.Event(parent, &rec) {
		return false
	}
	f.start(&rec)

	return true
}

func (f *family) start(parent *journal.Record) {
	*f = family{
		parent:    parent.ID,
		details:   append(f.details[:0], parent.Details...),
		children:  journal.Children(f.children[:0], parent),
		campaigns: f.campaigns[:0],
	}
}

// note saves the read of a child that is being projected.
func (f *family) note(child *journal.Record) {
	if next := len(f.campaigns); next < len(f.children) && f.children[next] == child.ID {
		f.campaigns = append(f.campaigns, child.Campaign)
	}
}

type sibling struct {
	ID       coupon.ID
	Campaign uint32
}

// siblings visits the redemptions of red's stack in order, until visit returns false.
func (p *projector) siblings(red *journal.Record, visit func(i int, other sibling) bool) error {
	f := &p.family
	if !f.load(p.src, red.Ref) {
		return unreadable("the parent redemption")
	}

	for i, id := range f.children {
		if i == len(f.campaigns) {
			var child journal.Record
			if !p.src.Event(id, &child) {
				return unreadable("a child redemption")
			}
			f.campaigns = append(f.campaigns, child.Campaign)
		}

		if !visit(i, sibling{id, f.campaigns[i]}) {
			break
		}
	}

	return nil
}

// orderCounted reports whether an earlier code already counted the order for the project and
// customer (all) and for the campaign.
func (p *projector) orderCounted(rec *journal.Record) (all, campaign bool, err error) {
	if rec.Flags&journal.RecordChild == 0 {
		return false, false, nil
	}
	p.family.note(rec)
	err = p.siblings(rec, func(_ int, other sibling) bool {
		if other.ID == rec.ID {
			return false
		}
		all, campaign = true, campaign || other.Campaign == rec.Campaign
		return true
	})
	return all, campaign, err
}

// rollbackMask has a bit per fully rolled back redemption, in journal.Children order. It is stored only
// while others remain active.
type rollbackMask struct{ indexset.Set }

func (r *rollbackMask) appendTo(dst []byte) []byte {
	words := r.Set[:]
	for len(words) > 0 && words[len(words)-1] == 0 {
		words = words[:len(words)-1]
	}

	for _, word := range words {
		dst = binary.AppendUvarint(dst, word)
	}

	return dst
}

func (r *rollbackMask) decode(b []byte) error {
	in := binread.New(b)
	*r = rollbackMask{}
	for i := 0; i < len(r.Set) && in.Len() > 0; i++ {
		r.Set[i] = in.Uvarint()
	}
	return finishDecode(&in)
}

// markRolledBack records a full rollback and reports whether the order has no active redemptions at all,
// and none in the campaign.
func (p *projector) markRolledBack(red *journal.Record) (all, campaign bool, err error) {
	if red.Flags&journal.RecordChild == 0 {
		return true, true, nil
	}
	p.key = appendReturned(p.key[:0], p.shard, red.Ref)
	back, err := p.returned.edit(p.db, p.key)
	if err != nil {
		return false, false, err
	}
	all, campaign = true, true
	err = p.siblings(red, func(i int, other sibling) bool {
		switch {
		case other.ID == red.ID:
			back.Add(i)
		case !back.Has(i):
			all, campaign = false, campaign && other.Campaign != red.Campaign
		}
		return true
	})
	if all {
		*back = rollbackMask{}
	}
	return all, campaign, err
}
