package offers

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// FormerSince is the active version of the log in which every node can read former ids.
const FormerSince = 3

// What a restored state lacked and a list has brought back (engine.Reconcile) is in new records. Shops have stored the ids
// of the old ones, and refund by them. So answers go on showing these, and requests find the records by them.

// knownID is the id by which the world knows a redemption.
func (e *Offers) knownID(rec *shard.Record) string { return e.RedemptionID(formerID(rec, rec.ID)) }

// backOf is knownID of the redemption that a rollback gave back: the record of the rollback has its former id, too.
func (e *Offers) backOf(rec *shard.Record) string { return e.RedemptionID(formerID(rec, rec.Ref)) }

// formerID returns the ID that a record had before a restore, or else current.
func formerID(rec *shard.Record, current coupon.ID) coupon.ID {
	if ids, n := rec.Former(); n > 0 {
		return ids[0]
	}
	return current
}

// withFormer adds the ids from before the restore to the details of what a list brings back.
func withFormer(c *core.Call, details []byte) []byte {
	if listed := core.Proof(&c.Caller).Listed; listed != nil {
		return shard.AppendFormer(details, listed.Former[:]...)
	}
	return details
}

// listed is what a list says of the redemption, if that is brought back; nil for what happens now.
func (in *input) listed() *core.Listed { return core.Proof(&in.C.Caller).Listed }

// markListed has the shop's own request get this redemption as its answer: see coupon.ListedFingerprintVersion.
func (ld *loader) markListed(h *shard.Header) {
	if l := ld.listed(); l != nil {
		h.FingerprintVersion, h.Fingerprint = coupon.ListedFingerprintVersion, uint64(l.OrderAmount)
	}
}

// leaveEnds is for a redemption that has happened: its code may have ended since, or be closed at this hour.
func (p *redeemable) leaveEnds() {
	p.Look.View.Until, p.facts.CampaignUntil, p.until, p.closed = shard.AlwaysUntil, shard.AlwaysUntil, shard.AlwaysUntil, false
}

// costsUnknown reports a redemption that was brought back without what its order cost.
func costsUnknown(rec *shard.Record) bool {
	return rec.FPVersion == coupon.ListedFingerprintVersion && rec.Fingerprint == 0
}

// formerly returns the records that a list has brought back for an id from before a restore: none for an id that is not lost,
// and several for one that stood for several codes.
func (e *Offers) formerly(ctx context.Context, c *core.Call, id coupon.ID) ([]shard.Record, error) {
	g := e.core.ShardOf(id.Slot)
	if shard.GenerationOf(id) == g.State.Generation() {
		return nil, nil // given out here since the last restore: generations have no order
	}
	var rec shard.Record
	if ok, err := Event(g, id, &rec); ok || err != nil {
		return nil, err
	}
	if err := e.AwaitViews(ctx); err != nil {
		return nil, ViewError(c, err)
	}
	var found []shard.Record
	for _, kind := range [...]views.ListKind{views.Redemptions, views.Transactions} {
		page, err := e.Views.List(views.ListQuery{Kind: kind, Project: c.Caller.Project, Former: id, Limit: coupon.RedeemablesMax})
		if err != nil {
			return nil, ViewError(c, err)
		}
		for _, ref := range page.Refs {
			var rec shard.Record
			if ok, err := Record(e.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
				return nil, HistoryError(c, err)
			}
			found = append(found, rec)
		}
		if len(found) > 0 {
			break // a redemption of a card is in both lists
		}
	}
	return found, nil
}

// nowKnownAs is the id of the record that stands for an id: the same, but for one that was lost and brought back.
func (e *Offers) nowKnownAs(ctx context.Context, c *core.Call, id coupon.ID) (coupon.ID, error) {
	again, err := e.formerly(ctx, c, id)
	if err != nil || len(again) == 0 {
		return id, err
	}
	return again[0].ID, nil
}

// KnownUse is a redemption that a shop knows of.
type KnownUse struct {
	*wire.Redemption
	Now  string // the id of its record
	ByID bool   // it was found by its id, not by its order
	// IsBroughtBack: a list has made it.
	IsBroughtBack bool
}

// UseID reads the id of a redemption, or that of its entry in the ledger of a card.
func (e *Offers) UseID(id string) (at coupon.ID, ok bool) {
	if at, ok = e.core.Secret.ParseID(coupon.PrefixRedemption, id); !ok {
		at, ok = e.core.Secret.ParseID(coupon.PrefixTransaction, id)
	}
	return at, ok
}

