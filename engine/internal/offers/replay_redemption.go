package offers

import (
	"errors"
	"net/url"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
)

// A stored outcome is told again for as long as it is true (P3). Once a redemption was
// rolled back its success is not: who paid, had the payment fail, gave the code back and
// pays again with the same key would let goods go for a code that is unused. So
//
//   - what was rolled back is already_rolled_back, and only another key redeems again;
//     a key from the body is free then, and the request is decided anew;
//   - of several codes that were redeemed together one is enough for that, since the
//     discount that the answer promises is no longer taken. The others stay redeemed,
//     and a key from the body stays theirs, until all are rolled back;
//   - a part of a card's credits, or goods, that came back leave the redemption standing.
//
// Rollbacks are never undone. So what is read here, after the receipt and after the proof
// that came before it, was so at an instant within the request (P1).

// replay answers from the receipt: the stored outcome, or a conflict. Not known means that
// the key has become free.
func (co *checkout) replay(rec *shard.Record) (reply shard.Reply, known bool, err error) {
	switch {
	case co.paid.repeated && co.ev.costs(rec) != rec.Order && !costsUnknown(rec):
		return reply, true, co.conflict(rec, "The card already paid for this order when its total was different. Roll back that redemption, then redeem again")
	case !co.paid.repeated && !co.sameRequest(rec):
		return reply, true, co.conflict(rec, "")
	}
	if rec.Flags&shard.RecordChild != 0 { // found by its order: the answer is that of the whole
		if ok, err := Event(co.group, rec.Ref, &co.buf.record); !ok {
			return reply, true, HistoryError(co.C, err)
		}
		rec = &co.buf.record
	}
	known, err = co.stands(rec)
	return shard.Reply{Outcome: coupon.OK, Replayed: true, ID: rec.ID, Seq: rec.Seq, Stamp: rec.Stamp}, known, err
}

// replayed is replay for a receipt that the shard has found.
func (ld *loader) replayed(reply *shard.Reply) (known bool, err error) {
	if ok, err := Record(ld.group, reply.Seq, &ld.buf.record); !ok {
		return true, HistoryError(ld.C, err)
	}
	if !ld.sameCustomer(&ld.buf.record) || ld.buf.record.FPVersion == coupon.ListedFingerprintVersion && !ld.sameNumber(&ld.buf.record) {
		return true, ld.conflict(&ld.buf.record, "")
	}
	return ld.stands(&ld.buf.record)
}

// conflict refuses another request than the one that left the record, and says which that was to whom may see it. What
// public keys are told stays as it is: whoever tries keys would learn who bought something.
func (ld *loader) conflict(rec *shard.Record, why string) error {
	caller := &ld.C.Caller
	if core.AsShopper(ld.C) != nil || !caller.May(staff.Redemptions, staff.Read) && (caller.Staff != 0 || !caller.May(staff.RollBack, staff.Change)) {
		return core.Refused(ld.C, coupon.KeyConflict, why)
	}
	id, path := rec.ID, "/rollback"
	if rec.Flags&shard.RecordChild != 0 {
		id = rec.Ref
	}
	if rec.Kind == shard.KindOrder || id != rec.ID {
		path = "/rollbacks"
	}
	first := ld.E.RedemptionID(id)
	details, change := "It was used for the redemption "+first, "roll that redemption back first, and redeem with a new key"
	if number := shard.DetailOf(rec.Details, shard.TagOrderSource); len(number) > 0 {
		details += " of the order " + string(number)
		change = "POST /v1/orders/" + url.PathEscape(string(number)) + "/changes"
	}
	if why == "" {
		why = "Use a new key for a different order. If this order has changed: " + change
	}
	return core.Refused(ld.C, coupon.KeyConflict, details+". "+why+". To roll back: POST /v1/redemptions/"+first+path)
}

// stands refuses what was rolled back. False without an error: its key is free again.
func (ld *loader) stands(rec *shard.Record) (bool, error) {
	if ld.req.Past && rec.IsPast() {
		return true, nil // it has happened, whatever became of it
	}
	several := rec.Kind == shard.KindOrder
	if _, isChange := duesOf(rec); several != (ld.several() || isChange) { // an order of the first release, of which the amount alone is known
		return true, ld.conflict(rec, "")
	}
	ids := []coupon.ID{rec.ID}
	if several {
		ids = shard.Children(nil, rec)
	}
	back, err := rolledBack(ld.group, ids)
	// One command may have given all of them back while they were read one by one.
	for again := -1; err == nil && back != 0 && back != len(ids) && back != again; {
		again = back
		back, err = rolledBack(ld.group, ids)
	}
	switch {
	case err != nil:
		return true, HistoryError(ld.C, err)
	case back == 0:
		return true, nil
	case back == len(ids) && rec.Flags&shard.RecordDerived != 0:
		return false, nil
	}
	details := "To redeem again, send the request with a new Idempotency-Key"
	if back != len(ids) {
		details = "Some of the vouchers of this request were rolled back, the others are still redeemed. Roll back the rest before you redeem all of them again"
	}
	refusal := core.Refused(ld.C, coupon.AlreadyRolledBack, details)
	refusal.ResourceID, refusal.ResourceType = ld.E.RedemptionID(rec.ID), "redemption"
	return true, refusal
}

// rolledBack counts those of the redemptions of which nothing is left. What its order has replaced when it was changed is
// asked for by what has its place. A code that has left the order then was not rolled back.
func rolledBack(g *core.ShardGroup, redemptions []coupon.ID) (n int, err error) {
	var red, back shard.Record
	for _, id := range redemptions {
		id, err := nowOf(g, id)
		if err != nil {
			return 0, err
		}
		if ok, err := Event(g, id, &red); !ok {
			return 0, errors.Join(node.ErrHistory, err)
		}
		ok, err := NewestRollback(g, &red, &back)
		if err != nil {
			return 0, err
		}
		if _, replaced := back.Replaced(); ok && back.Flags&shard.RecordEnd != 0 && !replaced {
			n++
		}
	}
	return n, nil
}
