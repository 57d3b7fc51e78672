package test

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) stackingRules(rules string) {
	w.t.Helper()
	_, err := w.access.UpdateProject(context.Background(), w.c, bootstraptest.Decode[wire.ProjectUpdate](w.t, `{"stacking_rules":`+rules+`}`))
	w.ok(err)
}

// promotionRun plays requests to an engine and to the model.
type promotionRun struct {
	*world
	s    *plainScenario
	rng  *rand.Rand
	done []answered
}

// answered is a request and what it got.
type answered struct {
	plainCheckout
	out *wire.RedeemResponse
	err error
}

func (r *promotionRun) any() plainCheckout {
	c := plainCheckout{key: fmt.Sprint("k", r.keys.Add(1)), who: pick(r.rng, "", "ann", "bob"), amount: 100 * (r.rng.Int64N(30) + 1), partial: r.rng.IntN(2) == 0}
	offers := slices.Clone(r.s.offers)
	r.rng.Shuffle(len(offers), func(i, k int) { offers[i], offers[k] = offers[k], offers[i] })
	if r.rng.IntN(4) == 0 { // the stack stands for the first two tiers
		c.ids, c.offers = append(c.ids, r.s.stack), append(c.offers, r.s.offers[:2]...)
	}
	for _, o := range offers[:1+r.rng.IntN(4)] {
		if !slices.Contains(c.offers, o) {
			c.ids, c.offers = append(c.ids, o.id), append(c.offers, o)
		}
	}
	return c
}

func (r *promotionRun) send(c plainCheckout) answered {
	more := fmt.Sprintf(`,"order":{"amount":%d},"options":{"application_mode":%q}`, c.amount, map[bool]string{true: wire.ModePartial, false: wire.ModeAll}[c.partial])
	if c.who != "" {
		more += fmt.Sprintf(`,"customer":{"source_id":%q}`, c.who)
	}
	out, err := r.together(c.key, more, slices.Clone(c.ids)...)
	return answered{c, out, err}
}

func (a *answered) String() string {
	return fmt.Sprintf("%+v got %s, %v", a.plainCheckout, a.out.AppendJSON(nil), a.err)
}

// compare holds an answer against the model as it is now, which takes over what was redeemed.
func (r *promotionRun) compare(a *answered) {
	r.t.Helper()
	r.compareWith(a, r.s.redeem(&a.plainCheckout))
}

func (r *promotionRun) compareWith(a *answered, want plainOutcome) {
	r.t.Helper()
	if key := bootstraptest.KeyOf(a.err); key != want.refused {
		r.t.Fatalf("want refusal %q: %v\nrules %+v\ntaken %+v", want.refused, a, r.s.rules, r.s.taken)
	}
	if want.refused != "" {
		return
	}
	order := a.out.Redemptions[0].ID
	if a.out.Parent != nil {
		order = a.out.Parent.ID
	}
	same := len(a.out.Redemptions) == len(want.taken) && len(a.out.Inapplicable) == len(want.left) && len(a.out.Skipped) == len(want.skipped)
	for i := range want.taken {
		t := &want.taken[i]
		if !same || a.out.Redemptions[i].RelatedObjectID != t.of.id && a.out.Redemptions[i].Voucher == nil || a.out.Redemptions[i].Order.TotalAppliedDiscountAmount != t.off {
			r.t.Fatalf("want %+v: %v\nrules %+v", want, a, r.s.rules)
		}
		t.id, t.order = a.out.Redemptions[i].ID, order
	}
	for _, left := range a.out.Inapplicable {
		if !slices.Contains(want.left, left.ID) {
			r.t.Fatalf("%s is left out: %v", left.ID, a)
		}
	}
	r.s.taken = append(r.s.taken, want.taken...)
}

// crowd sends requests at one instant, each of them twice. In the order in which they were written
// down each must be what the model says; and what was refused must be refused after all of them,
// since in a crowd nothing is given back.
func (r *promotionRun) crowd() {
	r.t.Helper()
	var wg sync.WaitGroup
	all := make([]answered, 12)
	for i := range all {
		if all[i].plainCheckout = r.any(); i%2 == 1 {
			all[i].plainCheckout = all[i-1].plainCheckout
		}
	}
	for i := range all {
		c := all[i].plainCheckout
		wg.Go(func() { all[i] = r.send(c) })
	}
	wg.Wait()
	var redeemed, refused []answered
	for i := 0; i < len(all); i += 2 {
		a, b := &all[i], &all[i+1]
		switch {
		case a.err != nil && b.err != nil:
			refused = append(refused, *a)
		case a.err != nil || b.err != nil || a.out.Redemptions[0].ID != b.out.Redemptions[0].ID:
			r.t.Fatalf("one key, two answers:\n%v\n%v", a, b)
		default:
			redeemed = append(redeemed, *a)
		}
	}
	slices.SortFunc(redeemed, func(a, b answered) int { return cmp.Compare(r.written(&a), r.written(&b)) })
	for i := range redeemed {
		r.compare(&redeemed[i])
	}
	for i := range refused {
		if want := r.s.redeem(&refused[i].plainCheckout); want.refused == "" {
			r.t.Fatalf("there was room all the time: %v", &refused[i])
		}
	}
	r.done = append(r.done, redeemed...)
}

