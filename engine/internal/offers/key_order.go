package offers

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Shops that give no keys send a paid order again at each later change: when it is shipped,
// delivered, given a note. In a project whose idempotency_source is order.source_id such a
// request redeems a code once for an order, for as long as the redemption is kept; where it is order,
// one with a key does, too, but for what a card pays (paid.go). What is
// in memory the shard sees (shard/apply_redeem_once.go); what was archived is looked for here, before
// anything is proposed.

// once reports a request that redeems only what its order has not redeemed yet.
func once(id *core.Identity) bool {
	return id.ByOrder() && id.Flags&(shard.FlagDerived|shard.FlagOnce) != 0
}

// orderFingerprint covers what makes a paid order the same when it is sent again: its number,
// the codes with what is asked of each, and the amount. Status, metadata, lines and session
// change while the order goes its way. The customer is compared by sameCustomer, since one has
// several names; only who has none is known by the profile.
func (ld *loader) orderFingerprint() uint64 {
	f := ld.E.core.Secret.NewFingerprinter(ld.buf.said)
	f.AddInt(int64(core.OpRedeem))
	f.AddString(ld.req.Order.SourceID)
	for i := range ld.req.Redeemables {
		q := &ld.req.Redeemables[i]
		if len(ld.req.Redeemables) > 1 { // one alone is where the request is looked for
			f.AddString(foldedCode(ld.project, q.ID))
		}
		f.AddInt(q.Gift.Credits.Or(0))
		f.AddInt(q.Reward.Points.Or(0))
		if q.Reward.ID != "" {
			f.AddString(q.Reward.ID)
		}
	}
	f.AddInt(saidAmount(ld.req.Order))
	f.AddString(ld.req.Order.Currency)
	if ld.customer.nameless {
		f.AddInt(int64(ld.customer.profile.Hi))
	}
	sum := f.Sum()
	ld.buf.said = f.Buffer()
	return sum
}

// foldedCode is a code without the differences that its project knows none of.
func foldedCode(p *catalog.Project, text string) string {
	folded, err := RulesOf(p).AppendFolded(nil, []byte(text))
	if err != nil {
		return text
	}
	return string(folded)
}

// sameCustomer reports whether the request speaks of the customer of the record, by whatever
// name. Who was forgotten since is nobody's equal, and is not held against the order.
func (ld *loader) sameCustomer(rec *shard.Record) bool {
	if !ld.id.ByOrder() || !rec.ByOrder() || ld.customer.nameless {
		return true
	}
	if ld.isCustomer(&ld.customer, rec.Customer) {
		return true
	}
	now, err := ld.E.IdentifyCustomer(ld.C, ld.project, ld.req.Customer) // who was created with the first request
	return err == nil && ld.isCustomer(&now, rec.Customer)
}

func (ld *loader) isCustomer(c *CustomerRef, id coupon.ID) bool {
	if id == (coupon.ID{}) || c.Source.IsZero() {
		return id == c.ID && c.Source.IsZero() && c.Missing == nil
	}
	lead := func(id coupon.ID) coupon.ID { return ld.E.core.ShardOf(id.Slot).State.Lead(id) }
	if id == c.ID || lead(id) == lead(c.ID) || slices.Contains(c.guests, lead(id)) {
		return true
	}
	_, there := ld.E.core.ShardOf(id.Slot).State.CustomerProject(id)
	return !there && c.ID == (coupon.ID{}) && c.Missing == nil
}

// saidAmount is the amount of an order, or what its lines come to where it names none.
func saidAmount(o *wire.Order) (sum int64) {
	if amount, ok := o.Amount.Get(); ok {
		return amount
	}
	for i := range o.Items {
		it := toItem(&o.Items[i])
		sum += costOf(&it)
	}
	return sum
}

// saidOf is the fingerprint that the identity of the request asks for.
func (ld *loader) saidOf(customer coupon.Hash) uint64 {
	if ld.id.ByOrder() {
		return ld.orderFingerprint()
	}
	return ld.fingerprint(customer)
}

// SameRequest reports whether the request is the one that left the record. It is compared
// by the rule of the record, which an older release left or another setting of the project.
func (ld *loader) sameRequest(rec *shard.Record) bool {
	switch {
	case once(&ld.id) && (!ld.id.IsKeyed() || rec.Key != ld.id.Key):
		return rec.SameOrder(ld.id.Version(), ld.id.Fingerprint, saidAmount(ld.req.Order)) && ld.sameCustomer(rec)
	case rec.FPVersion == coupon.ListedFingerprintVersion:
		return ld.sameNumber(rec)
	case rec.FPVersion == ld.id.Version():
		return rec.Fingerprint == ld.id.Fingerprint && ld.sameCustomer(rec)
	case rec.FPVersion == coupon.FingerprintVersion:
		return rec.Fingerprint == ld.fingerprint(ld.customer.Mark())
	case rec.FPVersion == coupon.KeyedOrderFingerprintVersion:
		return ld.req.Order != nil && rec.Fingerprint == ld.orderFingerprint()
	}
	return true
}

// sameNumber reports whether the request is not for another order of the shop than the one of the record.
func (ld *loader) sameNumber(rec *shard.Record) bool {
	number := shard.DetailOf(rec.Details, shard.TagOrderSource)
	return len(number) == 0 || ld.req.Order == nil || wire.Unnamed(ld.req.Order.SourceID) || string(number) == ld.req.Order.SourceID
}

// expectOrder has a look find what the order has redeemed.
func (ld *loader) expectOrder(q *shard.Query) {
	q.Order, q.Codes, q.Past = nil, ld.id.IsKeyed() && !ld.req.Past, ld.req.Past
	if once(&ld.id) {
		q.Order = ld.orderNumber()
	}
}

