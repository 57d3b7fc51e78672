package shard

import (
	"bytes"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

func (sc *script) key(name string) coupon.Hash {
	if name == "" {
		return coupon.Hash{}
	}
	return sc.secret.KeyHash([]byte(name))
}

// head makes the header of a command: in time, evaluated at 100, always valid,
// unless the line says otherwise.
func (sc *script) head(kind journal.Kind, slot uint16, a args) []byte {
	h := Header{Kind: kind, Slot: slot, Epoch: uint32(a.num("epoch", 1)), NotAfter: sc.now + a.num("not-after", 10_000),
		CatalogIndex: uint64(a.num("at", 100)), ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil,
		Key: sc.key(a.opts["key"]), FingerprintVersion: 1, Fingerprint: uint64(a.num("request", 1))}
	h.AfterBarrier = a.has("after-barrier")
	h.HistoryMayGrow = a.has("may-grow")
	if a.has("valid-from") {
		h.ValidFrom = sc.now + a.num("valid-from", 0)
	}
	if a.has("valid-until") {
		h.ValidUntil = sc.now + a.num("valid-until", 0)
	}
	if a.has("basis") {
		h.BasisMask, h.BasisVersion = 1, uint32(a.num("basis", 0))
	}
	if a.has("terms") { // evaluated under the terms that the code has now
		h.BasisMask, h.BasisVersion = BasisTerms, sc.look(a.names[0]).View.Terms
	}
	if a.has("minted") {
		h.Flags |= FlagMinted
	}
	if a.has("needs") {
		h.Flags |= FlagNeeds
	}
	if a.has("free") {
		h.Flags |= FlagFree
	}
	if a.has("derived") {
		h.Flags |= FlagDerived
	}
	if a.has("past") {
		h.Flags |= FlagPast
		h.Seen = uint64(a.num("past", 0))
	}
	if a.has("shop") { // once for this order of the shop
		h.Flags |= FlagOrder | FlagDerived
		h.Seen = uint64(a.num("seen", 0))
	}
	if a.has("once") { // the same under whatever key
		h.Flags = h.Flags&^FlagDerived | FlagOnce
	}
	if a.has("paid") { // what was redeemed on the order was looked at up to this record, and keys tell requests apart
		h.Flags = h.Flags&^(FlagOrder|FlagDerived) | FlagPaid
		h.Seen = uint64(a.num("paid", 0))
	}
	if a.has("whole") { // of all requests for the order, which were looked at up to this record
		h.Flags |= FlagWhole
		h.Seen = uint64(a.num("whole", 0))
	}
	return AppendHeader(nil, &h)
}

// send applies one command at the script's time and prints the answer.
func (sc *script) send(cmd []byte, as string) string {
	sc.t.Helper()
	replies := make([]Reply, 1)
	if err := sc.s.Apply(sc.now, [][]byte{cmd}, replies); err != nil {
		sc.t.Fatal(err)
	}
	if as != "" {
		sc.named[as] = replies[0]
	}
	return answer(&replies[0])
}

// place finds a code by its text; one that is not there gets a place where none is.
func (sc *script) place(code string) (slot uint16, ordinal, campaign uint32) {
	if l := sc.look(code); l.View.Found {
		return l.View.Slot, l.View.Ordinal, l.View.Campaign
	}
	return sc.hash(code).Slot(), 999, 0
}

func (sc *script) source(name string) coupon.Hash {
	return sc.secret.Hash("proj", coupon.DomainCustomer, []byte(name))
}

func (sc *script) command(verb string, a args) string {
	switch verb {
	case "campaign":
		c := tables.Campaign{Ordinal: uint32(a.num("n", 1)), Project: 1, CreatedIndex: uint64(a.num("created", 5)), Limit: a.num("limit", 1),
			PerCustomer: a.num("per", 0), Gift: a.num("gift", 0), IsGift: a.has("gift"), Ended: a.has("ended")}
		if c.IsGift {
			c.Currency = 978
		}
		return sc.send(AppendCampaign(sc.head(journal.KindCampaign, 0, a), &c), "")
	case "create":
		h := sc.hash(a.names[0])
		return sc.send(AppendCreate(sc.head(journal.KindCreate, h.Slot(), a), &Create{Project: 1, Campaign: uint32(a.num("campaign", 0)),
			Rules: testRules, Code: tables.NewCode{Hash: h, Issued: []byte(a.names[0]), Spec: sc.spec(a)}}), "")
	case "import":
		q := Import{Project: 1, Campaign: uint32(a.num("campaign", 0)), Rules: testRules, Job: uint64(a.num("job", 1)), Chunk: uint32(a.num("chunk", 1))}
		for _, code := range a.names {
			q.Codes = append(q.Codes, tables.NewCode{Hash: sc.hash(code), Issued: []byte(code), Spec: sc.spec(a)})
		}
		return sc.send(AppendImport(sc.head(journal.KindImport, 0, a), &q), "")
	case "redeem":
		return sc.redeemLine(a)
	case "rollback":
		red := sc.named[a.names[0]]
		return sc.send(AppendRollback(sc.head(journal.KindRollback, red.Slot, a),
			&Rollback{Redemption: red.ID, Project: uint32(a.num("project", 1)), Amount: a.num("amount", RollbackAll)}), "")
	case "order":
		return sc.orderLine(a)
	case "pending":
		return sc.pendingLine(a)
	case "release":
		return sc.releaseLine(a)
	case "happened":
		return sc.pastLine(a)
	case "rollback-order":
		return sc.orderRollbackLine(a)
	case "replace":
		return sc.replaceLine(a)
	case "replaced":
		return sc.replacedLine(a)
	case "return":
		return sc.returnLine(a)
	case "archive":
		return sc.send(AppendArchive(sc.head(journal.KindArchive, 0, a), &Archive{Seq: uint64(sc.number(a.names[0]))}), "")
	case "fence":
		q := Fence{Scope: FenceCampaign, Ordinal: uint32(a.num("campaign", 0)), Index: uint64(a.num("index", 0))}
		if q.Terms = a.has("limit"); q.Terms {
			q.Limit, q.PerCustomer, q.Gift = a.num("limit", 1), a.num("per", 0), a.num("gift", 0)
		}
		if q.Ordinal == 0 {
			q.Scope, q.Ordinal = FenceProject, 1
		}
		if a.has("soft") {
			q.Scope = FenceSoft
		}
		return sc.send(AppendFence(sc.head(journal.KindFence, 0, a), &q), "")
	case "customer", "change":
		return sc.customerLine(verb, a)
	case "named":
		return sc.namedLine(a)
	case "sale":
		return sc.saleLine(a)
	case "forget":
		id := sc.customers[a.names[0]]
		return sc.send(AppendForget(sc.head(journal.KindForget, id.Slot, a), &Forget{uint32(a.num("project", 1)), id}), "")
	}
	return sc.change(verb, a)
}

func (sc *script) change(verb string, a args) string {
	slot, ordinal, _ := sc.place(a.names[0])
	project := uint32(a.num("project", 1))
	switch verb {
	case "enable", "disable":
		return sc.send(AppendEnable(sc.head(journal.KindEnable, slot, a), &Enable{ordinal, project, verb == "enable"}), "")
	case "delete":
		return sc.send(AppendDelete(sc.head(journal.KindDelete, slot, a), &Delete{ordinal, project, a.has("untouched")}), "")
	case "balance":
		return sc.send(AppendBalance(sc.head(journal.KindBalance, slot, a), &Balance{ordinal, project, a.num("add", 0), earnedBy(a), sc.end(a), 0}), "")
	case "expire":
		return sc.send(AppendExpire(sc.head(journal.KindExpire, slot, a), &Expire{ordinal}), "")
	case "update":
		q := Update{Ordinal: ordinal, Project: project, Set: sc.spec(a)}
		for name, bit := range map[string]tables.SpecMask{"from": tables.SpecFrom, "until": tables.SpecUntil, "holder": tables.SpecHolder} {
			if a.has("clear-" + name) {
				q.Clear |= bit
			}
		}
		if q.Terms = q.Set.Mask&tables.Terms != 0; q.Terms { // made for the code as it is, or was when it was changed so many ms ago
			q.Seen = sc.look(a.names[0]).View.Updated - a.num("older", 0)
		}
		return sc.send(AppendUpdate(sc.head(journal.KindUpdate, slot, a), &q), "")
	}
	sc.t.Fatalf("verb %q", verb)
	return ""
}

// earnedBy says that a change is by an order.
func earnedBy(a args) []byte {
	if !a.has("earned") {
		return nil
	}
	return journal.AppendEarned(nil, &journal.Earned{Rule: uint32(a.num("earned", 1))})
}

// pendingLine adds pending points, or changes those that a line before has named.
func (sc *script) pendingLine(a args) string {
	slot, ordinal, _ := sc.place(a.names[0])
	q := ChangePending{Ordinal: ordinal, Project: 1, ID: sc.named[a.opts["of"]].ID, Amount: a.num("add", 0), Until: sc.end(a), Now: a.has("now"),
		Details: journal.AppendDetail(nil, journal.TagReason, []byte("an order"))}
	if a.has("from") {
		q.From = sc.now + a.num("from", 0)
	}
	return sc.send(AppendChangePending(sc.head(journal.KindPending, slot, a), &q), a.opts["as"])
}

// end is when the points of a line end, from now on; 0: never.
func (sc *script) end(a args) int64 {
	if !a.has("ends") {
		return 0
	}
	return sc.now + a.num("ends", 0)
}

func (sc *script) redeemLine(a args) string {
	slot, ordinal, campaign := sc.place(a.names[0])
	q := Redeem{Ordinal: ordinal, Project: uint32(a.num("project", 1)), Campaign: uint32(a.num("campaign", int64(campaign))),
		Currency: uint16(a.num("currency", 0)), Order: a.num("order", 1000), Applied: a.num("applied", 0),
		GiftMax: a.num("credits", 0), GiftAsked: a.num("asked", 0), Customer: sc.customers[a.opts["customer"]]}
	if number := a.opts["shop"]; number != "" {
		q.Details = journal.AppendDetail(nil, journal.TagOrderSource, []byte(number))
	}
	if name := a.opts["create"]; name != "" {
		q.NewCustomer = sc.newCustomer(name, a)
	}
	out := sc.send(AppendRedeem(sc.head(journal.KindRedeem, slot, a), &q), a.opts["as"])
	if name := a.opts["create"]; name != "" {
		if id, ok := sc.s.CustomerBySource(sc.source(name)); ok {
			sc.customers[name] = id
		}
	}
	return out
}

// spec reads what a line says of a code. Times are relative to now.
func (sc *script) spec(a args) tables.Spec {
	var sp tables.Spec
	set := func(bit tables.SpecMask, name string) bool {
		if a.has(name) {
			sp.Mask |= bit
		}
		return a.has(name)
	}
	if set(tables.SpecLimit, "limit") {
		sp.Limit = a.num("limit", 0)
	}
	if set(tables.SpecPerCustomer, "per") {
		sp.PerCustomer = a.num("per", 0)
	}
	if set(tables.SpecGift, "gift") {
		sp.Gift, sp.Currency = a.num("gift", 0), 978
	}
	if set(tables.SpecGift, "points") {
		sp.Gift, sp.Currency = a.num("points", 0), 1000
	}
	if set(tables.SpecFrom, "from") {
		sp.From = sc.now + a.num("from", 0)
	}
	if set(tables.SpecUntil, "until") {
		sp.Until = sc.now + a.num("until", 0)
	}
	if set(tables.SpecHolder, "holder") {
		sp.Holder = sc.customers[a.opts["holder"]]
	}
	if set(tables.SpecDiscount, "discount") {
		sp.Discount = bytes.Clone([]byte(a.opts["discount"]))
	}
	if set(tables.SpecMetadata, "metadata") {
		sp.Metadata = bytes.Clone([]byte(a.opts["metadata"]))
	}
	set(tables.SpecDisabled, "disabled")
	if set(tables.SpecOpening, "used") {
		sp.Opening = &tables.Opening{Uses: a.num("used", 0), Balance: a.num("left", 0)}
		for name := range strings.SplitSeq(a.opts["by"], "+") {
			if id := sc.customers[name]; id != (coupon.ID{}) {
				sp.Opening.By = append(sp.Opening.By, tables.CustomerUses{Customer: id, Uses: 1})
			}
		}
	}
	return sp
}
