package shard

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Lines about orders. A code of an order is one word: its text, and behind commas what
// it is to cost and what limits it counts under:
//
//	a,applied=5,uses/campaign/3,discount/customer-campaign/100/may/1000
//
// A limit is measure/scope/limit, and where it does not count on the campaign's own
// counters the name of its meter and, in milliseconds from now, the end of its period.

var scopeNames = [...]string{"", "code", "campaign", "both", "customer", "customer-campaign", "identifier", "sessions"}

func (sc *script) number(text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		sc.t.Fatal(err)
	}
	return n
}

func (sc *script) part(word string) (p Part) {
	words := strings.Split(word, ",")
	p.Slot, p.Ordinal, p.Campaign = sc.place(words[0])
	for _, w := range words[1:] {
		k, v, ok := strings.Cut(w, "=")
		if !ok {
			t := sc.take(w)
			if (t.Scope == ScopeCode || t.Scope == ScopeCustomer) && !t.Meter.IsZero() {
				t.Meter = t.Meter.In(p.Slot)
			}
			p.Takes = append(p.Takes, t)
			continue
		}
		switch n := sc.number(v); k {
		case "applied":
			p.Applied = n
		case "gift":
			p.Gift = n
			p.GiftMax = max(p.GiftMax, n)
		case "max":
			p.GiftMax = n
		case "asked":
			p.GiftAsked = n
		case "basis":
			p.BasisMask, p.BasisVersion = 1, uint32(n)
		case "campaign":
			p.Campaign = uint32(n)
		default:
			sc.t.Fatalf("%q of a code", k)
		}
	}
	return p
}

func (sc *script) take(word string) Take {
	w := strings.Split(word, "/")
	t := Take{Limit: sc.number(w[2]), Until: tables.AlwaysUntil}
	t.Measure = map[string]journal.Measure{"uses": journal.MeasureUses, "discount": journal.MeasureDiscount, "credits": journal.MeasureCredits, "order": journal.MeasureOrder}[w[0]]
	for scope, name := range scopeNames {
		if name == w[1] {
			t.Scope = Scope(scope)
		}
	}
	t.ByCustomer = t.Scope == ScopeCustomer || t.Scope == ScopeCustomerCampaign
	if len(w) > 3 {
		t.Meter = sc.secret.Hash("meter", coupon.DomainName, []byte(w[3]))
	}
	if len(w) > 4 {
		t.Until = sc.now + sc.number(w[4])
	}
	return t
}

func (sc *script) orderLine(a args) string {
	q := Order{Project: uint32(a.num("project", 1)), Currency: uint16(a.num("currency", 978)), Amount: a.num("amount", 1000),
		Customer: sc.customers[a.opts["customer"]], Session: sc.key(a.opts["session"]), SessionsMax: uint32(a.num("sessions", 0)), Shared: a.has("shared")}
	if a.has("reserve") {
		q.ReserveUntil = sc.now + a.num("reserve", 0)
	}
	if name := a.opts["create"]; name != "" {
		q.NewCustomer = sc.newCustomer(name, a)
	}
	for _, word := range a.names {
		q.Parts = append(q.Parts, sc.part(word))
	}
	slot := q.Parts[0].Slot
	q.Anchor = q.Parts[0].Ordinal
	if first := a.opts["first"]; first != "" {
		slot, q.Anchor, _ = sc.place(first)
	}
	out := sc.send(AppendOrder(sc.head(journal.KindOrder, slot, a), &q), a.opts["as"])
	if name := a.opts["create"]; name != "" {
		if id, ok := sc.s.CustomerBySource(sc.source(name)); ok {
			sc.customers[name] = id
		}
	}
	return out
}

func (sc *script) releaseLine(a args) string {
	q := Release{Session: sc.key(a.names[0])}
	var slot uint16
	if len(a.names) > 1 {
		q.OneCode = true
		slot, q.Ordinal, _ = sc.place(a.names[1])
	}
	return sc.send(AppendRelease(sc.head(journal.KindRelease, slot, a), &q), "")
}

