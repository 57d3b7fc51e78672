package orderchange

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// identify derives the request's idempotency key and fingerprint.
func (ch *change) identify() error {
	requested := *ch.Request
	requested.DifferenceDue, requested.OrderVersion, requested.Dry = wire.Opt[int64]{}, "", false

	text, err := json.Marshal(&requested)
	if err != nil {
		return core.AsWire(ch.call, err)
	}

	return ch.identifyBy(ch.core.FingerprintOf(opChangeOrder, ch.Order.Name, text))
}

func (ch *change) identifyBy(fingerprint uint64) error {
	ch.id = ch.core.Identify(ch.call, opChangeOrder, fingerprint)

	key, err := ch.redemption.NewChangeKey(ch.Project, ch.Group, ch.Order.Name, ch.id)
	ch.key = key

	return domain.WireError(ch.call, err)
}

// findReceipt returns the key's receipt or, without a key, the latest change if it was the same request.
func (ch *change) findReceipt() (*journal.Record, error) {
	rec := new(journal.Record)
	if ch.call.Key != "" {
		if found, err := ch.Group.Receipt(ch.key.Receipt(), rec); !found {
			return nil, domain.WireError(ch.call, err)
		}
		ch.Group.Show(rec)
		return rec, domain.SameRequest(ch.call, rec, ch.id.Fingerprint)
	}
	on := &ch.Order.Redemptions[len(ch.Order.Redemptions)-1]
	if ch.Request.Dry || !journal.HasField(on.Rec.Details, journal.TagDue) || on.Rec.Fingerprint != ch.id.Fingerprint {
		return nil, nil
	}
	since, err := ch.changedSince(on)
	if since || err != nil {
		return nil, err
	}
	return &on.Rec, nil
}

// changedSince reports whether the order was modified after a change. An identical request is then
// not a retry.
func (ch *change) changedSince(on *orderstate.RedeemedOn) (bool, error) {
	var back journal.Record
	if returned, err := domain.NewestReversal(on.Group, journal.KindReturn, &on.Rec, &back); returned || err != nil {
		return returned, err
	}
	for _, id := range on.Rec.Members() {
		var red journal.Record
		if ok, err := domain.Event(on.Group, id, &red); !ok {
			return false, errors.Join(node.ErrHistory, err)
		}
		if returned, err := domain.NewestRollback(on.Group, &red, &back); returned || err != nil {
			return returned, err
		}
	}
	return ch.Order.Sale != nil && ledger.MomentOf(&on.Rec).IsBefore(ch.Order.Sale) && !ch.Order.Sale.IsChanged(), nil
}

// isStale reports whether the order gained a redemption or rollback since it was read. That
// covers other changes, which roll back everything.
func (ch *change) isStale(ctx context.Context) (bool, error) {
	if _, err := ch.Group.Log.ReadIndex(ctx); err != nil { // wait for a partly applied entry
		return false, core.Replication(ch.call, err)
	}
	if ch.Group.State.LastSeq() == ch.journalPos {
		return false, nil
	}
	for _, s := range ch.Requests {
		for _, member := range s.Members() {
			var back journal.Record
			if found, err := domain.NewestRollback(ch.Group, &member, &back); err != nil {
				return false, domain.HistoryError(ch.call, err)
			} else if found && back.Seq > ch.journalPos {
				return true, nil
			}
		}
	}
	now, err := ch.orderState.FindOrder(ctx, ch.call, ch.Project, ch.core.Secret.FormatID(coupon.PrefixOrder, ch.Order.ID))
	return err == nil && len(now.Redemptions) > len(ch.Order.Redemptions), err
}
