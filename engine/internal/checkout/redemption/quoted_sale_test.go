package redemption_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const jacketAndShirts = "1*jacket@6000 2*shirt@2000"

// paidCart is a cart that has been quoted with a paying session, and paid for.
type paidCart struct {
	storefront
	number, lines string
	fields        []string
	quote         *wire.OrderCalculated
}

func newPayingShop(t *testing.T) storefront {
	t.Helper()

	return storefront{&world{bootstraptest.New(t, 1)}}
}

func (s storefront) quoteCart(total int64, number, lines string, fields ...string) *paidCart {
	s.Helper()

	fields = append(fields, automatically, fmt.Sprintf(`"session":{"key":%q,"paying":true}`, number))
	quote := s.price(total, append(slices.Clone(fields), orderOf(number, lines))...).Order

	return &paidCart{storefront: s, number: number, lines: lines, fields: fields, quote: quote}
}

func (c *paidCart) expire() *paidCart {
	c.Advance(time.Hour)
	return c
}

func (c *paidCart) send(key string, fields ...string) (*wire.RedeemResponse, error) {
	c.Helper()

	order := strings.Replace(orderOf(c.number, c.lines), "{", `{"status":"PAID",`, 1)
	out := new(wire.RedeemResponse)

	return out, c.Redemption.Redeem(c.Context(), c.Keyed(key), c.request(slices.Concat(c.fields, fields, []string{order})...), out)
}

// redeem sends the ordinary request of the payment.
func (c *paidCart) redeem(key string) (*wire.RedeemResponse, error) {
	return c.send(key, fmt.Sprintf(`"expected_total":%d`, c.quote.TotalAmount))
}

// sendQuote sends the quote back.
func (c *paidCart) sendQuote(key string) (*wire.RedeemResponse, error) {
	return c.send(key, isSold, `"quote":`+jsonOf(c, c.quote))
}

// pay sends the quote back, and checks the total and the over-limit amounts.
func (c *paidCart) pay(key, beyond string) *wire.RedeemResponse {
	c.Helper()

	out, err := c.sendQuote(key)
	c.OK(err)
	c.areBeyond(out.BeyondLimit, beyond)

	if !out.Paid || out.Order.TotalAmount != c.quote.TotalAmount {
		c.Errorf("paid = %t with a total of %d, want %d", out.Paid, out.Order.TotalAmount, c.quote.TotalAmount)
	}

	return out
}

// report sends the quote's lines and offers without the quote, and without a key.
func (c *paidCart) report() (*wire.RedeemResponse, error) {
	c.Helper()

	lines := slices.Clone(c.quote.Items)
	for i := range lines {
		lines[i].InitialQuantity, lines[i].DiscountAmount = wire.Opt[int64]{}, wire.Opt[int64]{}
	}

	var entries []wire.Redeemable

	for _, offer := range c.quote.Offers {
		entry := wire.Redeemable{Object: offer.Object, ID: offer.ID, Given: &wire.Given{Amount: offer.Amount}}
		if offer.Level == wire.LevelPayment {
			entry.Given, entry.Gift.Credits = nil, wire.Some(offer.Amount)
		}

		entries = append(entries, entry)
	}

	return c.redeemAll(isSold, automatically, `"redeemables":`+jsonOf(c, entries),
		fmt.Sprintf(`"order":{"source_id":%q,"status":"PAID","items":%s}`, c.number, jsonOf(c, lines)))
}

func (s storefront) wantReplay(first *wire.RedeemResponse) func(*wire.RedeemResponse, error) {
	return func(out *wire.RedeemResponse, err error) {
		s.Helper()
		s.OK(err)

		if !out.Replayed() || out.Parent.ID != first.Parent.ID {
			s.Errorf("redemption = %s, replayed = %t, want a replay of %s", out.Parent.ID, out.Replayed(), first.Parent.ID)
		}
	}
}

func (s storefront) wantError(key string) func(*wire.RedeemResponse, error) {
	return func(_ *wire.RedeemResponse, err error) {
		s.Helper()
		s.Wants(err, key)
	}
}

func (s storefront) setTierDiscount(tier *wire.PromotionTier, discount string) {
	s.Helper()

	_, err := s.Campaigns.UpdatePromotionTier(s.Context(), s.Call, tier.ID, bootstraptest.Decode[wire.PromotionTierUpdate](s, `{"action":{"discount":`+discount+`}}`))
	s.OK(err)
}

