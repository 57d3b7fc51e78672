package views

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// naive answers by reading all journals from the beginning: the oracle of every
// list and count.
type naive struct {
	w       *world
	entries []naiveEntry
	codes   []naiveCode
	held    []naiveHeld
}

type naiveEntry struct {
	shard  int
	rec    journal.Record
	of     journal.Record // itself, or the redemption of a rollback
	gone   bool           // wholly rolled back; a forgotten customer
	source string
}

type naiveCode struct {
	limitsChanged, validityChanged int64

	ref      CodeRef
	project  uint32
	campaign uint32
	seq      uint64
	deleted  bool
	off      bool
	holder   coupon.ID
}

type naiveHeld struct {
	code   int // in codes
	holder coupon.ID
	stamp  int64
	shard  int
	gone   bool
}

// newNaive reads records up to the given sequences.
func newNaive(w *world, upTo []uint64) *naive {
	n := &naive{w: w}
	for i := range w.shards {
		for seq := uint64(1); seq <= upTo[i]; seq++ {
			var rec journal.Record
			if !w.shards[i].Record(seq, &rec) {
				w.t.Fatalf("shard %d has no record %d", i, seq)
			}
			n.read(i, rec)
		}
	}
	slices.SortStableFunc(n.entries, func(a, b naiveEntry) int {
		if a.rec.Stamp != b.rec.Stamp {
			return int(a.rec.Stamp - b.rec.Stamp)
		}
		return a.shard - b.shard
	})
	return n
}

func (n *naive) read(i int, rec journal.Record) {
	e := naiveEntry{shard: i, rec: rec, of: rec}
	switch rec.Kind {
	case journal.KindRollback:
		n.w.shards[i].Event(rec.Ref, &e.of)
		if rec.Flags&journal.RecordEnd != 0 {
			n.markGone(rec.Ref)
		}
	case journal.KindForget:
		n.markGone(rec.Customer)
	case journal.KindCreate:
		n.issue(i, rec, Place{rec.ID.Slot, rec.Ordinal})
	case journal.KindImport:
		for k := range uint32(rec.Uses) {
			slot, ordinal, _ := n.w.shards[i].Place(rec.Ordinal + k)
			n.issue(i, rec, Place{slot, ordinal})
		}
	case journal.KindEnable:
		n.code(i, rec).off = rec.Flags&journal.RecordOff != 0
		n.code(i, rec).validityChanged++
	case journal.KindUpdate:
		n.update(i, rec)
	case journal.KindDelete:
		n.remove(n.find(i, rec))
	case journal.KindCampaign:
		for c := range n.codes {
			if rec.Flags&journal.RecordEnd != 0 && n.codes[c].ref.Shard == i && n.codes[c].campaign == rec.Campaign && !n.codes[c].deleted {
				n.remove(c)
			}
		}
	}
	e.source = string(journal.DetailOf(e.of.Details, journal.TagOrderSource))
	n.entries = append(n.entries, e)
}

func (n *naive) markGone(id coupon.ID) {
	for i := range n.entries {
		if e := &n.entries[i]; e.rec.ID == id {
			e.gone = true
		}
	}
}

func (n *naive) issue(i int, rec journal.Record, p Place) {
	c := naiveCode{ref: CodeRef{i, p.Slot, p.Ordinal, rec.Stamp}, project: rec.Project, campaign: rec.Campaign, seq: rec.Seq,
		holder: rec.Customer, off: rec.Flags&journal.RecordOff != 0}
	if rec.Kind == journal.KindImport {
		if err := journal.EachMarked(&rec, func(m journal.Marked) error {
			if slot, ordinal, _ := n.w.shards[i].Place(rec.Ordinal + m.Offset); slot == p.Slot && ordinal == p.Ordinal {
				c.holder, c.off = m.Holder, m.Off
			}
			return nil
		}); err != nil {
			panic(err)
		}
	}
	n.codes = append(n.codes, c)
	if c.holder != (coupon.ID{}) {
		n.held = append(n.held, naiveHeld{code: len(n.codes) - 1, holder: c.holder, stamp: rec.Stamp, shard: i})
	}
}

func (n *naive) find(i int, rec journal.Record) int {
	return slices.IndexFunc(n.codes, func(c naiveCode) bool {
		return c.ref.Shard == i && c.ref.Slot == rec.ID.Slot && c.ref.Ordinal == rec.Ordinal
	})
}

func (n *naive) code(i int, rec journal.Record) *naiveCode { return &n.codes[n.find(i, rec)] }

