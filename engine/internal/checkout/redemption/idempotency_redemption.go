package redemption

import (
	"errors"
	"net/url"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// A redemption is replayed only while it remains in effect (P3). Otherwise a shop that rolls back
// after a failed payment and retries with the same key would ship an order on an unused code.
//
//   - A rolled back redemption yields already_rolled_back and needs a new key. A key derived from
//     the body is freed instead, and the request is decided again.
//   - Rolling back one code of a stack has the same error, since the promised discount no longer
//     applies. A derived key is freed only once all are rolled back.
//   - Partial refunds and returns leave the redemption in effect.
//
// Rollbacks are permanent, so reading them after leadership confirmation and the receipt is
// linearizable (P1).

// replay returns the stored outcome or a conflict. If known is false, the key is free again.
func (co *checkout) replay(rec *journal.Record) (reply shard.Reply, known bool, err error) {
	switch {
	case co.automatic.replays: // findRepeated has compared them
	case co.priorOrder.replayed && co.sameCustomer(rec): // the claim covers the rest
	case co.paid.repeated && co.result.Cart.ComparableAmount(rec) != rec.Order && !lacksOrderAmount(rec):
		return reply, true, co.errKeyConflict(rec, "The card already paid for this order when its total was different. Roll back that redemption, then redeem again")
	case !co.paid.repeated && !co.sameRequest(rec):
		return reply, true, co.errKeyConflict(rec, "")
	case co.automatic.enabled:
		if err := co.checkSameGoods(rec); err != nil {
			return reply, true, err
		}
	}
	if rec.Flags&journal.RecordChild != 0 { // found by order; respond with the parent
		if ok, err := domain.Event(co.Group, rec.Ref, &co.buf.record); !ok {
			return reply, true, domain.HistoryError(co.Call, err)
		}
		rec = &co.buf.record
	}
	known, err = co.checkReplayable(rec)
	return shard.Reply{Outcome: coupon.OK, Replayed: true, ID: rec.ID, Seq: rec.Seq, Stamp: rec.Stamp}, known, err
}

// replayed is replay for a receipt that the shard has found.
func (ld *loader) replayed(reply *shard.Reply) (known bool, err error) {
	if ok, err := domain.Record(ld.Group, reply.Seq, &ld.buf.record); !ok {
		return true, domain.HistoryError(ld.Call, err)
	}
	if !ld.sameCustomer(&ld.buf.record) || ld.buf.record.FPVersion == coupon.ListedFingerprintVersion && !ld.sameOrderSource(&ld.buf.record) {
		return true, ld.errKeyConflict(&ld.buf.record, "")
	}
	return ld.checkReplayable(&ld.buf.record)
}

// errKeyConflict returns a key conflict that names the original redemption, if the caller may see it.
// Public keys get no details, or guessing keys would reveal purchases.
func (ld *loader) errKeyConflict(rec *journal.Record, reason string) error {
	caller := &ld.Call.Caller
	if core.AsShopper(ld.Call) != nil || !caller.May(staff.Redemptions, staff.Read) && (caller.Staff != 0 || !caller.May(staff.RollBack, staff.Change)) {
		return core.Declined(ld.Call, coupon.KeyConflict, reason)
	}
	id, path := rec.ID, "/rollback"
	if rec.Flags&journal.RecordChild != 0 {
		id = rec.Ref
	}
	if rec.Kind == journal.KindOrder || id != rec.ID {
		path = "/rollbacks"
	}
	first := ld.Service.domain.RedemptionID(id)
	details, change := "It was used for the redemption "+first, "roll that redemption back first, and redeem with a new key"
	if number := journal.DetailOf(rec.Details, journal.TagOrderSource); len(number) > 0 {
		details += " of the order " + string(number)
		change = "POST /v1/orders/" + url.PathEscape(string(number)) + "/changes"
	}
	if reason == "" {
		reason = "Use a new key for a different order. If this order has changed: " + change
	}
	return core.Declined(ld.Call, coupon.KeyConflict, details+". "+reason+". To roll back: POST /v1/redemptions/"+first+path)
}

// checkReplayable rejects the replay of a rolled back redemption. False with a nil error means that the key
// is free again.
func (ld *loader) checkReplayable(rec *journal.Record) (bool, error) {
	if ld.req.Past && rec.IsPast() {
		return true, nil // imports always replay
	}
	several := rec.Kind == journal.KindOrder
	// first-release records are matched by amount alone
	if _, isChange := orderstate.DuesOf(rec); several != (ld.isStacked() || isChange || ld.automatic.replays) {
		return true, ld.errKeyConflict(rec, "")
	}
	ids := rec.Members()
	back, err := countRolledBack(ld.Group, ids)
	// A concurrent command may roll back all of them between these reads.
	for again := -1; err == nil && back != 0 && back != len(ids) && back != again; {
		again = back
		back, err = countRolledBack(ld.Group, ids)
	}
	switch {
	case err != nil:
		return true, domain.HistoryError(ld.Call, err)
	case back == 0:
		return true, nil
	case back == len(ids) && rec.Flags&journal.RecordDerived != 0 && !ld.priorOrder.replayed:
		return false, nil
	}
	details := "To redeem again, send the request with a new Idempotency-Key"
	if ld.paidQuote.hasToken() {
		details = "A quote_token pays once. To sell the cart again, validate it again"
	}
	if back != len(ids) {
		details = "Some of the vouchers of this request were rolled back, the others are still redeemed. Roll back the rest before you redeem all of them again"
	}
	return true, ld.errRolledBack(rec, details)
}

func (ld *loader) errRolledBack(rec *journal.Record, details string) error {
	decline := core.Declined(ld.Call, coupon.AlreadyRolledBack, details)
	decline.ResourceID, decline.ResourceType = ld.Service.domain.RedemptionID(rec.ID), "redemption"

	return decline
}

// countRolledBack counts the fully rolled back redemptions, following order changes. A code removed by a
// change does not count.
func countRolledBack(g *core.ShardGroup, redemptions []coupon.ID) (n int, err error) {
	var red journal.Record
	for _, id := range redemptions {
		id, err := orderstate.CurrentRedemption(g, id)
		if err != nil {
			return 0, err
		}
		if ok, err := domain.Event(g, id, &red); !ok {
			return 0, errors.Join(node.ErrHistory, err)
		}
		rolledBack, err := isRolledBack(g, &red)
		if err != nil {
			return 0, err
		}
		if rolledBack {
			n++
		}
	}
	return n, nil
}

// isRolledBack reports whether all of a redemption was rolled back, and not by an order change. rec is
// a parent if it is an empty selection, or has replaced one.
func isRolledBack(g *core.ShardGroup, rec *journal.Record) (bool, error) {
	members := rec.Members()

	for _, id := range members {
		var rollback journal.Record

		found, err := g.NewestReversal(journal.KindRollback, id, rec.Seq, &rollback)
		if _, replaced := rollback.Replaced(); !found || replaced || rollback.Flags&journal.RecordEnd == 0 {
			return false, err
		}
	}

	return len(members) > 0, nil
}
