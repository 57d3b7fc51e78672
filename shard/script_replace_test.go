package shard

import (
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// replaceLine has an order redeem anew, in the place of redemptions that have names:
//
//	replace o-1 a,applied=5 b,applied=3 was=r1+r2 keeps=a
//
// seen= is the record up to which the order was looked at; without it all was seen. sale= writes the order down, with
// that amount. past= names the codes that stay of the past.
func (sc *script) replaceLine(a args) string {
	number := a.names[0]
	slot := sc.hash(number).Slot()
	q := Replace{BackUntil: sc.now + a.num("window", 10_000), Order: Order{Project: 1, Currency: 978, Amount: a.num("amount", 1000), Anchor: journal.NoCode,
		Name: NameOf(sc.hash(number)), Customer: sc.customers[a.opts["customer"]], Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte(number))}}
	for _, word := range a.names[1:] {
		p := sc.part(word)
		among := func(list string) bool {
			return strings.Contains("+"+a.opts[list]+"+", "+"+strings.Split(word, ",")[0]+"+")
		}
		p.Keeps, p.Details = among("keeps") || among("past"), journal.AppendDetail(nil, journal.TagOrderSource, []byte(number))
		if among("past") {
			p.Details = journal.AppendPast(p.Details, 0)
		}
		q.Order.Parts = append(q.Order.Parts, p)
	}
	for name := range strings.SplitSeq(a.opts["was"], "+") {
		q.Was = append(q.Was, Rollback{Redemption: sc.named[name].ID, Project: 1, Amount: RollbackAll})
	}
	if a.has("sale") {
		q.Sale, q.SaleSlot = &Sale{Project: 1, Currency: 978, Amount: a.num("sale", 0), Details: q.Order.Details}, slot
	}
	h := Header{Kind: journal.KindReplace, Slot: slot, Epoch: 1, NotAfter: sc.now + 10_000, CatalogIndex: 100, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil,
		Key: sc.key(a.opts["key"]), FingerprintVersion: 1, Fingerprint: uint64(a.num("request", 1)), Seen: uint64(a.num("seen", int64(sc.s.LastSeq())))}
	return sc.send(AppendReplace(AppendHeader(nil, &h), &q), a.opts["as"])
}

// replacedLine says what became of a redemption when its order redeemed anew, and gives a name to the one that goes on.
func (sc *script) replacedLine(a args) string {
	var back, next journal.Record
	if !sc.s.NewestReversal(journal.KindRollback, sc.named[a.names[0]].ID, &back) {
		return "stands"
	}
	by, ok := back.Replaced()
	switch {
	case !ok:
		return "rolled back"
	case by.Next == (coupon.ID{}):
		return "left the order"
	case !sc.s.Event(by.Next, &next) || next.GoesOnFrom() != sc.named[a.names[0]].ID || next.Ref != by.By:
		sc.t.Fatalf("%s goes on as %v, which is %+v", a.names[0], by.Next, next)
	}
	if len(a.names) > 1 {
		sc.named[a.names[1]] = Reply{ID: by.Next, Slot: by.Next.Slot}
	}
	return "goes on"
}