// written is where in the journal a redemption stands.
func (r *promotionRun) written(a *answered) uint64 {
	id, _ := r.core.Secret.ParseID(coupon.PrefixRedemption, a.out.Redemptions[0].ID)
	var rec journal.Record
	if ok := r.core.Shards[0].State.Event(id, &rec); !ok {
		r.t.Fatalf("no record of %v", a)
	}
	return rec.Seq
}

// again retries an old request: the answer stays, whatever became of the offers since, until some of it
// was given back.
func (r *promotionRun) again() {
	r.t.Helper()
	if len(r.done) == 0 {
		return
	}
	old := pick(r.rng, r.done...)
	now := r.send(old.plainCheckout)
	for _, one := range old.out.Redemptions {
		if !slices.ContainsFunc(r.s.taken, func(t plainTaken) bool { return t.id == one.ID }) {
			r.wants(now.err, wire.KeyAlreadyRolledBack)
			return
		}
	}
	if now.err != nil || now.out.Redemptions[0].ID != old.out.Redemptions[0].ID ||
		!now.out.Redemptions[0].Replayed || len(now.out.Inapplicable) != len(old.out.Inapplicable) {
		r.t.Fatalf("a retry of %v: %v", &old, &now)
	}
}

// back gives back one redemption, or a whole order.
func (r *promotionRun) back() {
	r.t.Helper()
	if len(r.s.taken) == 0 {
		return
	}
	one := pick(r.rng, r.s.taken...)
	if r.rng.IntN(2) == 0 && one.order != one.id {
		_, err := r.orders.Rollbacks(context.Background(), r.shop().Keyed("b"+one.order), one.order, &wire.RollbackRequest{})
		r.ok(err)
		r.s.taken = slices.DeleteFunc(r.s.taken, func(t plainTaken) bool { return t.order == one.order })
		return
	}
	_, err := r.orders.Rollback(context.Background(), r.shop().Keyed("b"+one.id), one.id, &wire.RollbackRequest{})
	r.ok(err)
	r.s.taken = slices.DeleteFunc(r.s.taken, func(t plainTaken) bool { return t.id == one.id })
}

// toggle stops a tier, or lets it go on.
func (r *promotionRun) toggle() {
	r.t.Helper()
	o := pick(r.rng, r.s.offers[:4]...)
	_, err := r.campaigns.SetPromotionTierEnabled(context.Background(), r.c, o.id, o.disabled)
	r.ok(err)
	o.disabled = !o.disabled
}

// compareOffers asks which tiers apply to a cart: the largest discount first, and of equal ones the
// first by its place.
func (r *promotionRun) compareOffers() {
	r.t.Helper()
	amount, identity := 100*(r.rng.Int64N(30)+1), pick(r.rng, "ann", "bob")
	var want []*plainOffer
	for _, o := range r.s.offers {
		if o.campaign != "Codes" && r.s.why(o, identity, o.off(amount), nil) == "" {
			want = append(want, o)
		}
	}
	req := new(wire.RedeemRequest)
	r.ok(req.DecodeCart(fmt.Appendf(nil, `{"order":{"amount":%d},"customer":{"source_id":%q}}`, amount, identity)))
	got, err := r.qualification.ValidatePromotions(context.Background(), r.c, req)
	r.ok(err)
	slices.SortStableFunc(want, func(a, b *plainOffer) int { return cmp.Or(cmp.Compare(b.off(amount), a.off(amount)), a.place-b.place) })
	same := len(got.Promotions) == len(want)
	for i := range want {
		same = same && slices.ContainsFunc(want, func(o *plainOffer) bool { // two campaigns may have equal ones
			return o.id == got.Promotions[i].ID && o.off(amount) == want[i].off(amount) && o.place == want[i].place
		}) && got.Promotions[i].AppliedDiscountAmount == want[i].off(amount)
	}
	if !same {
		r.t.Fatalf("%d of %s: offered %+v\nwant %+v", amount, identity, got.Promotions, want)
	}
}

// Without this promotions, stacks and codes in one order go above a limit or a budget, go together
// though the project's rules say otherwise, or a crowd and its retries get more than is there.
func TestModelOfPromotions(t *testing.T) {
	rng := suite.Rand(t)
	redeemed := 0
	for range 8 {
		w := newWorld(t, 1)
		r := promotionRun{world: w, s: w.anyScenario(rng), rng: rng}
		for range 60 {
			switch rng.IntN(12) {
			case 0:
				r.crowd()
			case 1:
				r.again()
			case 2, 3:
				r.back()
			case 4:
				r.toggle()
			case 5, 6:
				r.compareOffers()
			default:
				a := r.send(r.any())
				if r.compare(&a); a.err == nil {
					r.done = append(r.done, a)
				}
			}
		}
		for _, o := range r.s.offers {
			if o.campaign == "Codes" {
				continue
			}
			uses, off := int64(0), int64(0)
			for _, t := range r.s.taken {
				if t.of == o {
					uses, off = uses+1, off+t.off
				}
			}
			if s := w.tier(o.id).Summary; s.Redemptions.Total != uses || s.Orders.DiscountAmount != off {
				t.Fatalf("%s counts %+v %+v, want %d and %d", o.id, s.Redemptions, s.Orders, uses, off)
			}
		}
		redeemed += len(r.done)
		w.ok(w.Close())
	}
	if redeemed < 50 {
		t.Errorf("only %d requests were redeemed", redeemed)
	}
}