// beginLook notes how far the journal has come, before memory, history and views are looked at.
func (ld *loader) beginLook() {
	if (ld.req.Order != nil || ld.earlier.asked) && ld.group != nil {
		ld.seen = ld.group.State.LastSeq()
	}
}

// lookBackFor looks in the history for what the order has redeemed of a code that was just
// looked at. A code without a use that stands has nothing there.
func (ld *loader) lookBackFor(ref *codeRef, l *shard.Look) error {
	v := &l.View
	if !once(&ld.id) || l.HasReceipt || !v.Found || (v.Used == 0 || v.IsGift && ld.id.IsKeyed()) && !ld.req.Past {
		return nil
	}
	archived := ref.Group.Evicted()
	if archived < v.IssueSeq || archived == 0 {
		return nil
	}
	found, err := redeemedFor(ref.Group, v, ld.E.core.OrderKey(v.Project, ld.req.Order.SourceID), []byte(ld.req.Order.SourceID), ld.req.Past, &l.Receipt)
	if err != nil {
		return HistoryError(ld.C, err)
	}
	l.HasReceipt = found
	return nil
}

// redeemedFor reads the archived redemption of a code that stands for an order of the shop. Who tells the past finds it also
// if it was given back since.
func redeemedFor(g *core.ShardGroup, v *shard.CodeView, key coupon.Hash, source []byte, past bool, rec *shard.Record) (bool, error) {
	trace := shard.ReceiptTrace(shard.KindRedeem, v.Slot, uint64(v.Ordinal), key)
	over := map[uint64]bool{} // those that were rolled back since
	history, err := node.Past(g)
	if err != nil {
		return false, err
	}
	for {
		b, err := history.Newest(nil, trace, v.IssueSeq, func(b []byte) bool {
			var one shard.Record
			return shard.DecodeRecord(b, &one) == nil && one.ID.Slot == v.Slot && one.Ordinal == v.Ordinal &&
				bytes.Equal(one.OrderNumber(), source) && !over[one.Seq]
		})
		if found, err := old(b, err, rec); !found {
			return false, err
		}
		if past && rec.IsPast() {
			return true, nil
		}
		back, err := rolledBack(g, []coupon.ID{rec.ID})
		if err != nil || back == 0 {
			return err == nil, err
		}
		over[rec.Seq] = true
	}
}

// identifyRedemption is identify with the project's idempotency_source: a client
// that cannot set a header may have its tracking id or order as the key. The
// header always wins; what it redeems is still known by its order (key_order.go), and with the
// source "order" a code is redeemed once for that all the same. The
// fingerprint is the caller's to fill in.
func (e *Offers) identifyRedemption(c *core.Call, p *catalog.Project, req *wire.RedeemRequest) core.Identity {
	named := req.Order != nil && !wire.Unnamed(req.Order.SourceID)
	byOrder := named && (p.IdempotencySource == core.SourceOrderSource || p.IdempotencySource == core.SourceOrder)
	switch {
	case req.Past && named: // the same code has been redeemed for the same order once, whoever tells it how often
		id := e.core.Identify(c, core.OpRedeem, 0)
		id.Flags |= shard.FlagOrder | shard.FlagOnce
		return id
	case c.Key == "" && byOrder, req.Sold && named:
		return core.Identity{Key: e.core.OrderKey(c.Caller.Project, req.Order.SourceID), Flags: shard.FlagDerived | shard.FlagOrder}
	case c.Key == "" && p.IdempotencySource == core.SourceTracking && !wire.Unnamed(req.TrackingID):
		return core.Identity{Key: e.core.KeyHash(c.Caller.Project, core.OpRedeem, "\x00"+core.SourceTracking+"\x00"+req.TrackingID), Flags: shard.FlagDerived}
	}
	id := e.core.Identify(c, core.OpRedeem, 0)
	if byOrder {
		id.Flags |= shard.FlagOrder
	}
	if byOrder && p.IdempotencySource == core.SourceOrder && core.Proof(&c.Caller).Listed == nil { // a list may have it twice
		id.Flags |= shard.FlagOnce
	}
	return id
}

// SlotOfKey is where something new lies that follows from no name: a retry meets its receipt there.
func SlotOfKey(id core.Identity) uint16 { return uint16(id.Key.Hi % coupon.Slots) }

// fingerprint covers operation, redeemables, order, customer and metadata; not
// path, tracking id, expansions or preferences. customer is the one identity
// that stays the same before and after the customer came into being.
func (ld *loader) fingerprint(customer coupon.Hash) uint64 {
	f := ld.E.core.Secret.NewFingerprinter(ld.buf.said)
	f.AddInt(int64(core.OpRedeem))
	for i := range ld.req.Redeemables {
		q := &ld.req.Redeemables[i]
		f.AddString(q.Object)
		f.AddString(q.ID)
		if v, ok := q.Gift.Credits.Get(); ok {
			f.AddInt(v)
		} else {
			f.AddAbsent()
		}
		if v, ok := q.Reward.Points.Get(); ok {
			f.AddInt(v)
		}
		if q.Reward.ID != "" {
			f.AddString(q.Reward.ID)
		}
	}
	if ld.req.Order != nil {
		f.Add(ld.buf.order)
	} else {
		f.AddAbsent()
	}
	f.AddInt(int64(customer.Hi))
	f.AddInt(int64(customer.Lo))
	f.Add(ld.req.Metadata)
	sum := f.Sum()
	ld.buf.said = f.Buffer()
	return sum
}