// KnownUse looks for the redemption of a code by its id, which may be that of a stack, or by its order. nil is none. An order
// may have several: fits chooses among them.
func (e *Offers) KnownUse(ctx context.Context, c core.Call, code, id, order string, fits func(*KnownUse) bool) (*KnownUse, error) {
	if err := e.AwaitViews(ctx); err != nil { // lists are behind after a restore
		return nil, ViewError(&c, err)
	}
	at, named := e.UseID(id)
	if named {
		same, err := e.redemptionsNamed(ctx, &c, at)
		if err != nil {
			return nil, err
		}
		found, err := e.useOf(&c, same, code, func(*KnownUse) bool { return true })
		if found != nil {
			found.ByID = true
		}
		if found != nil || err != nil {
			return found, err
		}
	}
	if order == "" {
		return nil, nil
	}
	page, err := e.Views.List(views.ListQuery{Kind: views.Redemptions, Project: c.Caller.Project, Order: order, Limit: coupon.ListSameInstantMax})
	if err != nil {
		return nil, ViewError(&c, err)
	}
	var others []shard.Record
	for _, ref := range page.Refs {
		var rec shard.Record
		if ok, err := Record(e.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
			return nil, HistoryError(&c, err)
		}
		// One with an id of its own, or from before the restore, is another redemption on the same order.
		now := e.core.Shards[ref.Shard].State.Generation()
		if _, n := rec.Former(); !named || n == 0 && shard.GenerationOf(rec.ID) == now && shard.GenerationOf(at) != now {
			others = append(others, rec)
		}
	}
	return e.useOf(&c, others, code, fits)
}

// redemptionsNamed are the records of a redemption, or of all codes of a stack.
func (e *Offers) redemptionsNamed(ctx context.Context, c *core.Call, id coupon.ID) ([]shard.Record, error) {
	again, err := e.formerly(ctx, c, id)
	if len(again) > 0 || err != nil {
		return again, err
	}
	g := e.core.ShardOf(id.Slot)
	var rec shard.Record
	switch ok, err := Event(g, id, &rec); {
	case err != nil:
		return nil, HistoryError(c, err)
	case !ok || rec.Project != c.Caller.Project:
		return nil, nil
	case rec.Kind != shard.KindOrder:
		return []shard.Record{rec}, nil
	}
	for _, child := range shard.Children(nil, &rec) {
		var one shard.Record
		if ok, err := Event(g, child, &one); !ok {
			return nil, HistoryError(c, err)
		}
		again = append(again, one)
	}
	return again, nil
}

// useOf returns the first redemption of a code among records that fits.
func (e *Offers) useOf(c *core.Call, among []shard.Record, code string, fits func(*KnownUse) bool) (*KnownUse, error) {
	for i := range among {
		rec := &among[i]
		if rec.Kind != shard.KindRedeem {
			continue
		}
		r, err := e.redemptionOf(c, e.core.ShardOf(rec.ID.Slot), rec)
		if err != nil {
			return nil, err
		}
		one := &KnownUse{Redemption: r, Now: e.RedemptionID(rec.ID), IsBroughtBack: rec.FPVersion == coupon.ListedFingerprintVersion}
		if r.Voucher != nil && r.Voucher.Code == code && fits(one) {
			return one, nil
		}
	}
	return nil, nil
}

// KnownEntry looks for an entry in the ledger of a card, by its id, by the id that its caller gave it, or by its key, however old.
// amount is what it moved; none where that is not known any more.
func (e *Offers) KnownEntry(ctx context.Context, c core.Call, card, id, source, key string) (amount wire.Opt[int64], found bool, err error) {
	if err := e.AwaitViews(ctx); err != nil {
		return amount, false, ViewError(&c, err)
	}
	if at, ok := e.core.Secret.ParseID(coupon.PrefixTransaction, id); ok {
		if at.Seq&importedEntry != 0 {
			return amount, true, nil // with the card
		}
		same, err := e.redemptionsNamed(ctx, &c, at)
		if len(same) > 0 || err != nil {
			if len(same) > 0 {
				amount = wire.Some(creditsOf(&same[0]))
			}
			return amount, len(same) > 0, err
		}
	} else if wire.Unnamed(source) {
		return amount, false, errors.New("it has no ledger ID or source ID for deduplication")
	}
	for p := (Page{Limit: coupon.ListLimitMax}); !wire.Unnamed(source); {
		l, err := e.Transactions(ctx, c, card, p)
		if err != nil {
			return amount, false, err
		}
		for i := range l.Data {
			if keyed, err := e.hasKey(&c, l.Data[i].ID, key); keyed || err != nil || string(l.Data[i].SourceID) == source {
				return wire.Some(l.Data[i].Details.Balance.Amount), err == nil, err
			}
		}
		if p.Cursor = l.NextCursor; !l.HasMore {
			break
		}
	}
	return amount, false, nil
}

// hasKey reports an entry of a ledger that a change of the balance has made under a key.
func (e *Offers) hasKey(c *core.Call, entry, key string) (bool, error) {
	id, ok := e.core.Secret.ParseID(coupon.PrefixTransaction, entry)
	if !ok || key == "" || id.Seq&importedEntry != 0 {
		return false, nil
	}
	var rec shard.Record
	found, err := Event(e.core.ShardOf(id.Slot), id, &rec)
	return found && rec.Kind == shard.KindBalance && rec.Key == e.core.KeyHash(c.Caller.Project, core.OpBalance, key), OrNil(c, err)
}
