package redemption

import (
	"bytes"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Shops without idempotency keys resend a paid order on every status change. With
// idempotency_source order.source_id, a keyless request redeems each code once per order for as
// long as the record is retained. With the source "order", so does a keyed request, except for card
// payments. The shard checks records in memory; archived ones are checked here before proposing.

// isOncePerOrder reports whether a request skips codes that its order has already redeemed.
func isOncePerOrder(id *core.Identity) bool {
	return id.ByOrder() && id.Flags&(shard.FlagDerived|shard.FlagOnce) != 0
}

// orderFingerprint covers the order's source ID, codes and amount. It ignores status, metadata,
// lines and session, which change over an order's life. sameCustomer compares the customer, who may
// have several identifiers; only an anonymous one is hashed here.
func (ld *loader) orderFingerprint() uint64 {
	return ld.orderFingerprintAt(ledger.OrderAmount(ld.req.Order), ld.req.Order.Currency)
}

func (ld *loader) orderFingerprintAt(amount int64, currency string) uint64 {
	f := ld.Service.core.Secret.NewFingerprinter(ld.buf.fingerprint)
	f.AddInt(int64(core.OpRedeem))
	f.AddString(ld.req.Order.SourceID)
	for i := range ld.req.Redeemables {
		q := &ld.req.Redeemables[i]
		if len(ld.req.Redeemables) > 1 || ld.automatic.enabled { // a single code is already the lookup key
			f.AddString(pricing.FoldedCode(ld.Project, q.ID))
		}
		f.AddInt(q.Gift.Credits.Or(0))
		f.AddInt(q.Reward.Points.Or(0))
		if q.Reward.ID != "" {
			f.AddString(q.Reward.ID)
		}
	}
	f.AddInt(amount)
	f.AddString(currency)
	if ld.Customer.Anonymous {
		f.AddInt(int64(ld.Customer.Profile.Hi))
	}
	sum := f.Sum()
	ld.buf.fingerprint = f.Buffer()
	return sum
}

// sameCustomer reports whether the request names rec's customer by any identifier. A customer
// erased since does not cause a conflict.
func (ld *loader) sameCustomer(rec *journal.Record) bool {
	if !ld.id.ByOrder() || !rec.ByOrder() || ld.Customer.Anonymous {
		return true
	}
	if ld.isCustomer(&ld.Customer, rec.Customer) {
		return true
	}
	// After an erasure, a retry's identifier may belong to a new customer.
	isRetry := ld.id.IsKeyed() && rec.Key == ld.id.Key || ld.priorOrder.replayed
	if isRetry && rec.Customer != (coupon.ID{}) {
		if _, exists := ld.Service.core.ShardOf(rec.Customer.Slot).State.CustomerProject(rec.Customer); !exists {
			return true
		}
	}
	// the first request may have created them
	now, err := ld.identifyCustomer()
	return err == nil && ld.isCustomer(&now, rec.Customer)
}

func (ld *loader) isCustomer(c *customers.CustomerRef, id coupon.ID) bool {
	if id == (coupon.ID{}) || c.Source.IsZero() {
		return id == c.ID && c.Source.IsZero() && c.Missing == nil
	}
	lead := func(id coupon.ID) coupon.ID { return ld.Service.core.ShardOf(id.Slot).State.Lead(id) }
	if id == c.ID || lead(id) == lead(c.ID) || slices.Contains(c.Guests, lead(id)) {
		return true
	}
	_, exists := ld.Service.core.ShardOf(id.Slot).State.CustomerProject(id)
	return !exists && c.ID == (coupon.ID{}) && c.Missing == nil
}

// identityFingerprint returns the fingerprint that the request's identity uses.
func (ld *loader) identityFingerprint(customer coupon.Hash) uint64 {
	if ld.id.ByOrder() {
		return ld.orderFingerprint()
	}
	return ld.fingerprint(customer)
}

// sameRequest reports whether rec was written by this request. It uses rec's fingerprint version,
// which may stem from an older release or other settings.
func (ld *loader) sameRequest(rec *journal.Record) bool {
	switch {
	case rec.Fingerprint != ld.id.Fingerprint && ld.echoes(rec):
		return ld.sameCustomer(rec)
	case isOncePerOrder(&ld.id) && (!ld.id.IsKeyed() || rec.Key != ld.id.Key):
		return rec.SameOrder(ld.id.Version(), ld.id.Fingerprint, ledger.OrderAmount(ld.req.Order)) && ld.sameCustomer(rec)
	case rec.FPVersion == coupon.ListedFingerprintVersion:
		return ld.sameOrderSource(rec)
	case rec.FPVersion == ld.id.Version():
		return rec.Fingerprint == ld.id.Fingerprint && ld.sameCustomer(rec)
	case rec.FPVersion == coupon.FingerprintVersion:
		return rec.Fingerprint == ld.fingerprint(ld.Customer.Mark())
	case rec.FPVersion == coupon.KeyedOrderFingerprintVersion:
		return ld.req.Order != nil && rec.Fingerprint == ld.orderFingerprint()
	}
	return true
}

// sameOrderSource returns false only if the request and rec name different orders.
func (ld *loader) sameOrderSource(rec *journal.Record) bool {
	number := journal.DetailOf(rec.Details, journal.TagOrderSource)
	return len(number) == 0 || ld.req.Order == nil || wire.Unnamed(ld.req.Order.SourceID) || string(number) == ld.req.Order.SourceID
}

// queryByOrder makes q also find the order's earlier redemption.
func (ld *loader) queryByOrder(q *shard.Query) {
	q.Order, q.Codes, q.Past = nil, ld.id.IsKeyed() && !ld.req.Past, ld.req.Past
	if isOncePerOrder(&ld.id) {
		q.Order = ld.orderSourceID()
	}
}

// markJournalPos records the journal position. It must precede reads of memory, history and views.
func (ld *loader) markJournalPos() {
	if (ld.req.Order != nil || ld.orderHistory.needed) && ld.Group != nil {
		ld.journalPos = ld.verified().LastSeq()
	}
}

// loadArchivedReceipt searches the history for the order's redemption of a loaded code. Codes without an
// active redemption are skipped.
func (ld *loader) loadArchivedReceipt(ref *domain.CodeRef, l *shard.Look) error {
	v := &l.View
	if !isOncePerOrder(&ld.id) || l.HasReceipt || !v.Found || (v.Used == 0 || v.IsGift && ld.id.IsKeyed()) && !ld.req.Past {
		return nil
	}
	archived := ref.Group.Evicted()
	if archived < v.IssueSeq || archived == 0 {
		return nil
	}
	found, err := ld.Service.archivedOrderRedemption(ref.Group, v, ld.req.Order.SourceID, ld.req.Past, &l.Receipt)
	if err != nil {
		return domain.HistoryError(ld.Call, err)
	}
	l.HasReceipt = found
	return nil
}

// archivedOrderRedemption reads a code's active archived redemption for an order. For an import, an imported
// redemption matches even if it was rolled back.
func (svc *Service) archivedOrderRedemption(g *core.ShardGroup, v *tables.CodeView, sourceID string, past bool, rec *journal.Record) (bool, error) {
	source := []byte(sourceID)
	rolledBack := map[uint64]bool{}

	// The shard has already judged the redemptions that are still in memory.
	archived := max(g.Evicted(), g.History.Durable())

	search := core.ArchiveSearch{
		Trace:      journal.ReceiptTrace(journal.KindRedeem, v.Slot, uint64(v.Ordinal), svc.core.OrderKey(v.Project, sourceID)),
		From:       v.IssueSeq,
		Candidates: svc.domain.RedemptionCandidates(g, v.Project, source),
		Match: func(b []byte) bool {
			var record journal.Record
			if journal.DecodeRecord(b, &record) != nil || record.Seq > archived || rolledBack[record.Seq] {
				return false
			}

			return record.ID.Slot == v.Slot && record.Ordinal == v.Ordinal && bytes.Equal(record.OrderNumber(), source)
		},
	}

	for {
		if found, err := g.NewestArchived(&search, rec); !found {
			return false, err
		}
		if past && rec.IsPast() {
			return true, nil
		}
		left, err := hasLeftOrder(g, rec.ID)
		if err != nil || !left {
			return err == nil, err
		}
		rolledBack[rec.Seq] = true
	}
}

// hasLeftOrder reports whether a redemption was fully rolled back or its code was removed by a change.
// The shard's index of orders drops a redemption in both cases, and the archive must agree with it.
func hasLeftOrder(g *core.ShardGroup, id coupon.ID) (bool, error) {
	current, err := orderstate.CurrentRedemption(g, id)
	if err != nil {
		return false, err
	}

	var redemption, rollback journal.Record
	if found, err := domain.Event(g, current, &redemption); !found {
		return false, errors.Join(node.ErrHistory, err)
	}

	found, err := domain.NewestRollback(g, &redemption, &rollback)

	return found && rollback.Flags&journal.RecordEnd != 0, err
}

// identifyRedemption derives the idempotency identity from the header or else, by
// idempotency_source, from the tracking ID or order. A keyed redemption is still indexed by its
// order, and with the source "order" deduplicated by it. The caller sets the fingerprint.
func (svc *Service) identifyRedemption(c *core.Call, p *catalog.Project, req *wire.RedeemRequest) core.Identity {
	named := req.Order != nil && !wire.Unnamed(req.Order.SourceID)
	byOrder := named && (p.IdempotencySource == core.SourceOrderSource || p.IdempotencySource == core.SourceOrder)
	switch {
	case req.Options.AutomaticPromotions && !req.Sold:
		return svc.automaticIdentity(c)
	case req.Past && named: // imports are deduplicated by code and order
		id := svc.core.Identify(c, core.OpRedeem, 0)
		id.Flags |= shard.FlagOrder | shard.FlagOnce
		return id
	case c.Key == "" && byOrder, req.Sold && named:
		return core.Identity{Key: svc.core.OrderKey(c.Caller.Project, req.Order.SourceID), Flags: shard.FlagDerived | shard.FlagOrder}
	case c.Key == "" && p.IdempotencySource == core.SourceTracking && !wire.Unnamed(req.TrackingID):
		return core.Identity{Key: svc.core.KeyHash(c.Caller.Project, core.OpRedeem, "\x00"+core.SourceTracking+"\x00"+req.TrackingID), Flags: shard.FlagDerived}
	}
	id := svc.core.Identify(c, core.OpRedeem, 0)
	if byOrder {
		id.Flags |= shard.FlagOrder
	}
	// reconciliation may list a code twice
	if byOrder && p.IdempotencySource == core.SourceOrder && core.CallerState(&c.Caller).Reconciled == nil {
		id.Flags |= shard.FlagOnce
	}
	return id
}

// fingerprint covers the operation, redeemables, order, customer and metadata, but not the path,
// tracking ID, expansions or preferences. customer must be the same before and after the customer
// is created.
func (ld *loader) fingerprint(customer coupon.Hash) uint64 {
	f := ld.Service.core.Secret.NewFingerprinter(ld.buf.fingerprint)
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
	ld.buf.fingerprint = f.Buffer()
	return sum
}