const giftOfSocks = `{"type":"UNIT","unit_off":1,"unit_type":"socks","effect":"ADD_NEW_ITEMS"}`

func TestTimelyQuoteIsAnOrdinaryRedemption(t *testing.T) {
	s := newPayingShop(t)
	s.Product(`{"source_id":"socks","price":500}`)
	s.promotion("gift", giftOfSocks)

	cart := s.quoteCart(10000, "o", jacketAndShirts)
	sale := cart.pay("payment", "")

	// A report would have stored the gift as an ordered unit.
	if gift := sale.Order.Items[2]; gift.InitialQuantity != wire.Some[int64](0) {
		t.Errorf("initial quantity of the gift = %v, want 0", gift.InitialQuantity)
	}

	s.wantReplay(sale)(cart.redeem("payment"))
}

func TestQuoteMayAddAGiftToAFreeLine(t *testing.T) {
	for _, isLate := range []bool{false, true} {
		t.Run(fmt.Sprint("late=", isLate), func(t *testing.T) {
			s := newPayingShop(t)
			s.Product(`{"source_id":"socks","price":500}`)
			s.promotion("gift", giftOfSocks)

			cart := s.quoteCart(6000, "o", "1*jacket@6000 1*socks@0")
			if isLate {
				cart.expire().disable("gift")
			}

			sale, err := cart.sendQuote("payment")
			s.OK(err)
			s.wantReplay(sale)(cart.sendQuote("payment"))
		})
	}
}

func TestLatePaymentKeepsItsSplit(t *testing.T) {
	requests := map[string]func(*paidCart) (*wire.RedeemResponse, error){
		"quote":  func(c *paidCart) (*wire.RedeemResponse, error) { return c.sendQuote("payment") },
		"report": (*paidCart).report,
	}

	for name, send := range requests {
		t.Run(name, func(t *testing.T) {
			s := newPayingShop(t)
			tier := s.promotion("half", percentOffItems(50, "shirt"), `"sale":true`)
			code := s.offer(`{"type":"AMOUNT","amount_off":600,"exclude_sale_items":true}`)

			cart := s.quoteCart(7400, "o", jacketAndShirts, withCodes(code)).expire()

			// The total stays the same.
			s.setTierDiscount(tier, salePriceOn(4000, "jacket"))
			s.editCode(code, `"discount":`+amountOffOrder(600))

			sale, err := send(cart)
			s.OK(err)
			s.shares(sale.Order, "600+0 2000+0")

			s.takeBack(5400, sale, "jacket", wire.PolicyKeep)
			s.takeBack(1000, sale, "shirt", wire.PolicyKeep)
		})
	}
}

func TestLatePaymentDividesOrderDiscounts(t *testing.T) {
	s := newPayingShop(t)
	s.promotion("half", percentOffItems(50, "jacket"), `"sale":true`)
	first, second := s.offer(percentOffOrder(10)), s.offer(`{"type":"AMOUNT","amount_off":333,"exclude_sale_items":true}`)

	cart := s.quoteCart(5967, "o", jacketAndShirts, withCodes(first, second)).expire()
	s.editCode(second, `"discount":`+amountOffOrder(50))

	sale := cart.pay("payment", "")
	s.wantOffers(sale.Order, "half:3000 code:700 code:333")
	s.shares(sale.Order, "3300+0 733+0")
}

func TestLatePaymentChargesTheCardAsQuoted(t *testing.T) {
	s := newPayingShop(t)
	tier := s.promotion("half", percentOffItems(50, "shirt"))
	s.Create("CARD", `{"gift":{"amount":10000}}`)

	cart := s.quoteCart(0, "o", "2*shirt@2000", withCodes("CARD")).expire()
	s.disable("half")

	s.wantError(wire.KeyOutdatedCopy)(cart.redeem("payment"))
	s.Ledger("CARD", 10000)

	cart.pay("payment", tier.ID+" 2000 voucher_disabled")
	s.Ledger("CARD", 8000)
}

