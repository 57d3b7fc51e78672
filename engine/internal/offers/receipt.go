package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// The key of a request belongs to the first code that it names (P3). Where several
// are named that is the name and not the code: with PARTIAL the first one need not exist,
// and may come into being between an attempt and its retry, which must look in the same
// place. So what is found here follows from the request alone.

// anchor is what the key of a request belongs to.
type anchor struct {
	part     *redeemable // the first one that a code can have the name of; nil for none
	slot     uint16      // where the name lives
	name     uint64      // 0 when one code is asked for: then it is the code itself
	unissued bool        // the name is no code's
	err      error       // a failed read of the archive, which leaves slot unknown
}

func (a *anchor) keyRef(key coupon.Hash) shard.KeyRef {
	return shard.KeyRef{Kind: shard.KindOrder, Slot: a.slot, Anchor: a.name, Key: key}
}

func (ld *loader) findAnchor() {
	if ld.replaces != nil {
		ld.anchor = ld.replaces.anchor
		return
	}
	if !ld.stacked.IsZero() && ld.group != nil {
		ld.anchor = ld.stackAnchor()
		return
	}
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if !p.Ref.Known {
			continue
		}
		q := &p.Ref.Query
		ld.anchor = anchor{part: p, slot: q.Hash.Slot(), name: shard.NameOf(q.Hash)}
		if q.ByPlace { // named by its id, which nobody has before there is the code
			ld.anchor.slot, ld.anchor.name = q.Slot, shard.NameOf(coupon.Hash{Lo: uint64(q.Ordinal)})
		}
		if len(ld.Codes) == 1 {
			ld.anchor.name = 0
		}
		return
	}
}

// anchorIn is for a key that belongs to a name which is no code's. It lives in the log of the codes.
func (e *Offers) anchorIn(g *core.ShardGroup, name, key coupon.Hash) anchor {
	a := anchor{slot: name.Slot(), name: shard.NameOf(name), unissued: true}
	if e.core.ShardOf(a.slot) != g {
		a.slot = e.core.SlotIn(g, name.Lo)
	}
	a.slot, a.err = e.core.ReceiptSlot(g, name.Lo, a.keyRef(key))
	return a
}

// ordinal is that of the code that has the name, as far as the last look has seen.
func (a *anchor) ordinal() uint32 {
	if a.unissued {
		return shard.NoCode
	}
	if v := &a.part.Look.View; v.Found {
		return v.Ordinal
	}
	return shard.NoCode
}

// prepareQueries says what the looks at the codes ask for.
func (ld *loader) prepareQueries() {
	ld.session = ld.sessionSaid()
	ld.queryCodes()
}

func (ld *loader) queryCodes() {
	ld.findAnchor()
	for i := range ld.Codes {
		p := &ld.Codes[i]
		q := &p.Ref.Query
		// Also where the key does not belong: codes that come in another order are another
		// request, and must not be used a second time under it.
		q.Kind, q.Key, q.Session = shard.KindRedeem, ld.id.Key, ld.session.name
		ld.expectOrder(q)
	}
}

// readReceipt looks for what the key was answered with: several codes, or another request
// that it was used for with the same code.
func (ld *loader) readReceipt() {
	ld.receipt = nil
	a := &ld.anchor
	switch {
	case a.part == nil:
	case a.name != 0 && ld.group.State.OrderReceipt(a.slot, a.name, ld.id.Key, &ld.buf.receipt):
		ld.receipt = &ld.buf.receipt
	case a.part.Look.HasReceipt:
		ld.receipt = &a.part.Look.Receipt
	default:
		ld.findReceipt()
	}
}

// findReceipt takes what any of the codes was redeemed with for this order of the shop.
func (ld *loader) findReceipt() {
	for i := range ld.Codes {
		if l := ld.Codes[i].Look; l.HasReceipt {
			ld.receipt = &l.Receipt
			return
		}
	}
}

// lookBack looks in the history for the same.
func (ld *loader) lookBack(ctx context.Context) error {
	if err := ld.readArchivedReceipt(); err != nil {
		return HistoryError(ld.C, err)
	}
	for i := range ld.Codes {
		if p := &ld.Codes[i]; ld.receipt == nil {
			if err := ld.lookBackFor(&p.Ref, p.Look); err != nil {
				return err
			}
			ld.findReceipt()
		}
	}
	if err := ld.findReplaced(); err != nil {
		return OrNil(ld.C, err)
	}
	return ld.findSpent(ctx)
}
