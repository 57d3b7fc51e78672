package views

import (
	"maps"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// books are what finance would keep: after every command, what all cards that exist
// hold by themselves. They know nothing of journals.
type books struct {
	w     *world
	known int        // of the world's codes
	cards []liveCode // of those, what is a gift card and not deleted
	pages []page
}

type page struct {
	at   int64
	owed map[account]int64
}

// account is a currency and an origin in a campaign; campaign 0 is the whole project.
type account struct {
	project, campaign uint32
	currency          uint16
	origin            journal.Origin
}

func (b *books) note() {
	owed := map[account]int64{}
	var l shard.Look
	b.cards = slices.DeleteFunc(append(b.cards, b.w.codes[b.known:]...), func(c liveCode) bool {
		b.w.shards[c.shard].Look(&shard.Query{ByPlace: true, Slot: c.place.Slot, Ordinal: c.place.Ordinal}, &l)
		v := &l.View
		if !v.IsGift || v.Deleted {
			return true
		}
		owed[account{v.Project, 0, v.Currency, v.Mask.Origin()}] += v.Balance
		if v.Campaign != 0 {
			owed[account{v.Project, v.Campaign, v.Currency, v.Mask.Origin()}] += v.Balance
		}
		return false
	})
	b.known = len(b.w.codes)
	b.pages = append(b.pages, page{b.w.now, owed})
}

// before is what was owed at an instant, of which nothing is in it yet.
func (b *books) before(at int64) map[account]int64 {
	i, _ := slices.BinarySearchFunc(b.pages, at, func(p page, at int64) int { return int(p.at - at) })
	if i == 0 {
		return nil
	}
	return b.pages[i-1].owed
}

// moved sums up the records of [from, until) by what they are; what was deleted is in
// no single record.
func (n *naive) moved(a account, from, until int64) (m Moved) {
	for i := range n.entries {
		rec := &n.entries[i].rec
		if rec.Project != a.project || a.campaign != 0 && rec.Campaign != a.campaign || rec.Stamp < from || rec.Stamp >= until {
			continue
		}
		if rec.Kind == journal.KindImport {
			m.Issued += n.issuedBy(&n.entries[i], a.currency, a.origin)
		}
		if rec.Flags&journal.RecordIsGift == 0 || rec.Currency != a.currency || n.origin(&n.entries[i]) != a.origin {
			continue
		}
		switch rec.Kind {
		case journal.KindCreate:
			m.Issued += rec.Gift
		case journal.KindBalance:
			m.Added += max(rec.Gift, 0)
			m.Removed += max(-rec.Gift, 0)
		case journal.KindRedeem:
			m.Redeemed += rec.Gift
		case journal.KindRollback:
			m.Refunded += rec.Gift
		}
	}
	return m
}

// origin is that of the card of an entry.
func (n *naive) origin(e *naiveEntry) journal.Origin {
	var l shard.Look
	n.w.shards[e.shard].Look(&shard.Query{ByPlace: true, Slot: e.rec.ID.Slot, Ordinal: e.rec.Ordinal}, &l)
	return l.View.Mask.Origin()
}

func (n *naive) issuedBy(e *naiveEntry, currency uint16, origin journal.Origin) (sum int64) {
	recorded := false
	err := journal.EachIssued(&e.rec, func(s journal.Issued) error {
		if recorded = true; s.Currency == currency && s.Origin == origin {
			sum += s.Amount
		}
		return nil
	})
	if err != nil {
		panic(err)
	}
	if c, _ := n.w.shards[e.shard].Campaign(e.rec.Campaign); !recorded && c.IsGift && c.Currency == currency && origin == journal.OriginSold {
		return e.rec.Uses * c.Gift
	}
	return sum
}

// Without this a month is closed with a number that the cards do not add up to, or
// that is another one when it is asked for again.
//
//test:norace
func TestLiabilityEqualsCardBalances(t *testing.T) {
	c := seeded(t)
	for range 10 { // not every world has a card that moves often enough
		if booksOfAWorld(t, c) > 0 {
			return
		}
	}
	t.Error("no chunk was cut off: the newest steps alone were asked")
}

// booksOfAWorld compares what is owed with the cards of a random world, and returns how many
// chunks of steps were cut off.
func booksOfAWorld(t *testing.T, c chance) int {
	w := newWorld(t, 2, c)
	defer w.close()
	v := open(t, vfs.NewMem(), w)
	defer closeViews(t, v)
	b := &books{w: w}
	began := w.now
	for round := range 4 {
		for range 900 {
			w.act()
			b.note()
		}
		w.endCampaign(w.campaigns[round])
		b.note()
		n := newNaive(w, catchUp(t, v, w))
		for range 60 {
			from := began + int64(c.Intn(int(w.now-began)+2))
			until := from + int64(c.Intn(int(w.now-from)+3))
			if c.Intn(3) == 0 { // at the instant of a record, or beside it
				until = max(from, b.pages[c.Intn(len(b.pages))].at+int64(c.Intn(2)))
			}
			b.check(t, v, n, from, until)
		}
		b.check(t, v, n, 0, 0)
	}
	return chunksOfFlows(t, v)
}

// check compares every account of one question.
func (b *books) check(t *testing.T, v *Views, n *naive, from, until int64) {
	t.Helper()
	end := until
	if until == 0 {
		end = b.w.now + 1
	}
	opening, closing := b.before(from), b.before(end)
	for project := uint32(1); project <= testProjects; project++ {
		for campaign := uint32(0); campaign <= testCampaigns; campaign++ {
			list, _, err := v.Liability(LiabilityQuery{Project: project, Campaign: campaign, From: from, Until: until})
			if err != nil {
				t.Fatal(err)
			}
			left := maps.Clone(closing)
			for _, l := range list {
				a := account{project, campaign, l.Currency, l.Origin}
				want := n.moved(a, from, end)
				want.Deleted = l.Deleted // what is left of the sum
				if l.Opening != opening[a] || l.Closing != closing[a] || l.Moved != want || l.Opening+l.Owed() != l.Closing || l.Deleted < 0 {
					t.Fatalf("[%d, %d) %+v:\n got %+v\nwant from %d to %d by %+v", from, until, a, l, opening[a], closing[a], want)
				}
				delete(left, a)
			}
			for a, owed := range left { // order: any of them is wrong
				if a.project == project && a.campaign == campaign && owed != 0 {
					t.Fatalf("[%d, %d) %+v: %d is owed and not told", from, until, a, owed)
				}
			}
		}
	}
}

func chunksOfFlows(t *testing.T, v *Views) (n int) {
	t.Helper()
	it, err := v.db.NewIter(nil)
	if err != nil {
		t.Fatal(err)
	}
	for ok := it.SeekGE([]byte{keyFlow}); ok; ok = it.Next() {
		if key := it.Key(); len(key) == 3+scopeBytes(key[3])+2+1+numberBytes {
			n++
		}
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return n
}
