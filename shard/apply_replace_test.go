package shard

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without it an order that changes would leave other sums behind than one that is given back and redeemed anew with
// nobody in between, or be refused for what it has taken itself.
func TestReplaceEqualsRollbackAndRedeem(t *testing.T) {
	t.Parallel()
	seed := suite.Seed(t)
	rng := rand.New(rand.NewPCG(seed, 1))
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, CreatedIndex: 5, Limit: 3})
	w.campaign(tables.Campaign{Ordinal: 2, Project: 1, CreatedIndex: 5, Limit: tables.Unlimited, IsGift: true, Gift: 100, Currency: 978})
	w.create("A", 1, tables.Spec{})
	w.create("B", 1, tables.Spec{})
	w.create("CARD", 2, tables.Spec{})
	w.create("ONE", 0, tables.Spec{Mask: tables.SpecLimit, Limit: 1})
	codes := []string{"A", "B", "CARD", "ONE"}
	budget := Take{Meter: w.hash("budget"), Measure: journal.MeasureDiscount, Scope: ScopeCampaign, Limit: 60, Until: tables.AlwaysUntil}
	value := Take{Meter: w.hash("value"), Measure: journal.MeasureOrder, Scope: ScopeCampaign, Limit: 400, Until: tables.AlwaysUntil}
	draw := func(name string) *Order {
		q := &Order{Project: 1, Currency: 978, Amount: 1 + rng.Int64N(150), Anchor: journal.NoCode, Name: NameOf(w.hash(name)), Shared: true,
			Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte(name))}
		for _, i := range rng.Perm(len(codes))[:rng.IntN(len(codes)+1)] {
			v := w.look(codes[i]).View
			p := Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign}
			if v.IsGift {
				p.GiftMax, p.GiftAsked = 40, 1+rng.Int64N(40)
				p.Gift = p.GiftAsked
			} else if p.Applied = 1 + rng.Int64N(30); v.Campaign != 0 {
				p.Takes = []Take{budget, value}
			}
			q.Parts = append(q.Parts, p)
		}
		return q
	}
	header := func(w *world, kind journal.Kind, name string) []byte {
		h := Header{Kind: kind, Slot: w.hash(name).Slot(), Epoch: 1, NotAfter: w.now + 10_000, CatalogIndex: 100, ValidFrom: tables.AlwaysFrom,
			ValidUntil: tables.AlwaysUntil, FingerprintVersion: 1, Seen: w.s.LastSeq()}
		return AppendHeader(nil, &h)
	}
	order := func(w *world, name string, q *Order) Reply {
		return w.apply(AppendOrder(header(w, journal.KindOrder, name), q))
	}
	// sums are all that later commands are decided by.
	sums := func(w *world) (out string) {
		for _, code := range codes {
			v := w.look(code).View
			out += fmt.Sprintf("%s %d %d; ", code, v.Used, v.Balance)
		}
		for c := range uint32(2) {
			info, _ := w.s.Campaign(c + 1)
			out += fmt.Sprintf("%d %d %d; ", info.Redeemed-info.RolledBack, info.Applied-info.AppliedBack, info.Credits-info.CreditsBack)
		}
		return out + fmt.Sprint(w.s.LookTakes(nil, 1, []Take{budget, value}, coupon.ID{}, coupon.Hash{}))
	}
	isActive := map[string][]coupon.ID{}
	replaced, refused := 0, 0
	for step := range 300 {
		name := fmt.Sprint("o-", rng.IntN(3))
		q, was := draw(name), isActive[name]
		var r Reply
		if len(was) == 0 {
			if len(q.Parts) > 0 {
				r = order(w, name, q)
			}
		} else {
			twin, change := w.restored(), Replace{Order: *q, BackUntil: tables.AlwaysUntil}
			for _, id := range was {
				back := Rollback{Redemption: id, Project: 1, Amount: RollbackAll}
				change.Was = append(change.Was, back)
				if r := twin.apply(AppendRollback(twin.header(journal.KindRollback, id.Slot, ""), &back)); r.Outcome != coupon.OK {
					t.Fatalf("step %d: %v is not given back: %+v", step, id, r)
				}
			}
			want, before := coupon.OK, sums(w)
			if len(q.Parts) > 0 {
				want = order(twin, name, q).Outcome
			}
			r = w.apply(AppendReplace(header(w, journal.KindReplace, name), &change))
			if r.Outcome != want {
				t.Fatalf("step %d: %v, want %v for %+v", step, r.Outcome, want, q)
			}
			if want == coupon.OK {
				before = sums(twin)
				replaced++
			} else {
				refused++
			}
			if got := sums(w); got != before {
				t.Fatalf("step %d, %v:\n%s, want\n%s", step, want, got, before)
			}
		}
		if r.Outcome == coupon.OK && r.ID != (coupon.ID{}) {
			var rec journal.Record
			w.s.Event(r.ID, &rec)
			isActive[name] = journal.Children(nil, &rec)
		}
	}
	if replaced < 20 || refused < 20 {
		t.Errorf("%d orders changed, and %d were refused", replaced, refused)
	}
}
