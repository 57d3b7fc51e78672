package test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// clerk keeps a plain ledger beside the engine: what the answers said, line by line.
type clerk struct {
	*world
	rng       *rand.Rand
	lines     []line
	cards     []*card
	sales     []*payment
	campaigns []string
	asked     map[string]string // question and first answer
}

// line is one movement. Only the field of what moved is set.
type line struct {
	at       int64
	campaign string // "" for none
	moved    wire.CurrencyLiability
	code     string
}

type card struct {
	code, campaign, currency string
	balance                  int64
	gone                     bool
}

type payment struct {
	*card
	id          string
	taken, back int64
}

func (k *clerk) write(c *card, m wire.CurrencyLiability) {
	m.Currency = c.currency
	k.lines = append(k.lines, line{k.clock.UnixMilli(), c.campaign, m, c.code})
	c.balance += m.Issued + m.Added - m.Removed - m.Redeemed + m.Refunded - m.Deleted
}

// issued takes a new card into the books.
func (k *clerk) issued(code, campaign, currency string, amount int64) {
	c := &card{code: code, campaign: campaign, currency: currency}
	k.cards = append(k.cards, c)
	k.write(c, wire.CurrencyLiability{Issued: amount})
}

func (k *clerk) issue() {
	code, amount := fmt.Sprint("C", len(k.cards)), 1+k.rng.Int64N(900)
	currency := []string{"USD", "EUR", "JPY"}[k.rng.IntN(3)]
	gift := fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d,"currency":%q}}`, amount, currency)
	campaign := k.campaigns[k.rng.IntN(len(k.campaigns))]
	switch k.rng.IntN(4) {
	case 0:
		k.shop().Create(code, gift)
		k.issued(code, "", currency, amount)
	case 1:
		k.shop().Add(campaign, code, gift)
		k.issued(code, campaign, currency, amount)
	case 2:
		k.shop().Add(campaign, code, `{}`)
		k.issued(code, campaign, "USD", 500)
	default:
		k.importCards(campaign, code)
	}
}

// importCards brings some cards in one file: with their campaign's balance, or their own.
func (k *clerk) importCards(campaign, name string) {
	k.t.Helper()
	rows, first := []string{}, len(k.cards)
	for i := range 1 + k.rng.IntN(6) {
		code, amount := fmt.Sprint(name, "-", i), k.rng.Int64N(400)
		if k.rng.IntN(2) == 0 {
			rows = append(rows, fmt.Sprintf(`{"code":%q}`, code))
			k.issued(code, campaign, "USD", 500)
			continue
		}
		rows = append(rows, fmt.Sprintf(`{"code":%q,"gift":{"amount":%d,"currency":"EUR"}}`, code, amount))
		k.issued(code, campaign, "EUR", amount)
	}
	rows = append(rows, `{"code":"TAKEN","gift":{"amount":1000000}}`)
	accepted, err := k.bulk.Import(context.Background(), k.c, campaign, FormatJSON, strings.NewReader("["+strings.Join(rows, ",")+"]"))
	k.ok(err)
	k.awaitJobs()
	job, err := k.bulk.AsyncAction(context.Background(), k.c, accepted.AsyncActionID)
	k.ok(err)
	if want := int64(len(k.cards) - first); job.Result.DoneCount != want || job.Result.FailedCount != 1 {
		k.t.Fatalf("%d of %d cards: %+v", job.Result.DoneCount, want, job.Result)
	}
}

// awaitJobs waits until no job is under way.
func (w *world) awaitJobs() {
	w.t.Helper()
	for v := w.core.Catalog.View(); len(v.ActiveJobs()) > 0; v = w.core.Catalog.View() {
		w.ok(w.core.CatLog.WaitApplied(context.Background(), v.Index()+1))
	}
}

func (k *clerk) spend(c *card) {
	r, err := k.shop().TryAs(k.c, c.code, fmt.Sprintf(`,"order":{"amount":%d,"currency":%q}`, 1+k.rng.IntN(300), c.currency))
	switch {
	case c.gone:
		k.wants(err, wire.KeyNotFound)
	case c.balance == 0:
		k.wants(err, wire.KeyGiftAmountExceeded)
	default:
		k.ok(err)
		k.sales = append(k.sales, &payment{card: c, id: r.ID, taken: r.Gift.Amount})
		k.write(c, wire.CurrencyLiability{Redeemed: r.Gift.Amount})
	}
}

// Return returns some of a payment, also to a card that is gone, whose replacement then gets it.
func (k *clerk) giveBack(s *payment) {
	if s.back == s.taken {
		return
	}
	amount := 1 + k.rng.Int64N(s.taken-s.back)
	back, err := k.orders.Rollback(context.Background(), k.c, s.id, &wire.RollbackRequest{Amount: wire.Some(amount)})
	k.ok(err)
	s.back += amount
	m := wire.CurrencyLiability{Refunded: amount}
	if s.gone {
		m.Deleted = amount
	}
	k.write(s.card, m)
	if s.gone {
		k.write(k.replacement(back.Replacement.Code), wire.CurrencyLiability{Added: amount})
	}
}

// replacement returns the books' card for a code, which is added on its first use.
func (k *clerk) replacement(code string) *card {
	if i := slices.IndexFunc(k.cards, func(c *card) bool { return c.code == code }); i >= 0 {
		return k.cards[i]
	}

	issued := k.shop().Voucher(code)
	k.issued(code, issued.Campaign, issued.Gift.Currency, 0)

	return k.cards[len(k.cards)-1]
}

func (k *clerk) change(c *card) {
	amount := k.rng.Int64N(400) - 150
	if c.gone || amount == 0 || c.balance+amount < 0 {
		return
	}
	_, err := k.vouchers.ChangeBalance(context.Background(), k.c, c.code, &wire.BalanceChange{Amount: wire.Some(amount)})
	k.ok(err)
	k.write(c, wire.CurrencyLiability{Added: max(amount, 0), Removed: max(-amount, 0)})
}

func (k *clerk) remove(c *card) {
	if !c.gone {
		k.ok(k.vouchers.DeleteVoucher(context.Background(), k.forced(), c.code))
		k.write(c, wire.CurrencyLiability{Deleted: c.balance})
		c.gone = true
	}
}

// end deletes the newest campaign with all its cards.
func (k *clerk) end() {
	name := k.campaigns[len(k.campaigns)-1]
	_, err := k.Engine.campaigns.DeleteCampaign(context.Background(), k.forced(), name)
	k.ok(err)
	k.campaigns = k.campaigns[:len(k.campaigns)-1]
	for _, c := range k.cards {
		if c.campaign == name && !c.gone {
			k.write(c, wire.CurrencyLiability{Deleted: c.balance})
			c.gone = true
		}
	}
}

func (k *clerk) act() {
	c, now := k.cards[k.rng.IntN(len(k.cards))], k.clock.UnixMilli()
	k.at(now + []int64{0, 0, 1, 5, 4000, 7_000_000}[k.rng.IntN(6)])
	switch n := k.rng.IntN(20); {
	case n < 4:
		k.issue()
	case n < 12:
		k.spend(c)
	case n < 15 && len(k.sales) > 0:
		k.giveBack(k.sales[k.rng.IntN(len(k.sales))])
	case n < 18:
		k.change(c)
	case n < 19:
		k.remove(c)
	}
}

// sum is the answer of the books.
func (k *clerk) sum(campaign string, from, to int64) []wire.CurrencyLiability {
	rows := map[string]*wire.CurrencyLiability{}
	for _, l := range k.lines {
		if campaign != "" && l.campaign != campaign || to != 0 && l.at >= to || l.moved == (wire.CurrencyLiability{Currency: l.moved.Currency}) {
			continue
		}
		m := &l.moved
		r := rows[m.Currency]
		if r == nil {
			r = &wire.CurrencyLiability{Currency: m.Currency}
			rows[m.Currency] = r
		}
		net := m.Issued + m.Added - m.Removed - m.Redeemed + m.Refunded - m.Deleted
		r.Closing += net
		if l.at < from {
			r.Opening += net
			continue
		}
		r.Issued, r.Added, r.Removed = r.Issued+m.Issued, r.Added+m.Added, r.Removed+m.Removed
		r.Redeemed, r.Refunded, r.Deleted = r.Redeemed+m.Redeemed, r.Refunded+m.Refunded, r.Deleted+m.Deleted
	}
	var list []wire.CurrencyLiability
	for _, currency := range []string{"JPY", "USD", "EUR"} { // by number: 392, 840, 978
		if r := rows[currency]; r != nil {
			list = append(list, *r)
		}
	}
	return list
}

func (k *clerk) ask(campaign string, from, to int64) {
	k.t.Helper()
	got, err := k.reports.Liability(context.Background(), k.c, LiabilityQuery{Campaign: campaign, From: wire.Time(from), To: wire.Time(to)})
	k.ok(err)
	if want := k.sum(campaign, from, to); !slices.Equal(got.Data, want) {
		k.t.Fatalf("%q [%d, %d):\n got %+v\nwant %+v", campaign, from, to, got.Data, want)
	}
	if to != 0 && int64(got.AsOf) < min(to, k.clock.UnixMilli()) {
		k.t.Fatalf("[%d, %d) is complete up to %d, now %d", from, to, got.AsOf, k.clock.UnixMilli())
	}
	if to == 0 || to > k.clock.UnixMilli() {
		return // more may come
	}
	text, err := json.Marshal(got.Data)
	k.ok(err)
	question := fmt.Sprint(campaign, " ", from, " ", to)
	if first, again := k.asked[question]; again && first != string(text) {
		k.t.Fatalf("%s was answered by %s, and now by %s", question, first, text)
	}
	k.asked[question] = string(text)
}

// Without this finance closes a month with a number that nobody can derive from what
// the tills did, or that changes after it was reported: through restarts, when old
// records left memory, and when the views are made anew.
//
//test:norace
func TestLiabilityMatchesReferenceLedger(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		k := &clerk{world: w, rng: suite.Rand(t), asked: map[string]string{}}
		for _, name := range []string{"First", "Second", "Third"} {
			k.shop().Campaign(fmt.Sprintf(`{"name":%q,"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}}}`, name))
			k.campaigns = append(k.campaigns, name)
		}
		k.shop().Create("TAKEN", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}`)
		k.shop().Create("C0", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)
		k.issued("C0", "", "USD", 1000)
		for round := range 3 {
			for range 120 {
				k.act()
			}
			for range 40 {
				k.askSomething()
			}
			switch round {
			case 0:
				k.end()
				k.reopen()
			case 1:
				k.advance(2 * day)
				k.archiveAll()
				k.ok(k.Close())
				k.ok(k.fs.RemoveAll("data/views"))
				k.Engine = open(t, k.fs, func(c *Config) { c.Clock = k.clock })
				k.c = k.Engine.campaigns.Default()
			}
			for question := range k.asked { // order: each is asked alone
				var campaign string
				var from, to int64
				if n, _ := fmt.Sscan(question, &campaign, &from, &to); n == 3 && slices.Contains(k.campaigns, campaign) {
					k.ask(campaign, from, to)
				} else if n, _ := fmt.Sscan(question, &from, &to); n == 2 {
					k.ask("", from, to)
				}
			}
		}
		for midnight := k.lines[0].at / day * day; midnight <= k.clock.UnixMilli()+day; midnight += day {
			k.askByCard("", midnight)
		}
		for _, c := range k.cards {
			if !c.gone {
				k.ledger(c.code, c.balance)
			}
		}
	})
}

// askSomething asks about random instants, mostly those at which something happened.
func (k *clerk) askSomething() {
	k.t.Helper()
	instant := func() int64 {
		if k.rng.IntN(8) == 0 {
			return 0
		}
		return k.lines[k.rng.IntN(len(k.lines))].at + k.rng.Int64N(3) - 1
	}
	from, to := instant(), instant()
	if to != 0 && to < from {
		from, to = to, from
	}
	campaign := ""
	if k.rng.IntN(3) == 0 {
		campaign = k.campaigns[k.rng.IntN(len(k.campaigns))]
	}
	k.ask(campaign, from, to)
	k.askByCard(campaign, to)
}
