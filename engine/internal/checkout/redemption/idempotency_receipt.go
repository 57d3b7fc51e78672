package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// An idempotency key is anchored to the request's first code (P3). With several codes the anchor is
// its text: under PARTIAL that code may be created between an attempt and its retry, which must
// look in the same place. The anchor therefore depends only on the request.

// anchor locates the receipt of an idempotency key.
type anchor struct {
	part     *loadedCode // the first with valid text, or nil
	slot     uint16      // of name
	name     uint64      // 0 for a single code, which is its own anchor
	unissued bool        // name does not belong to a code
	err      error       // a failed read of the archive, which leaves slot unknown
}

func (a *anchor) keyRef(key coupon.Hash) shard.KeyRef {
	return shard.KeyRef{Kind: journal.KindOrder, Slot: a.slot, Anchor: a.name, Key: key}
}

func (ld *loader) resolveAnchor() {
	if ld.replaces != nil {
		ld.anchor = ld.replaces.Key.anchor
		return
	}
	if ld.isKeyedByOrder() {
		ld.anchor = ld.orderAnchor()
		if !ld.automatic.enabled && ld.late == nil { // its codes are still searched for the order's redemptions
			ld.anchor.part = &ld.Codes[0]
		}
		return
	}
	if !ld.stackID.IsZero() && ld.Group != nil {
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
		if q.ByPlace { // an ID cannot precede its code
			ld.anchor.slot, ld.anchor.name = q.Slot, shard.NameOf(coupon.Hash{Lo: uint64(q.Ordinal)})
		}
		if len(ld.Codes) == 1 {
			ld.anchor.name = 0
		}
		return
	}
}

// anchorIn anchors a key to a name that is not a code's.
func (svc *Service) anchorIn(g *core.ShardGroup, name, key coupon.Hash) anchor {
	a := anchor{slot: name.Slot(), name: shard.NameOf(name), unissued: true}
	a.slot, a.err = svc.core.ReceiptSlot(g, name.Lo, a.keyRef(key))
	return a
}

// ordinal returns the anchor code's ordinal as of the last load.
func (a *anchor) ordinal() uint32 {
	if a.unissued {
		return journal.NoCode
	}
	if v := &a.part.Look.View; v.Found {
		return v.Ordinal
	}
	return journal.NoCode
}

func (ld *loader) prepareQueries() {
	ld.session = ld.requestedSession()
	ld.queryCodes()
}

func (ld *loader) queryCodes() {
	ld.resolveAnchor()
	for i := range ld.Codes {
		p := &ld.Codes[i]
		q := &p.Ref.Query
		// Check every code, so that reordering them under the same key conflicts instead of
		// redeeming again.
		q.Kind, q.Key, q.Session = journal.KindRedeem, ld.id.Key, ld.session.name
		ld.queryByOrder(q)
	}
}

// loadReceipt looks up the key's receipt at the anchor, then at each code.
func (ld *loader) loadReceipt() {
	ld.receipt = nil
	a := &ld.anchor
	switch {
	case a.part == nil:
	case a.name != 0 && ld.verified().OrderReceipt(a.slot, a.name, ld.id.Key, &ld.buf.receipt):
		ld.receipt = &ld.buf.receipt
	case a.part.Look.HasReceipt:
		ld.receipt = &a.part.Look.Receipt
	default:
		ld.findReceipt()
	}
}

// findReceipt takes the first receipt found at any code.
func (ld *loader) findReceipt() {
	for i := range ld.Codes {
		if l := ld.Codes[i].Look; l.HasReceipt {
			ld.receipt = &l.Receipt
			return
		}
	}
}

// loadOlderReceipts extends the receipt search to archived and replaced redemptions, and to spent points.
func (ld *loader) loadOlderReceipts(ctx context.Context) error {
	if ld.late != nil { // its checkout has searched
		return ld.checkLatePayment()
	}
	if err := ld.loadClaimedReceipt(); err != nil || ld.priorOrder.replayed {
		return err
	}
	if sale := ld.saleOfToken(); sale != nil {
		ld.receipt = sale
		return nil
	}
	if ld.automatic.enabled {
		return ld.loadOrderReceipt(ctx)
	}
	if err := ld.readArchivedReceipt(); err != nil {
		return domain.HistoryError(ld.Call, err)
	}
	for i := range ld.Codes {
		if p := &ld.Codes[i]; ld.receipt == nil {
			if err := ld.loadArchivedReceipt(&p.Ref, p.Look); err != nil {
				return err
			}
			ld.findReceipt()
		}
	}
	if err := ld.loadReplacedReceipt(); err != nil {
		return domain.WireError(ld.Call, err)
	}
	if err := ld.loadEmptyReport(); err != nil {
		return err
	}
	if err := ld.loadPaidSale(); err != nil {
		return err
	}
	return ld.loadPointsReceipt(ctx)
}