func TestRequestsOfOnePaymentReplayEachOther(t *testing.T) {
	for _, isLate := range []bool{false, true} {
		t.Run(fmt.Sprint("late=", isLate), func(t *testing.T) {
			s := newPayingShop(t)
			s.Product(`{"source_id":"socks","price":500}`)
			s.promotion("gift", giftOfSocks)
			s.Create("CARD", `{"gift":{"amount":2500}}`)
			code := s.offer(percentOffOrder(10))

			cart := s.quoteCart(6500, "o", jacketAndShirts, withCodes(code, "CARD"), `"customer":{"source_id":"ann"}`)
			first, beyond := cart.redeem, ""

			if isLate {
				cart.expire().editCode(code, `"active":false`)
				first, beyond = cart.sendQuote, code+" 1000 voucher_disabled"
			}

			sale, err := first("payment")
			s.OK(err)
			s.reopen()

			for _, key := range []string{"payment", "another key", ""} {
				s.wantReplay(sale)(cart.redeem(key))
				s.wantReplay(sale)(cart.pay(key, beyond), nil)
			}

			s.Ledger("CARD", 0)
			s.rollBack(sale)

			for _, key := range []string{"payment", "another key"} {
				s.wantError(wire.KeyAlreadyRolledBack)(cart.redeem(key))
				s.wantError(wire.KeyAlreadyRolledBack)(cart.sendQuote(key))
			}

			s.wantError(wire.KeyAlreadyRolledBack)(cart.report())
			s.Ledger("CARD", 2500)
		})
	}
}

func TestSecondPaymentConflicts(t *testing.T) {
	for _, isLate := range []bool{false, true} {
		t.Run(fmt.Sprint("late=", isLate), func(t *testing.T) {
			s := newPayingShop(t)
			code := s.offer(percentOffOrder(10))

			otherGoods := s.quoteCart(5400, "o", "1*jacket@6000", withCodes(code))
			otherTotal := s.quoteCart(9000, "o", jacketAndShirts, withCodes(code))

			s.editCode(code, `"discount":`+percentOffOrder(20))
			cart := s.quoteCart(8000, "o", jacketAndShirts, withCodes(code))

			if isLate {
				cart.expire().editCode(code, `"discount":`+percentOffOrder(30))
			}

			cart.pay("first", "")

			for _, key := range []string{"first", "second"} {
				s.wantError(wire.KeyIdempotencyKeyConflict)(otherGoods.sendQuote(key))
				s.wantError(wire.KeyIdempotencyKeyConflict)(otherGoods.redeem(key))
				s.wantError(wire.KeyIdempotencyKeyConflict)(otherTotal.sendQuote(key))
			}

			s.uses(code, 1)
		})
	}
}

func TestQuoteConflictsWithAPaymentWithoutOffers(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))

	withCode := s.quoteCart(9000, "o", jacketAndShirts, withCodes(code))
	s.quoteCart(10000, "o", jacketAndShirts).pay("first", "")

	s.wantError(wire.KeyIdempotencyKeyConflict)(withCode.sendQuote("second"))
	s.uses(code, 0)
}

func TestQuoteOfAnotherPriceIsRejected(t *testing.T) {
	s := newPayingShop(t)
	cart := s.quoteCart(9000, "o", jacketAndShirts, withCodes(s.offer(percentOffOrder(10))))

	for field, order := range map[string]string{
		"quote.items":  orderOf("o", "1*jacket@9000 2*shirt@2000"),
		"quote.amount": strings.Replace(orderOf("o", jacketAndShirts), "{", `{"amount":10001,`, 1),
	} {
		req := s.request(append(slices.Clone(cart.fields), order, isSold, `"quote":`+jsonOf(t, cart.quote))...)

		err := s.Redemption.Redeem(t.Context(), s.Call, req, new(wire.RedeemResponse))
		if got := rejectedField(err); got != field {
			t.Errorf("rejected field = %q, want %q: %v", got, field, err)
		}
	}
}

func TestOvertakenQuoteConflicts(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))
	s.Create("CARD", `{"gift":{"amount":1000}}`)
	s.Create("OTHER", `{"gift":{"amount":1000}}`)

	for number, earlier := range map[string]string{"same code": code, "other card": "OTHER"} {
		cart := s.quoteCart(8000, number, jacketAndShirts, withCodes(code, "CARD")).expire()

		s.sell(9000, withCodes(earlier), orderOf(number, jacketAndShirts))
		s.wantError(wire.KeyIdempotencyKeyConflict)(cart.sendQuote("payment"))
	}

	s.uses(code, 1)
	s.Ledger("CARD", 1000)
}

