package test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// bought is an order as a shop has it in books that are kept from the answers alone.
type bought struct {
	*world
	rng      *rand.Rand
	number   string
	currency string
	ids      []string         // of redemptions, by any of which goods come back
	lines    []boughtLine     // as the newest redemption or change has them
	paid     int64            // by the customer, and not refunded
	cards    map[string]int64 // what each has paid, and not got back
	bare     bool             // all codes were taken off it
	together [][]string       // the redemptions of each request that stand
	story    []string
}

type boughtLine struct {
	product     string
	units, left int64
	price       int64
}

func (b *bought) items() string {
	var lines []string
	for _, l := range b.lines {
		if l.left > 0 {
			lines = append(lines, goodsLine(l.product, int(l.left), int(l.price)))
		}
	}
	return strings.Join(lines, ",")
}

// keepLeft forgets what came back: a change makes a new order of the rest.
func (b *bought) keepLeft() {
	var rest []boughtLine
	for _, l := range b.lines {
		if l.left > 0 {
			rest = append(rest, boughtLine{l.product, l.left, l.left, l.price})
		}
	}
	b.lines = rest
}

// costs is the price of the lines.
func (b *bought) costs() (sum int64) {
	for _, l := range b.lines {
		sum += l.left * l.price
	}
	return sum
}

func (b *bought) says(text string, args ...any) {
	b.story = append(b.story, fmt.Sprintf(text, args...))
}

func (b *bought) fail(err error) {
	b.t.Helper()
	b.t.Fatalf("%v\n%s", err, strings.Join(b.story, "\n"))
}

// redeemed notes what a request has redeemed.
func (b *bought) redeemed(all []wire.Redemption) {
	var ids []string
	for i := range all {
		r := &all[i]
		if ids = append(ids, r.ID); r.Gift != nil {
			b.cards[r.Voucher.Code] += r.Gift.Amount
		}
	}
	b.together = append(b.together, ids)
}

// rollBack gives one code of several back, or a part of what a card has paid.
func (b *bought) rollBack() {
	at := b.rng.IntN(len(b.together))
	ids := b.together[at]
	if len(ids) < 2 {
		return // as if the request had never been
	}
	i, req := b.rng.IntN(len(ids)), &wire.RollbackRequest{}
	if b.rng.IntN(2) == 0 {
		req.Amount = wire.Some(100 * (1 + b.rng.Int64N(9)))
	}
	out, err := b.orders.Rollback(b.t.Context(), b.c, ids[i], req)
	b.says("rollback of %s by %s: %v", ids[i], jsonOf(b.t, req), err)
	if err != nil {
		return // it was a discount, or less was left
	}
	if out.Gift != nil {
		b.cards[out.Voucher.Code] -= out.Gift.Amount
	}
	// A refund of everything that the card paid may be a full rollback.
	if isEmptied := out.Gift != nil && b.cards[out.Voucher.Code] == 0; isEmptied || !req.Amount.Set {
		b.together[at] = slices.Delete(slices.Clone(ids), i, i+1)
	}
	b.says("%v by cards", b.cards)
}

// buy redeems by one request or several.
func (b *bought) buy(codes []string) {
	for i, name := range []string{"cap", "pen", "prod_5h1pp1ng"}[:1+b.rng.IntN(3)] {
		units := 1 + b.rng.Int64N(3)
		if i == 2 {
			units = 1
		}
		b.lines = append(b.lines, boughtLine{name, units, units, 100 * (1 + b.rng.Int64N(90))})
	}
	for len(codes) > 0 {
		n := 1 + b.rng.IntN(len(codes))
		consents := `"items":[` + b.items() + `]`
		if len(b.ids) > 0 { // all of these mean the order as it is
			consents = []string{consents, `"status":"CREATED"`, fmt.Sprintf(`"amount":%d`, b.paid), fmt.Sprintf(`"amount":%d`, b.costs())}[b.rng.IntN(4)]
		}
		out, err := b.tryStack("", strings.Join(codes[:n], " "), `,"order":{"source_id":"`+b.number+`","currency":"`+b.currency+`",`+consents+`}`)
		b.says("%v on %s, which costs %d: %v", codes[:n], consents, b.costs(), err)
		codes = codes[n:]
		if err != nil {
			continue // nothing is left of the order
		}
		b.redeemed(out.Redemptions)
		b.paid = out.Order.TotalAmount
		b.ids = append(b.ids, out.Redemptions[0].ID)
		b.says("%d is to be paid, %v by cards", b.paid, b.cards)
	}
}

