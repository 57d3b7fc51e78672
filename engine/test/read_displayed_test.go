package test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// shownCampaign is what a ledger has of a campaign.
type shownCampaign struct{ codes, gone, off, made, back, orders, discount, credits int64 }

// shownState is what a plain ledger says at one instant.
type shownState struct {
	at       int64
	made     int64            // redemptions, ever
	living   int64            // codes
	redeemed map[string]int64 // by customer
	last     map[string]int64 // the amount of the customer's last order
	in       map[string]shownCampaign
}

func (s shownState) copied() shownState {
	s.redeemed, s.last, s.in = maps.Clone(s.redeemed), maps.Clone(s.last), maps.Clone(s.in)
	return s
}

// count changes what a campaign is told to have.
func (s *shownState) count(campaign string, change func(c *shownCampaign)) {
	c := s.in[campaign]
	change(&c)
	s.in[campaign] = c
}

type shownCode struct {
	name, campaign string
	card, off      bool
	uses, balance  int64
	entries        int64            // of the card's ledger
	held           map[string]int64 // credits, by session
}

// reserved sums what sessions hold of a card.
func (c *shownCode) reserved() (credits int64) {
	for _, n := range c.held { // order: a sum
		credits += n
	}
	return credits
}

// free is what others may spend.
func (c *shownCode) free() int64 { return c.balance - c.reserved() }

type shownPaid struct {
	id, who               string
	code                  *shownCode
	amount, credits, uses int64
	balance               int64 // after it
	over                  bool
}

// shown is the ledger of a random shop: everything that happened, with nothing clever.
type shown struct {
	*world
	rnd   *rand.Rand
	now   shownState
	past  []shownState // one for each change
	codes []*shownCode // those that live
	gone  []string
	paid  []*shownPaid
}

const (
	shownOffers = "Offers"
	shownCards  = "Cards"
)

// Without it a list, a code, a customer, a campaign, a card's ledger or the liability says
// something else than what happened up to the instant that the answer names: short after a
// start or a crash, late after a change, other once it is archived, or with figures of two
// moments.
//
//test:norace
func TestDisplayedValuesMatchLedger(t *testing.T) {
	suite.Parallel(t)
	s := &shown{world: newWorldOn(t, vfs.NewCrashableMem(), 1), rnd: suite.Rand(t),
		now: shownState{redeemed: map[string]int64{}, last: map[string]int64{}, in: map[string]shownCampaign{}}}
	s.open()
	for i := range 150 {
		s.step(func() { s.act(i) })
	}
}

// open opens the shop.
func (s *shown) open() {
	s.shop().Campaign(`{"name":"Offers","voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null},"discount":{"type":"AMOUNT","amount_off":1}}}`)
	s.shop().Campaign(`{"name":"Cards","campaign_type":"GIFT_VOUCHERS","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}}}`)
	for i := range 6 {
		s.step(func() { s.issue(fmt.Sprint("V", i), i%2 == 1) })
	}
	for _, name := range []string{"ann", "bob"} {
		s.step(func() {
			_, err := s.customers.PutCustomer(context.Background(), s.c, &wire.Customer{SourceID: name})
			s.ok(err)
			s.now.redeemed[name], s.now.last[name] = 0, 0
		})
	}
}

// step makes one change, at an instant of its own, and compares.
func (s *shown) step(change func()) {
	s.t.Helper()
	s.clock.Set(s.clock.Now().Add(1_000_000))
	s.now.at = s.clock.UnixMilli()
	change()
	s.past = append(s.past, s.now.copied())
	s.check()
}

// then is the ledger at an instant that an answer names.
func (s *shown) then(at wire.Time) (found shownState) {
	for _, state := range s.past {
		if state.at <= int64(at) {
			found = state
		}
	}
	return found
}

func (s *shown) same(what string, got, want int64) {
	s.t.Helper()
	if got != want {
		s.t.Fatalf("%s: %d, the ledger has %d", what, got, want)
	}
}