func (n *naive) update(i int, rec journal.Record) {
	c := n.code(i, rec)
	masks := journal.DetailOf(rec.Details, journal.TagChanged)
	set, cleared := tables.SpecMask(masks[0])|tables.SpecMask(masks[1])<<8, tables.SpecMask(masks[2])|tables.SpecMask(masks[3])<<8
	if (set|cleared)&tables.SpecDisabled != 0 {
		c.off = set&tables.SpecDisabled != 0
	}
	if (set|cleared)&tables.SpecLimit != 0 {
		c.limitsChanged++
	}
	if (set|cleared)&(tables.SpecDisabled|tables.SpecUntil) != 0 {
		c.validityChanged++
	}
	if (set|cleared)&tables.SpecHolder != 0 {
		n.release(n.find(i, rec))
		c.holder = rec.Customer
		if c.holder != (coupon.ID{}) {
			n.held = append(n.held, naiveHeld{code: n.find(i, rec), holder: c.holder, stamp: rec.Stamp, shard: i})
		}
	}
}

func (n *naive) release(c int) {
	for i := range n.held {
		if n.held[i].code == c {
			n.held[i].gone = true
		}
	}
}

func (n *naive) remove(c int) {
	n.codes[c].deleted = true
	n.release(c)
}

func (n *naive) list(q ListQuery) (all []item) {
	for i := range n.entries {
		e := &n.entries[i]
		if n.kind(e, q) && n.filter(e, q) {
			all = append(all, item{stamp: e.rec.Stamp, shard: e.shard, tie: e.rec.Seq, seq: e.rec.Seq})
		}
	}
	if q.Descending {
		slices.Reverse(all)
	}
	return all
}

func (n *naive) kind(e *naiveEntry, q ListQuery) bool {
	k, gift := e.rec.Kind, e.rec.Flags&journal.RecordIsGift != 0
	switch q.Kind {
	case Redemptions:
		return k == journal.KindRedeem && (q.Status == AnyStatus || (q.Status == RolledBack) == e.gone)
	case Rollbacks:
		return k == journal.KindRollback
	case RedemptionsAndRollbacks:
		return k == journal.KindRedeem || k == journal.KindRollback
	case Transactions:
		if k == journal.KindImport && q.Code != nil {
			return n.isIssue(e, q) && n.isCard(e.shard, *q.Code)
		}
		return k == journal.KindBalance || gift && (k == journal.KindRedeem || k == journal.KindRollback || k == journal.KindCreate)
	case Orders:
		return n.begins(e, q)
	case Customers:
		return k == journal.KindCustomer && e.rec.Flags&journal.RecordCreated != 0 && !e.gone
	}
	if q.Code == nil { // a customer's timeline
		return k == journal.KindRedeem || k == journal.KindRollback || k == journal.KindCustomer || k == journal.KindForget || k == journal.KindSale
	}
	if k == journal.KindImport {
		return n.isIssue(e, q)
	}
	return !slices.Contains([]journal.Kind{journal.KindCustomer, journal.KindForget, journal.KindCampaign, journal.KindOrder, journal.KindOrderRollback, journal.KindReturn, journal.KindSale}, k)
}

// isIssue says that the code was issued by an import's record.
func (n *naive) isIssue(e *naiveEntry, q ListQuery) bool {
	c := slices.IndexFunc(n.codes, func(c naiveCode) bool { return c.ref.Shard == e.shard && (Place{c.ref.Slot, c.ref.Ordinal}) == *q.Code })
	return c >= 0 && n.codes[c].seq == e.rec.Seq
}

func (n *naive) isCard(i int, p Place) bool {
	var l shard.Look
	n.w.shards[i].Look(&shard.Query{ByPlace: true, Slot: p.Slot, Ordinal: p.Ordinal}, &l)
	return l.View.IsGift
}

func (n *naive) filter(e *naiveEntry, q ListQuery) bool {
	customer := e.of.Customer
	if e.rec.Kind == journal.KindCustomer && e.rec.Flags&journal.RecordCreated != 0 {
		customer = e.rec.ID
	}
	return e.of.Project == q.Project &&
		(q.Campaign == 0 || e.of.Campaign == q.Campaign) &&
		(q.Code == nil || e.rec.Kind == journal.KindImport || placeOf(&e.of) == *q.Code) &&
		(q.Customer == (coupon.ID{}) || customer == q.Customer) &&
		(q.Order == "" || e.source == q.Order) &&
		e.rec.Stamp >= q.From && (q.Until == 0 || e.rec.Stamp < q.Until)
}

func (n *naive) listCodes(q CodeQuery) (all []CodeRef) {
	if q.Holder != (coupon.ID{}) {
		for _, h := range n.held {
			c := &n.codes[h.code]
			if h.holder == q.Holder && !h.gone && c.project == q.Project && (q.Campaign == 0 || c.campaign == q.Campaign) {
				ref := c.ref
				ref.Created = h.stamp
				all = append(all, ref)
			}
		}
	} else {
		for _, c := range n.codes {
			if !c.deleted && c.project == q.Project && (q.Campaign == 0 || c.campaign == q.Campaign) {
				all = append(all, c.ref)
			}
		}
	}
	all = slices.DeleteFunc(all, func(r CodeRef) bool { return r.Created < q.From || q.Until != 0 && r.Created >= q.Until })
	slices.SortStableFunc(all, func(a, b CodeRef) int {
		if a.Created != b.Created {
			return int(a.Created - b.Created)
		}
		return a.Shard - b.Shard
	})
	if q.Descending {
		slices.Reverse(all)
	}
	return all
}