// change edits lines, and sometimes names the codes.
func (b *bought) change(codes []string) {
	was := append([]boughtLine(nil), b.lines...)
	b.keepLeft()
	consents := []string{}
	if b.rng.IntN(3) > 0 {
		if i := b.rng.IntN(len(b.lines) + 1); i < len(b.lines) {
			b.lines[i].units = 1 + b.rng.Int64N(3)
			b.lines[i].left = b.lines[i].units
		} else {
			b.lines = append(b.lines, boughtLine{[]string{"cap", "cup"}[b.rng.IntN(2)], 1, 1, 100 * (1 + b.rng.Int64N(90))})
		}
		consents = append(consents, `"order":{"items":[`+b.items()+`]}`)
	}
	if b.rng.IntN(4) == 0 {
		var all []string
		for _, code := range codes[:b.rng.IntN(len(codes)+1)] {
			all = append(all, `{"object":"voucher","id":"`+code+`"}`)
		}
		consents = append(consents, `"redeemables":[`+strings.Join(all, ",")+`]`)
	}
	body := `{` + strings.Join(append(consents, `"reason":"`+fmt.Sprint(len(b.story))+`"`), ",") + `}`
	tried, refusal := b.reorder("", b.number, strings.Replace(body, "{", `{"dry":true,`, 1))
	out, err := b.reorder("", b.number, body)
	b.says("%s: %v", body, err)
	if err != nil {
		if b.lines = was; bootstraptest.KeyOf(refusal) != bootstraptest.KeyOf(err) {
			b.fail(fmt.Errorf("%w, and in a dry run %w", err, refusal))
		}
		return
	}
	if tried.DifferenceDue != out.DifferenceDue || tried.CreditsDue != out.CreditsDue {
		b.fail(fmt.Errorf("%d and %d are due, and in a dry run %d and %d", out.DifferenceDue.Value, out.CreditsDue.Value, tried.DifferenceDue.Value, tried.CreditsDue.Value))
	}
	credits := int64(0)
	for code, n := range b.cards { // order: they are added
		credits -= n
		b.cards[code] = 0
	}
	b.together = nil
	b.redeemed(out.Redemptions)
	for _, n := range b.cards { // order: they are added
		credits += n
	}
	b.paid += out.DifferenceDue.Value
	b.says("%d and %d are due, %d is paid, %v by cards", out.DifferenceDue.Value, out.CreditsDue.Value, b.paid, b.cards)
	if credits != out.CreditsDue.Value || b.paid != out.Order.TotalAmount {
		b.fail(fmt.Errorf("%d is due of cards by the books, and the order costs %d", credits, out.Order.TotalAmount))
	}
	b.bare = len(out.Redemptions) == 0
}

// bringBack returns some units, or all that the customer has.
func (b *bought) bringBack(all bool) {
	req := &wire.ReturnRequest{Policy: []string{wire.PolicyKeep, wire.PolicyRecompute}[b.rng.IntN(2)]}
	for i := range b.lines {
		l := &b.lines[i]
		n := l.left
		if !all {
			n = b.rng.Int64N(l.left + 1)
		}
		if n > 0 {
			l.left -= n
			req.Items = append(req.Items, wire.ReturnItem{Line: wire.Some(int64(i)), Quantity: wire.Some(n)})
		}
	}
	if len(req.Items) == 0 {
		return
	}
	out, err := b.Return(b.t.Context(), b.c, b.ids[b.rng.IntN(len(b.ids))], req)
	b.says("%s comes back: %v", jsonOf(b.t, req), err)
	if err != nil {
		b.fail(err)
	}
	if b.currency == "HUF" {
		wholeForints(b.t, jsonOf(b.t, out))
		if b.t.Failed() {
			b.fail(errors.New("the return has fractions of a forint"))
		}
	}
	b.paid -= out.Amount
	for _, r := range out.Redemptions {
		if r.Gift != nil {
			b.cards[r.Code] -= r.Gift.Amount
		}
	}
	b.says("%d is refunded, %d is paid, %v by cards", out.Amount, b.paid, b.cards)
	if b.paid < 0 {
		b.fail(fmt.Errorf("more was refunded than paid"))
	}
}

// Orders that live: bought by several requests in two currencies, changed, returned in parts. What a shop has by the answers
// is what the customer and her cards have paid, and once everything came back they have got all of it.
func TestLedgerBalancesAfterOrderChanges(t *testing.T) {
	w, rng := newWorld(t, 1), suite.Rand(t)
	w.shop().TenPercent("Sale", "", `,"redemption":{"quantity":null}`)
	w.shop().Add("Sale", "TEN", `{}`)
	const many = `"redemption":{"quantity":null},`
	w.shop().Create("OFF", `{`+many+`"discount":{"type":"AMOUNT","amount_off":700,"currency":"USD","amounts":[{"currency":"HUF","amount_off":30000}]}}`)
	w.shop().Create("CHEAP", `{`+many+`"discount":{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":null}}`)
	w.shop().Create("SHIP", `{`+many+`"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}}`)
	for n := range 300 {
		b := &bought{world: w, rng: rng, number: fmt.Sprint("o-", n), currency: []string{"USD", "HUF"}[rng.IntN(2)], cards: map[string]int64{}}
		codes := []string{"TEN", "OFF", "CHEAP", "SHIP"}
		rng.Shuffle(len(codes), func(i, j int) { codes[i], codes[j] = codes[j], codes[i] })
		codes = codes[:rng.IntN(3)]
		balance := 100 * (1 + rng.Int64N(150))
		for _, card := range []string{fmt.Sprint("A", n), fmt.Sprint("B", n)}[:1+rng.IntN(2)] {
			w.shop().Create(card, fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d,"currency":%q}}`, balance, b.currency))
			codes = append(codes, card)
			b.cards[card] = 0
		}
		if b.buy(codes); len(b.ids) == 0 {
			continue
		}
		for range rng.IntN(6) {
			if b.keepsNothing() {
				break
			}
			switch {
			case b.bare || rng.IntN(5) < 2:
				b.bringBack(false)
			case rng.IntN(4) == 0:
				b.rollBack()
			default:
				b.change(codes)
			}
		}

		b.bringBack(true)
		if b.paid != 0 {
			b.fail(fmt.Errorf("everything came back, and %d was not refunded", b.paid))
		}
		for card := range b.cards { // order: each for itself
			if got := w.shop().Voucher(card).Gift.Balance.Value; got != balance || b.cards[card] != 0 {
				b.fail(fmt.Errorf("everything came back, and %s has %d of %d", card, got, balance))
			}
		}
	}
}

func (b *bought) keepsNothing() bool { return b.items() == "" }
