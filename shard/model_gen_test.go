package shard

import (
	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// generator draws commands: every kind, over so few codes, customers and keys
// that they meet all the time, with retries of what was sent before.
type generator struct {
	t      *rapid.T
	m      *model
	secret *coupon.Secret
	now    int64
	sent   []*command
	kinds  []journal.Kind
	later  []int64                          // how far time goes on
	calm   bool                             // most commands come in time and know what they are about
	record func(seq uint64) *journal.Record // as it was written, also when it is archived
}

func newGenerator(t *rapid.T, m *model) *generator {
	return &generator{t: t, m: m, secret: coupon.NewSecret([32]byte{7}), now: modelStart, kinds: []journal.Kind{
		journal.KindRedeem, journal.KindRedeem, journal.KindRedeem, journal.KindRedeem, journal.KindRollback, journal.KindRollback, journal.KindRollback,
		journal.KindCreate, journal.KindCreate, journal.KindImport, journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindBalance, journal.KindFence,
		journal.KindCustomer, journal.KindForget, journal.KindCampaign, journal.KindArchive, journal.KindOrder, journal.KindOrder, journal.KindRelease, journal.KindOrderRollback, journal.KindReturn, journal.KindPublish, journal.KindPublish,
		journal.KindSale, journal.KindSale, journal.KindHappening, journal.KindExpire, journal.KindWithdraw},
		later: []int64{0, 1, 500, -5000, 60_000, coupon.MintedKeyMillis - 1, coupon.MintedKeyMillis,
			coupon.KeyMemoryMillis / 2, coupon.KeyMemoryMillis - 1, coupon.KeyMemoryMillis}}
}

func pick[T any](g *generator, what string, from ...T) T {
	return rapid.SampledFrom(from).Draw(g.t, what)
}

func (g *generator) hash(project uint32, folded string) coupon.Hash {
	return g.secret.Hash(string(rune('a'+project)), coupon.DomainCode, []byte(folded))
}

func (g *generator) key(name string) coupon.Hash {
	if name == "" {
		return coupon.Hash{}
	}
	return g.secret.KeyHash([]byte(name))
}

func (g *generator) anyKey() coupon.Hash { return g.key(pick(g, "key", "", "k1", "k2", "k3")) }

// anyCustomer is one who is known, or nobody, or one who never was.
func (g *generator) anyCustomer() coupon.ID {
	ids := []coupon.ID{{}, {Slot: 9, Seq: 999}}
	for _, c := range g.m.customers {
		ids = append(ids, c.id)
	}
	return pick(g, "customer", ids...)
}

func (g *generator) stamp() int64 {
	g.now += rapid.SampledFrom(g.later).Draw(g.t, "later")
	return g.now
}

// campaigns are created before anything else.
func (g *generator) campaigns() []*command {
	var all []*command
	for _, c := range []tables.Campaign{
		{Ordinal: 1, Project: 1, CreatedIndex: 10, Limit: 1},
		{Ordinal: 2, Project: 1, CreatedIndex: 10, Limit: 3, PerCustomer: 1},
		{Ordinal: 3, Project: 1, CreatedIndex: 10, Limit: tables.Unlimited, IsGift: true, Gift: 100, Currency: 978},
		{Ordinal: 4, Project: 2, CreatedIndex: 20, Limit: 1, PerCustomer: 1},
		{Ordinal: 6, Project: 1, CreatedIndex: 10, Limit: 2, Referral: true},
	} {
		all = append(all, &command{Header{Kind: journal.KindCampaign, Slot: 3, Epoch: 1}, &c})
	}
	return all
}

// command draws a new command, or one that was sent before: as it was, with a
// new deadline, or with the key kept and another request.
func (g *generator) command(stamp int64) *command {
	var c *command
	if len(g.sent) > 0 && pick(g, "retry", 0, 0, 1) == 1 {
		old := *rapid.SampledFrom(g.sent).Draw(g.t, "sent")
		c = &old
		if pick(g, "fresh", true, true, false) {
			c.h.NotAfter, c.h.CatalogIndex = stamp+coupon.CommandMillisMax, 200
			c.h.ValidFrom, c.h.ValidUntil, c.h.BasisMask = tables.AlwaysFrom, tables.AlwaysUntil, 0
			if q, ok := c.body.(*Order); ok && q.ReserveUntil != 0 {
				again := *q
				again.ReserveUntil = max(stamp, g.m.now) + 1000
				c.body = &again
			}
		}
		if pick(g, "other request", false, false, false, true) {
			c.h.Fingerprint++
		}
	} else {
		c = g.draw()
		g.head(&c.h, stamp)
	}
	g.sent = append(g.sent, c)
	return c
}

func (g *generator) head(h *Header, stamp int64) {
	h.Epoch, h.Actor, h.FingerprintVersion = 1, 1, 1
	h.NotAfter = stamp + pick(g, "not after", int64(coupon.CommandMillisMax), coupon.CommandMillisMax, coupon.CommandMillisMax, 0, -1)
	h.CatalogIndex = pick(g, "evaluated at", uint64(200), 200, 200, 100)
	h.ValidFrom, h.ValidUntil = tables.AlwaysFrom, tables.AlwaysUntil
	h.Key = g.anyKey()
	h.Flags = pick(g, "flags", uint16(0), 0, FlagMinted, FlagDerived) | pick(g, "needs", FlagNeeds, 0) | pick(g, "by order", 0, FlagOrder, FlagOrder|FlagOnce) | pick(g, "paid", 0, 0, FlagPaid) | pick(g, "past", 0, 0, FlagPast) | pick(g, "free", 0, FlagFree)
	h.Fingerprint = pick(g, "request", uint64(1), 1, 1, 2)
	if g.calm && pick(g, "in order", true, true, true, true, true, true, false) {
		h.NotAfter, h.CatalogIndex = max(stamp, g.m.now)+coupon.CommandMillisMax, 200
		return
	}
	switch pick(g, "interval", 0, 0, 0, 0, 1, 2) {
	case 1:
		h.ValidFrom = stamp + pick(g, "from", int64(0), 1)
	case 2:
		h.ValidUntil = stamp + pick(g, "until", int64(0), 1)
	}
	if pick(g, "basis", false, false, false, true) {
		h.BasisMask, h.BasisVersion = 1, pick(g, "version", uint32(1), 2, 3)
	}
}

// place is where a code lives, has lived, or never did.
func (g *generator) place() *modelCode {
	codes := []*modelCode{{place: coupon.ID{Slot: 5, Seq: 3}, project: 1}}
	if n := len(g.m.codes); n > 0 {
		codes = g.m.codes[max(0, n-6):]
	}
	return rapid.SampledFrom(codes).Draw(g.t, "code")
}

func (g *generator) draw() *command {
	switch kind := rapid.SampledFrom(g.kinds).Draw(g.t, "kind"); kind {
	case journal.KindOrder:
		return g.order()
	case journal.KindRelease:
		return g.release()
	case journal.KindOrderRollback:
		return g.giveBack()
	case journal.KindReturn:
		return g.goods()
	case journal.KindPublish:
		return g.publish()
	case journal.KindSale:
		return g.sale()
	case journal.KindWithdraw:
		return g.withdraw()
	case journal.KindHappening:
		id := g.anyCustomer()
		return &command{Header{Kind: kind, Slot: id.Slot}, &Happening{1, id, journal.AppendDetail(nil, journal.TagEvent, []byte("visit"))}}
	case journal.KindRedeem:
		return g.redeem()
	case journal.KindRollback:
		return g.rollback()
	case journal.KindCreate:
		n := g.newCode()
		return &command{Header{Kind: kind, Slot: n.Hash.Slot()}, &Create{Project: 1, Campaign: g.anyCampaign(), Rules: testRules, Code: n}}
	case journal.KindImport:
		return g.chunk()
	case journal.KindFence:
		return &command{Header{Kind: kind}, pick(g, "fence", &Fence{Scope: FenceProject, Ordinal: 1, Index: 150}, &Fence{Scope: FenceCampaign, Ordinal: 1, Index: 120}, &Fence{Scope: FenceCampaign, Ordinal: 9, Index: 1},
			&Fence{Scope: FenceCampaign, Ordinal: 1, Index: 130, Terms: true, Limit: 2, PerCustomer: 1}, &Fence{Scope: FenceCampaign, Ordinal: 2, Index: 130, Terms: true, Limit: 2},
			&Fence{Scope: FenceCampaign, Ordinal: 2, Index: 140, Terms: true, Limit: tables.Unlimited, PerCustomer: 2}, &Fence{Scope: FenceCampaign, Ordinal: 3, Index: 130, Terms: true, Limit: 1, Gift: 40})}
	case journal.KindCustomer:
		c := g.newCustomer()
		if c.ID = g.anyCustomer(); c.ID != (coupon.ID{}) {
			c.Source = coupon.Hash{}
			return &command{Header{Kind: kind, Slot: c.ID.Slot}, c}
		}
		return &command{Header{Kind: kind, Slot: c.Source.Slot()}, c}
	case journal.KindForget:
		id := g.anyCustomer()
		return &command{Header{Kind: kind, Slot: id.Slot}, &Forget{pick(g, "project", uint32(1), 1, 2), id}}
	case journal.KindCampaign:
		return &command{Header{Kind: kind, Slot: 3}, &tables.Campaign{Ordinal: pick(g, "campaign", uint32(1), 5), Project: 1,
			Limit: 1, Ended: pick(g, "end", false, false, false, true)}}
	case journal.KindArchive:
		upTo := g.m.archivable()
		return &command{Header{Kind: kind}, &Archive{Seq: pick(g, "archive", upTo, upTo, upTo, upTo+1, g.m.archived, g.m.archived+1)}}
	default:
		return g.change(kind)
	}
}

func (g *generator) anyCampaign() uint32 {
	return pick(g, "campaign", uint32(0), 1, 1, 2, 2, 3, 3, 5, 6)
}

func (g *generator) redeem() *command {
	c := g.place()
	q := &Redeem{Ordinal: uint32(c.place.Seq), Project: c.project, Campaign: c.campaign, Customer: g.anyCustomer(),
		Currency: pick(g, "currency", uint16(978), 978, 0, 840),
		Order:    1000, Discount: 10, Applied: pick(g, "applied", int64(0), 50),
		GiftMax: pick(g, "gift", int64(0), 30, 30, 100, 101), GiftAsked: pick(g, "asked", int64(0), 0, 30, 101),
		Lines: []int64{3, 7}, Details: journal.AppendDetail(g.orderNumber(), journal.TagTracking, []byte("t"))}
	if pick(g, "create", false, false, true) {
		q.Customer, q.NewCustomer = coupon.ID{}, g.newCustomer()
	}
	h := Header{Kind: journal.KindRedeem, Slot: c.place.Slot, Seen: g.seen()}
	h.BasisMask, h.BasisVersion = g.terms(c)
	return &command{h, q}
}

// terms are those that a redemption is evaluated under.
func (g *generator) terms(c *modelCode) (mask, version uint32) {
	if c.terms == 0 {
		return 0, 0
	}
	return pick(g, "terms", BasisTerms, BasisTerms, BasisTerms, 0), uint32(c.terms)
}

// orderNumber begins details with the shop's number of the order, or without one.
func (g *generator) orderNumber() []byte {
	return journal.AppendDetail(nil, journal.TagOrderSource, []byte(pick(g, "order", "", "o-1", "o-1", "o-2")))
}

// seen is how far the journal had come when the proposer looked, now or long ago.
func (g *generator) seen() uint64 { return pick(g, "seen", g.m.seq, g.m.seq, g.m.seq, 0) }

func (g *generator) newCustomer() *Customer {
	name := pick(g, "source", "ann", "bob")
	return &Customer{Project: pick(g, "project", uint32(1), 1, 2), Source: g.secret.Hash("b", coupon.DomainCustomer, []byte(name)),
		Profile: []byte(name + pick(g, "profile", "", "+", "a longer profile")), DataKey: [tables.DataKeyBytes]byte{1, 2},
		Fresh: pick(g, "fresh", false, false, true)}
}

func (g *generator) rollback() *command {
	ids := []coupon.ID{{Slot: 5, Seq: 77}}
	for _, e := range g.m.events[max(0, len(g.m.events)-8):] {
		if e.kind == journal.KindRedeem {
			ids = append(ids, e.reply.ID)
		}
	}
	id := ids[len(ids)-1-rapid.IntRange(0, len(ids)-1).Draw(g.t, "redemption")]
	q := &Rollback{Redemption: id, Project: 1,
		Amount: pick(g, "amount", RollbackAll, RollbackAll, 10, 20, 50, 101), Details: journal.AppendDetail(nil, journal.TagReason, []byte("r"))}
	if g.record != nil && pick(g, "looked", true, true, true, false) {
		g.look(q)
	}
	return &command{Header{Kind: journal.KindRollback, Slot: id.Slot, Seen: g.m.seq}, q}
}

// look brings along what a proposer finds in the history, of what is archived already
// and of what may be soon.
func (g *generator) look(q *Rollback) {
	for _, e := range g.m.events {
		switch {
		case e.reply.ID == q.Redemption && e.kind == journal.KindRedeem:
			q.Archived = journal.AppendArchived(nil, g.record(e.reply.Seq))
		case e.kind == journal.KindRollback && e.redemption.reply.ID == q.Redemption:
			q.Back = journal.AppendArchived(nil, g.record(e.reply.Seq))
		}
	}
}

func (g *generator) newCode() tables.NewCode {
	issued := pick(g, "text", "Alpha", "ALPHA", "beta", "Straße", "gamma-1", "DELTA")
	folded, err := testRules.AppendFolded(nil, []byte(issued))
	if err != nil {
		g.t.Fatal(err)
	}
	n := tables.NewCode{Hash: g.hash(1, string(folded)), Issued: []byte(issued)}
	holder := g.anyCustomer()
	n.Spec = pick(g, "spec", tables.Spec{}, tables.Spec{}, tables.Spec{},
		tables.Spec{Mask: tables.SpecLimit, Limit: 2}, tables.Spec{Mask: tables.SpecLimit, Limit: 0},
		tables.Spec{Mask: tables.SpecPerCustomer | tables.SpecLimit, PerCustomer: 1, Limit: tables.Unlimited},
		tables.Spec{Mask: tables.SpecGift | tables.SpecLimit, Gift: 60, Currency: 978, Limit: tables.Unlimited},
		tables.Spec{Mask: tables.SpecGift | tables.SpecLimit, Gift: 60, Currency: modelPoints, Limit: tables.Unlimited},
		tables.Spec{Mask: tables.SpecFrom | tables.SpecUntil, From: modelStart + 1000, Until: modelStart + coupon.KeyMemoryMillis},
		tables.Spec{Mask: tables.SpecHolder, Holder: holder}, tables.Spec{Mask: tables.SpecDisabled},
		tables.Spec{Mask: tables.SpecOpening, Opening: &tables.Opening{Uses: 1}}, tables.Spec{Mask: tables.SpecOpening | tables.SpecLimit, Limit: 3, Opening: &tables.Opening{Uses: 2}},
		tables.Spec{Mask: tables.SpecOpening | tables.SpecPerCustomer | tables.SpecLimit, PerCustomer: 2, Limit: tables.Unlimited, Opening: &tables.Opening{Uses: 2, By: []tables.CustomerUses{{Customer: holder, Uses: 1}, {Customer: coupon.ID{Slot: 9, Seq: 9}, Uses: 1}}}},
		tables.Spec{Mask: tables.SpecOpening | tables.SpecGift | tables.SpecLimit | tables.SpecGiven, Gift: 60, Currency: 978, Limit: tables.Unlimited, Opening: &tables.Opening{Uses: 3, Balance: 25}},
		tables.Spec{Mask: tables.SpecMetadata, Metadata: []byte(`{"a":1}`)})
	return n
}

func (g *generator) chunk() *command {
	job := pick(g, "job", uint64(1), 2)
	chunk := uint32(1)
	if j := g.m.jobs[job]; j != nil {
		chunk = j.chunk
	}
	q := &Import{Project: 1, Campaign: g.anyCampaign(), Rules: testRules, Job: job,
		Chunk: chunk + pick(g, "chunk", uint32(1), 1, 0, 2)}
	for range rapid.IntRange(0, 3).Draw(g.t, "codes") {
		q.Codes = append(q.Codes, g.newCode())
	}
	return &command{Header{Kind: journal.KindImport, Slot: 3}, q}
}

func (g *generator) change(kind journal.Kind) *command {
	c := g.place()
	h := Header{Kind: kind, Slot: c.place.Slot}
	ordinal := uint32(c.place.Seq)
	switch kind {
	case journal.KindEnable:
		return &command{h, &Enable{ordinal, 1, pick(g, "on", false, true)}}
	case journal.KindDelete:
		return &command{h, &Delete{ordinal, 1, pick(g, "untouched", false, false, true)}}
	case journal.KindBalance:
		return &command{h, &Balance{ordinal, 1, pick(g, "by", int64(5), 40, -5, -80, money.AmountMax), nil, g.end(c), 0}}
	case journal.KindExpire:
		return &command{h, &Expire{ordinal}}
	case journal.KindPending:
		return &command{h, g.laterPoints(c)}
	}
	holder := g.anyCustomer()
	q := pick(g, "update", &Update{Set: tables.Spec{Mask: tables.SpecMetadata, Metadata: []byte(`{"b":"longer"}`)}},
		&Update{Clear: tables.SpecMetadata | tables.SpecFrom | tables.SpecHolder}, &Update{Set: tables.Spec{Mask: tables.SpecHolder, Holder: holder}},
		&Update{Set: tables.Spec{Mask: tables.SpecUntil, Until: modelStart}, Clear: tables.SpecFrom}, &Update{Clear: tables.SpecUntil},
		&Update{Set: tables.Spec{Mask: tables.SpecFrom, From: modelStart + 1}}, &Update{Set: tables.Spec{Mask: tables.SpecDisabled}}, &Update{Clear: tables.SpecDisabled},
		&Update{Set: tables.Spec{Mask: tables.SpecMetadata, Metadata: []byte(`{"b":"longer","c":1}`)}, Merged: true, Was: []byte(`{"b":"longer"}`)},
		&Update{Set: tables.Spec{Mask: tables.SpecMetadata, Metadata: []byte(`{"b":"longer"}`)}, Merged: true},
		&Update{Terms: true, Set: tables.Spec{Mask: tables.SpecLimit | tables.SpecPerCustomer, Limit: 2, PerCustomer: 1}}, &Update{Terms: true, Set: tables.Spec{Mask: tables.SpecLimit, Limit: tables.Unlimited}, Clear: tables.SpecPerCustomer},
		&Update{Terms: true, Clear: tables.SpecLimit | tables.SpecDiscount}, &Update{Terms: true, Set: tables.Spec{Mask: tables.SpecDiscount, Discount: []byte("d2")}})
	q.Ordinal, q.Project, q.Seen = ordinal, 1, c.updated
	return &command{h, q}
}