// counts sums over entries; customer zero: all.
func (n *naive) counts(project uint32, campaign *uint32, customer coupon.ID) (c Counts) {
	in := func(p, of uint32) bool { return p == project && (campaign == nil || of == *campaign) }
	for _, k := range n.codes {
		if customer != (coupon.ID{}) || !in(k.project, k.campaign) {
			continue
		}
		c.Issued++
		c.LimitsChanged += k.limitsChanged
		c.ValidityChanged += k.validityChanged
		for _, h := range n.held {
			if n.codes[h.code].ref == k.ref && !h.gone {
				c.Held++
			}
		}
		switch {
		case k.deleted:
			c.Deleted++
		case k.off:
			c.Disabled++
		}
	}
	orders := map[coupon.ID]*naiveOrder{}
	for i := range n.entries {
		e := &n.entries[i]
		if !in(e.of.Project, e.of.Campaign) || customer != (coupon.ID{}) && e.of.Customer != customer {
			continue
		}
		switch e.rec.Kind {
		case journal.KindRedeem:
			c.Redemptions++
			if customer == (coupon.ID{}) || !n.isWritten(e) {
				e.addTo(orders)
			}
			c.Discount += e.rec.Applied
			if customer == (coupon.ID{}) || !e.isApart() {
				c.Gift += moneyOf(&e.rec)
			}
			if c.First == 0 {
				c.First = e.rec.Stamp
			}
			c.Last = e.rec.Stamp
		case journal.KindRollback:
			c.Rollbacks++
			if customer == (coupon.ID{}) || !e.isApart() {
				c.GiftBack += moneyOf(&e.rec)
			}
			c.DiscountBack += e.rec.Discount
			if e.rec.Flags&journal.RecordEnd != 0 {
				c.RolledBack++
			}
		case journal.KindBalance:
			if customer == (coupon.ID{}) {
				c.CreditsIn += max(moneyOf(&e.rec), 0)
				c.CreditsOut += max(-moneyOf(&e.rec), 0)
			}
		}
	}
	for id, o := range orders {
		if customer != (coupon.ID{}) && o.isAgain(id, orders) {
			continue
		}
		c.Orders++
		c.Order += o.amount
		if !o.stands {
			c.OrdersBack++
			c.OrderBack += o.amount
		}
	}
	if customer != (coupon.ID{}) {
		n.addSales(&c, project, customer)
	}
	return c
}

// isApart reports what a customer paid without an order: nobody knows whether that is in the project's currency.
func (e *naiveEntry) isApart() bool {
	return e.of.Order == 0 && len(journal.DetailOf(e.of.Details, journal.TagOrderSource)) == 0
}

// gifts sums up what a customer's cards paid without an order, by their currencies.
func (n *naive) gifts(project uint32, customer coupon.ID) map[uint16]int64 {
	sums := map[uint16]int64{}
	for i := range n.entries {
		e := &n.entries[i]
		if e.of.Project != project || e.of.Customer != customer || !e.isApart() {
			continue
		}
		switch e.rec.Kind {
		case journal.KindRedeem:
			sums[e.rec.Currency] += moneyOf(&e.rec)
		case journal.KindRollback:
			sums[e.rec.Currency] -= moneyOf(&e.rec)
		}
	}
	return sums
}

// naiveOrder is an order with all that was redeemed on it.
type naiveOrder struct {
	shard  int
	source string
	amount int64
	stands bool // some of that was not given back
}

// isAgain: another request has redeemed on the order as well, and says that it costs more.
func (o *naiveOrder) isAgain(id coupon.ID, orders map[coupon.ID]*naiveOrder) bool {
	for other, p := range orders {
		if other != id && o.source != "" && p.shard == o.shard && p.source == o.source && o.stands && p.stands && (p.amount > o.amount || p.amount == o.amount && packID(other) > packID(id)) {
			return true
		}
	}
	return false
}

func (e *naiveEntry) addTo(orders map[coupon.ID]*naiveOrder) {
	id := e.rec.ID
	if e.rec.Flags&journal.RecordChild != 0 {
		id = e.rec.Ref
	}
	if e.rec.Order == 0 && e.source == "" {
		return
	}
	if orders[id] == nil {
		orders[id] = &naiveOrder{shard: e.shard, source: e.source, amount: e.rec.Order}
	}
	orders[id].stands = orders[id].stands || !e.gone
}

// moneyOf is what a record moved on a gift card. Points are in no sum of money.
func moneyOf(rec *journal.Record) int64 {
	if rec.Currency == testPoints {
		return 0
	}
	return rec.Gift
}