func (sc *script) orderRollbackLine(a args) string {
	parent := sc.named[a.names[0]]
	q := Reversal{Parent: parent.ID, Project: uint32(a.num("project", 1))}
	var rec journal.Record
	if !sc.s.Event(parent.ID, &rec) {
		sc.t.Fatalf("no record of %s", a.names[0])
	}
	for _, id := range journal.Children(nil, &rec) {
		q.Children = append(q.Children, Rollback{Redemption: id, Project: q.Project, Amount: a.num("amount", RollbackAll)})
	}
	q.Children = q.Children[:len(q.Children)-int(a.num("less", 0))]
	return sc.send(AppendReversal(sc.head(journal.KindOrderRollback, parent.Slot, a), &q), a.opts["as"])
}

// returnLine sends goods of an order back, with what each code took for them: return o 5 0.
func (sc *script) returnLine(a args) string {
	sale := sc.named[a.names[0]]
	q := Reversal{Parent: sale.ID, Project: uint32(a.num("project", 1)), Goods: true}
	var rec, newest journal.Record
	if !sc.s.Event(sale.ID, &rec) {
		sc.t.Fatalf("no record of %s", a.names[0])
	}
	if sc.s.NewestReversal(journal.KindReturn, sale.ID, &newest) {
		q.Before = newest.Seq
	}
	q.Before = uint64(a.num("before", int64(q.Before)))
	children := journal.Children(nil, &rec)
	if rec.Kind == journal.KindRedeem {
		children = []coupon.ID{sale.ID}
	}
	if with := a.opts["with"]; with != "" { // redeemed by another request
		children = append(children, sc.named[with].ID)
	}
	for i, id := range children {
		q.Children = append(q.Children, Rollback{Redemption: id, Project: q.Project, Amount: sc.number(a.names[i+1])})
	}
	return sc.send(AppendReversal(sc.head(journal.KindReturn, sale.Slot, a), &q), a.opts["as"])
}

// children gives names to the redemptions of an order, so that later lines can roll one
// back: order a b as=o; children o o1 o2.
func (sc *script) childrenLine(a args) string {
	var rec, child journal.Record
	if !sc.s.Event(sc.named[a.names[0]].ID, &rec) {
		return "nothing"
	}
	var out []string
	for i, id := range journal.Children(nil, &rec) {
		if !sc.s.Event(id, &child) {
			sc.t.Fatalf("redemption %v of an order is missing", id)
		}
		if i+1 < len(a.names) {
			sc.named[a.names[i+1]] = Reply{ID: id, Slot: id.Slot}
		}
		out = append(out, fmt.Sprintf("%v seq=%d applied=%d gift=%d uses=%d", child.Kind, child.Seq, child.Applied, child.Gift, child.Uses))
	}
	return strings.Join(out, "; ")
}

// sumsLine prints what a campaign counts, and what a code's limits would meet.
func (sc *script) sumsLine(a args) string {
	if a.has("n") {
		c, _ := sc.s.Campaign(uint32(a.num("n", 0)))
		return fmt.Sprintf("uses=%d-%d applied=%d-%d credits=%d-%d reserved=%d/%d/%d", c.Redeemed, c.RolledBack, c.Applied, c.AppliedBack,
			c.Credits, c.CreditsBack, c.ReservedUses, c.ReservedApplied, c.ReservedCredits)
	}
	p := sc.part(a.names[0])
	var out []string
	for _, v := range sc.s.LookTakes(nil, p.Campaign, p.Takes, sc.customers[a.opts["customer"]], sc.key(a.opts["session"])) {
		out = append(out, fmt.Sprintf("used=%d reserved=%d", v.Used, v.Reserved))
	}
	return strings.Join(out, "; ")
}
