package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/wire"
)

// act does one thing that happens in a shop, or to its server.
func (s *shown) act(i int) {
	s.t.Helper()
	ctx := context.Background()
	c := s.codes[s.rnd.IntN(len(s.codes))]
	switch s.rnd.IntN(20) {
	default:
		s.pay(fmt.Sprint("k", i), c)
	case 0, 1:
		_, err := s.vouchers.SetVoucherEnabled(ctx, s.c, c.name, c.off)
		s.ok(err)
		c.off = !c.off
		s.now.count(c.campaign, func(n *shownCampaign) { n.off += map[bool]int64{true: 1, false: -1}[c.off] })
	case 2:
		if c.card {
			_, err := s.vouchers.ChangeBalance(ctx, s.c, c.name, &wire.BalanceChange{Amount: wire.Some[int64](7)})
			s.ok(err)
			c.balance, c.entries = c.balance+7, c.entries+1
		}
	case 3:
		s.issue(fmt.Sprint("N", i), i%2 == 0)
	case 4:
		if len(s.codes) > 4 {
			s.remove(c)
		}
	case 5, 6:
		s.giveBack()
	case 7, 8:
		s.reserve(fmt.Sprint("s", i), c)
	case 9:
		for key := range c.held { // order: all of them
			s.ok(s.redemption.ReleaseSession(ctx, s.c, c.name, key))
			delete(c.held, key)
		}
	case 10:
		s.take(i)
	case 11:
		s.reopen()
		s.follow()
	case 12:
		s.crash()
	case 13:
		s.advance(day + 1)
		s.archiveAll()
		for _, c := range s.codes {
			clear(c.held) // their time is over
		}
	}
}

// issue makes one code.
func (s *shown) issue(name string, card bool) {
	campaign := shownOffers
	if card {
		campaign = shownCards
	}
	s.shop().Add(campaign, name, `{}`)
	s.issued(name, card)
}

func (s *shown) issued(name string, card bool) {
	c := &shownCode{name: name, campaign: shownOffers, card: card, held: map[string]int64{}}
	if card {
		c.campaign, c.balance, c.entries = shownCards, 500, 1
	}
	s.codes = append(s.codes, c)
	s.now.living++
	s.now.count(c.campaign, func(n *shownCampaign) { n.codes++ })
}

// take imports two codes.
func (s *shown) take(i int) {
	card := s.rnd.IntN(2) == 0
	campaign := shownOffers
	if card {
		campaign = shownCards
	}
	file := fmt.Sprintf(`[{"code":"I%d-A"},{"code":"I%[1]d-B"}]`, i)
	if consents := s.imported(campaign, FormatJSON, file); !strings.HasPrefix(consents, "2 created") {
		s.t.Fatal(consents)
	}
	s.issued(fmt.Sprintf("I%d-A", i), card)
	s.issued(fmt.Sprintf("I%d-B", i), card)
}

func (s *shown) remove(c *shownCode) {
	s.ok(s.vouchers.DeleteVoucher(context.Background(), s.forced(), c.name))
	s.codes = slices.DeleteFunc(s.codes, func(other *shownCode) bool { return other == c })
	s.gone = append(s.gone, c.name)
	s.now.living--
	s.now.count(c.campaign, func(n *shownCampaign) {
		n.codes, n.gone = n.codes-1, n.gone+1
		if c.off {
			n.off--
		}
	})
}

func (s *shown) pay(key string, c *shownCode) {
	s.t.Helper()
	identity, amount := []string{"ann", "bob"}[s.rnd.IntN(2)], int64(1+s.rnd.IntN(60))
	r, err := s.shop().Try(key, c.name, fmt.Sprintf(`,"customer":{"source_id":%q},"order":{"amount":%d}`, identity, amount))
	if c.off || c.card && c.free() == 0 {
		if err == nil {
			s.t.Fatalf("%s was redeemed", c.name)
		}
		return
	}
	s.ok(err)
	p := &shownPaid{id: r.ID, code: c, who: identity, amount: amount}
	if c.card {
		p.credits = min(amount, c.free())
		c.balance, c.entries = c.balance-p.credits, c.entries+1
	}
	c.uses++
	p.uses, p.balance = c.uses, c.balance
	s.paid = append(s.paid, p)
	s.now.made++
	s.now.last[identity] = amount
	s.now.redeemed[identity]++
	s.now.count(c.campaign, func(n *shownCampaign) { n.made++; n.sum(p, 1) })
}

// sum adds a redemption to the sums, or takes it out of them.
func (n *shownCampaign) sum(p *shownPaid, by int64) {
	n.orders += by * p.amount
	n.credits += by * p.credits
	if !p.code.card {
		n.discount += by
	}
}

// Return rolls one redemption back: the customer's last order is the one before it then.
func (s *shown) giveBack() {
	if len(s.paid) == 0 {
		return
	}
	p := s.paid[len(s.paid)-1-s.rnd.IntN(min(3, len(s.paid)))]
	if p.over {
		return
	}
	_, err := s.orders.Rollback(context.Background(), s.c, p.id, &wire.RollbackRequest{})
	s.ok(err)
	p.over = true
	p.code.uses--
	if p.code.card {
		p.code.balance, p.code.entries = p.code.balance+p.credits, p.code.entries+1
	}
	s.now.count(p.code.campaign, func(n *shownCampaign) { n.back++; n.sum(p, -1) })
	s.now.last[p.who] = 0
	for _, other := range s.paid {
		if other.who == p.who && !other.over {
			s.now.last[p.who] = other.amount
		}
	}
}

// reserve puts a code into a cart that lasts for a minute.
func (s *shown) reserve(key string, c *shownCode) {
	s.t.Helper()
	amount := int64(1 + s.rnd.IntN(300))
	v := s.shop().Validate(c.name, strings.Replace(lock(key, 60), "1000", fmt.Sprint(amount), 1))
	if can := !c.off && (!c.card || c.free() > 0); v.Valid != can {
		s.t.Fatalf("%s can be reserved: %v, the ledger says %v", c.name, v.Valid, can)
	}
	if !v.Valid {
		return
	}
	c.held[key] = 0
	if c.card {
		c.held[key] = min(amount, c.balance-c.reserved())
	}
}

// crash starts again from what a power cut leaves: what was synced, and some of the rest.
func (s *shown) crash() {
	s.t.Helper()
	left := s.fs.(*vfs.MemFS).CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: s.rnd.IntN(101), RNG: rand.New(rand.NewPCG(s.rnd.Uint64(), 2))})
	s.ok(s.Close())
	s.fs = left
	s.reopen() // closing twice is allowed
	s.follow()
}