func TestLatePaymentGetsNoNewPromotion(t *testing.T) {
	for name, fields := range map[string][]string{"no offers": nil, "a card": {withCodes("CARD")}} {
		t.Run(name, func(t *testing.T) {
			s := newPayingShop(t)
			s.Create("CARD", `{"gift":{"amount":1000}}`)

			cart := s.quoteCart(10000-1000*int64(len(fields)), "o", jacketAndShirts, fields...).expire()
			s.promotion("half", percentOffItems(50, "shirt"))

			sale := cart.pay("payment", "")

			for _, key := range []string{"payment", "another key"} {
				s.wantReplay(sale)(cart.redeem(key))
				s.wantReplay(sale)(cart.sendQuote(key))
			}

			s.takeBack(2000-200*int64(len(fields)), sale, "shirt", wire.PolicyKeep)
		})
	}
}

func TestConcurrentLatePayments(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))
	s.Create("CARD", `{"gift":{"amount":50000}}`)

	for order := range 5 {
		s.editCode(code, `"discount":`+percentOffOrder(10))
		cart := s.quoteCart(8000, fmt.Sprint("o", order), jacketAndShirts, naming(code, "CARD"+paidBy(1000))).expire()
		s.editCode(code, `"discount":`+percentOffOrder(20))

		var all sync.WaitGroup

		for i := range 8 {
			all.Go(func() {
				if _, err := cart.sendQuote(fmt.Sprint("payment-", i%4)); err != nil {
					t.Error(err)
				}
			})
		}

		all.Wait()
	}

	s.uses(code, 5)
	s.Ledger("CARD", 45000)
}

func TestRepeatedLatePaymentKeepsAnOrderCanceled(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))

	cart := s.quoteCart(9000, "o", jacketAndShirts, withCodes(code)).expire()
	s.editCode(code, `"discount":`+percentOffOrder(20))

	cart.pay("payment", "")
	s.PutOrder(`{"source_id":"o","status":"CANCELED"}`)

	s.wantError(wire.KeyAlreadyRolledBack)(cart.sendQuote("payment"))
	s.wantError(wire.KeyOrderRulesViolated)(cart.sendQuote("second payment"))

	if status := s.order("o").Status; status != wire.OrderCanceled {
		t.Errorf("status = %s, want CANCELED", status)
	}
}

func TestPaymentOfRecordedAndCanceledOrderConflicts(t *testing.T) {
	s := newPayingShop(t)

	for status, key := range map[string]string{wire.OrderPaid: wire.KeyIdempotencyKeyConflict, wire.OrderCreated: wire.KeyOrderRulesViolated} {
		cart := s.quoteCart(10000, status, jacketAndShirts).expire()

		s.PutOrder(fmt.Sprintf(`{"source_id":%q,"status":%[1]q,"amount":10000}`, status))
		s.PutOrder(fmt.Sprintf(`{"source_id":%q,"status":"CANCELED"}`, status))

		s.wantError(key)(cart.redeem("payment"))
	}
}

func TestReportReplaysItsCheckout(t *testing.T) {
	s := newPayingShop(t)
	s.Create("CARD", `{"gift":{"amount":2500}}`)

	cart := s.quoteCart(7500, "o", jacketAndShirts, withCodes("CARD"))

	sale, err := cart.redeem("payment")
	s.OK(err)
	s.wantReplay(sale)(cart.report())
	s.Ledger("CARD", 0)

	// Without the status, a report can still sell the order again.
	s.rollBack(sale)
	s.wantError(wire.KeyAlreadyRolledBack)(cart.report())
	s.sells("", naming("CARD"+paidBy(2500)), orderOf("o", jacketAndShirts))
	s.Ledger("CARD", 0)
}

func TestQuoteCannotChargeAnyCard(t *testing.T) {
	tests := []struct {
		name, card, entry, beyond string
		balance                   int64
	}{
		{"right PIN", `{"gift":{"amount":5000},"pin":"4711"}`, withPIN(4711), "", 2000},
		{"no PIN", `{"gift":{"amount":5000},"pin":"4711"}`, "", "CARD 3000 pin_required", 5000},
		{"wrong PIN", `{"gift":{"amount":5000},"pin":"4711"}`, withPIN(1234), "CARD 3000 " + wire.KeyWrongPIN, 5000},
		{"another holder", `{"gift":{"amount":5000},"holder":{"source_id":"bob"}}`, "", "CARD 3000 customer_rules_violated", 5000},
		{"low balance", `{"gift":{"amount":1000}}`, "", "CARD 2000 gift_amount_exceeded", 0},
	}

	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			s := newPayingShop(t)
			code, ann := s.offer(percentOffOrder(10)), `"customer":{"source_id":"ann"}`
			s.Create("OWN", `{"gift":{"amount":3000}}`)
			s.Create("CARD", tt.card)

			cart := s.quoteCart(6000, "o", jacketAndShirts, withCodes(code, "OWN"), ann).expire()
			cart.fields[0], cart.quote.Offers[1].ID = naming(code, "CARD"+tt.entry), "CARD"

			cart.pay("payment", tt.beyond)
			s.Ledger("CARD", tt.balance)
		})
	}
}