func (s *shown) check() {
	s.t.Helper()
	ctx := context.Background()
	s.checkCodes()
	reds, err := s.reports.Redemptions(ctx, s.c, RedemptionQuery{})
	s.ok(err)
	s.same("redemptions", reds.Total, s.then(reds.AsOf).made)
	codes, err := s.vouchers.Vouchers(ctx, s.c, VoucherQuery{})
	s.ok(err)
	s.same("vouchers", codes.Total, s.then(codes.AsOf).living)
	for identity := range s.now.redeemed { // order: each alone
		c, err := s.customers.Customer(ctx, s.c, identity)
		s.ok(err)
		then := s.then(c.Summary.AsOf)
		s.same(identity, c.Summary.Redemptions.TotalRedeemed, then.redeemed[identity])
		s.same(identity+"'s last order", c.Summary.Orders.LastOrderAmount, then.last[identity])
	}
	for name := range s.now.in { // order: each alone
		c, err := s.reports.CampaignSummary(ctx, s.c, name)
		s.ok(err)
		v, r := c.Vouchers, c.Redemptions
		got := shownCampaign{v.Total, v.Deleted, v.Disabled, r.Succeeded, r.RolledBack, r.OrderAmount, r.DiscountAmount, r.GiftAmount}
		if want := s.then(c.AsOf).in[name]; got != want {
			s.t.Fatalf("%s: %+v, the ledger has %+v", name, got, want)
		}
	}
	if len(s.paid) > 0 {
		s.checkPaid(s.paid[s.rnd.IntN(len(s.paid))])
	}
}

// follow waits until the views have everything.
func (s *shown) follow() {
	s.t.Helper()
	for _, g := range s.core.Shards {
		s.ok(s.domain.Views.WaitFor(context.Background(), g.Index, g.State.LastSeq()))
	}
}

// checkCodes compares the codes, which are shown as of now.
func (s *shown) checkCodes() {
	s.t.Helper()
	ctx := context.Background()
	var owed int64
	for _, c := range s.codes {
		v := s.shop().Voucher(c.name)
		s.same(c.name, v.Redemption.RedeemedQuantity, c.uses)
		s.same(c.name+" locked", v.Redemption.LockedQuantity.Value, int64(len(c.held)))
		if v.Active == c.off {
			s.t.Fatalf("%s: active %v", c.name, v.Active)
		}
		if c.card {
			s.same(c.name+"'s balance", v.Gift.Balance.Value, c.balance)
			s.same(c.name+"'s locked balance", v.Gift.LockedBalance.Value, c.reserved())
			owed += c.balance
		}
	}
	for _, name := range s.gone {
		_, err := s.vouchers.Voucher(ctx, s.c, name)
		s.wants(err, wire.KeyNotFound)
	}
	l, err := s.reports.Liability(ctx, s.c, LiabilityQuery{})
	if s.ok(err); len(l.Data) > 0 {
		s.same("liability", l.Data[0].Closing, owed)
	}
	if c := s.codes[s.rnd.IntN(len(s.codes))]; c.card {
		list, err := s.vouchers.Transactions(ctx, s.c, c.name, Page{Limit: 100})
		s.ok(err)
		var sum int64
		for i := range list.Data {
			sum += list.Data[i].Details.Balance.Amount
		}
		s.same(c.name+"'s transactions", int64(len(list.Data)), c.entries)
		s.same("the sum of "+c.name+"'s transactions", sum, c.balance)
	}
}

// checkPaid compares an old redemption, which shows its voucher as it was, and whether it is deleted by now.
func (s *shown) checkPaid(p *shownPaid) {
	s.t.Helper()
	entry, err := s.orders.Redemption(context.Background(), s.c, p.id)
	s.ok(err)
	r, status := entry.Redemption, wire.StatusSucceeded
	if p.over {
		status = wire.StatusRolledBack
	}
	if r.Status != status || !r.Voucher.Active || r.Voucher.Deleted != slices.Contains(s.gone, p.code.name) {
		s.t.Fatalf("a redemption of %s: %s", p.code.name, r.AppendJSON(nil))
	}
	s.same("its order", r.Order.Amount, p.amount)
	s.same("its uses", r.Voucher.Redemption.RedeemedQuantity, p.uses)
	if p.code.card {
		s.same("its amount", r.Amount.Value, p.credits)
		s.same("its balance", r.Voucher.Gift.Balance.Value, p.balance)
	}
}