func TestInvalidQuoteIsRejected(t *testing.T) {
	s := newPayingShop(t)
	s.promotion("half", percentOffItems(50, "shirt"))
	s.Create("CARD", `{"gift":{"amount":5000}}`)

	edits := map[string]func(*wire.OrderCalculated){
		"quote.source_id":    func(q *wire.OrderCalculated) { q.SourceID = "other" },
		"quote.total_amount": func(q *wire.OrderCalculated) { q.Offers[0].Amount++ },
		"quote.items":        func(q *wire.OrderCalculated) { q.Items[0].SourceID = "coat" },
		"quote.items ":       func(q *wire.OrderCalculated) { q.Items[1].Adjustments[0].Amount-- },
		"quote.offers[1]":    func(q *wire.OrderCalculated) { q.Offers[1].ID = "UNNAMED" },
		"quote.offers[1] ":   func(q *wire.OrderCalculated) { q.Offers[1].Amount, q.TotalAmount = 1001, 6999 },
		"quote.offers[1]  ":  func(q *wire.OrderCalculated) { q.Offers[1].ID, q.Offers[1].Object = q.Offers[0].ID, q.Offers[0].Object },

		"quote.offers[0].level": func(q *wire.OrderCalculated) { q.Offers[0].Level = "" },
	}

	for field, edit := range edits {
		cart := s.quoteCart(7000, "o", jacketAndShirts, naming("CARD"+paidBy(1000)))
		edit(cart.quote)

		req := new(wire.RedeemRequest)

		err := req.Decode([]byte(jsonObject(append(cart.fields, orderOf("o", jacketAndShirts), isSold, `"quote":`+jsonOf(t, cart.quote))...)))
		if err == nil {
			err = s.Redemption.Redeem(t.Context(), s.Call, req, new(wire.RedeemResponse))
		}

		if got := rejectedField(err); got != strings.TrimSpace(field) {
			t.Errorf("rejected field = %q, want %q: %v", got, field, err)
		}
	}

	s.Ledger("CARD", 5000)
}

func rejectedField(err error) string {
	switch err := err.(type) {
	case *wire.Error:
		return err.Field
	case *wire.FieldError:
		return err.Field
	}

	return ""
}

func TestQuoteNeedsTheScopeAndTheOption(t *testing.T) {
	s := newPayingShop(t)
	cart := s.quoteCart(9000, "o", jacketAndShirts, withCodes(s.offer(percentOffOrder(10))))
	quote := `"quote":` + jsonOf(t, cart.quote)

	if err := new(wire.RedeemRequest).Decode([]byte(jsonObject(automatically, quote))); rejectedField(err) != "quote" {
		t.Errorf("a quote without sold: error = %v", err)
	}

	s.rejects(wire.KeyInvalidPayload, cart.fields[0], orderOf("o", jacketAndShirts), isSold, quote)
	s.wantError(wire.KeyInvalidPayload)(cart.send("payment", isSold, quote, `"expected_total":9001`))
	s.wantError(wire.KeyNotSupported)(cart.send("payment", isSold, quote, `"dry":true`))

	s.Call.Caller.Limits = staff.KeyLimits(staff.Checkout, nil)
	s.wantError(wire.KeyForbidden)(cart.sendQuote("payment"))
}

func TestMalformedAdjustmentsAreIgnored(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))

	for i, adjustments := range []string{`"none"`, `[{"offer":%q,"amount":999}]`, `[{"offer":%q,"amount":1000}]`, `[{"offer":%q,"amount":-1}]`} {
		lines := `{"source_id":"a","amount":9500},{"source_id":"b","amount":500,"adjustments":` + strings.Replace(adjustments, "%q", `"`+code+`"`, 1) + `}`
		sale := s.sells("", naming(code+`,"given":{"amount":1000}`), fmt.Sprintf(`"order":{"source_id":"o%d","items":[%s]}`, i, lines))

		s.shares(sale.Order, "950+0 50+0")
	}
}
