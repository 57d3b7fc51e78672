package redemption_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/checkout/quotetoken"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	expanded = `"options":{"expand":["order"]}`
	annsData = `"customer":{"source_id":"ann","email":"ann@shop.example"}`
)

// token quotes a cart in a session of its own.
func (s storefront) token(total int64, fields ...string) string {
	s.Helper()

	return s.price(total, append(fields, fmt.Sprintf(`"session":{"key":%q,"paying":true}`, s.newName()))...).QuoteToken
}

func (s storefront) sendToken(token string, fields ...string) (*wire.RedeemResponse, error) {
	s.Helper()

	return s.checkout(append(fields, fmt.Sprintf(`"quote_token":%q`, token))...)
}

// payToken checks the total and the over-limit amounts of a payment.
func (s storefront) payToken(total int64, token, beyond string, fields ...string) *wire.RedeemResponse {
	s.Helper()

	out, err := s.sendToken(token, fields...)
	s.OK(err)
	s.areBeyond(out.BeyondLimit, beyond)

	if !out.Paid || out.Order.TotalAmount != total {
		s.Errorf("paid = %t with a total of %d, want %d", out.Paid, out.Order.TotalAmount, total)
	}

	return out
}

func numbered(number string) string { return fmt.Sprintf(`"order":{"source_id":%q}`, number) }

// eachTiming runs a test with and without promotions, for a payment that is on time, after its reservation, and
// after its key would have expired.
func eachTiming(t *testing.T, test func(s storefront, options string, wait func())) {
	t.Helper()

	for name, options := range map[string]string{"promotions": automatically, "codes": `"options":{}`} {
		for _, delay := range []time.Duration{0, time.Hour, 30 * 24 * time.Hour} {
			t.Run(fmt.Sprint(name, " after ", delay), func(t *testing.T) {
				t.Parallel()

				s := newPayingShop(t)
				test(s, options, func() { s.Advance(delay) })
			})
		}
	}
}

func TestTokenPaysOnce(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		code := s.offer(percentOffOrder(10))
		s.Create("CARD", `{"gift":{"amount":5000},"pin":"4711"}`)

		cart := []string{options, naming(code, "CARD"+withPIN(4711)), annsData, orderOf("o", jacketAndShirts)}
		token := s.token(4000, cart...)
		wait()

		sale := s.payToken(4000, token, "")
		s.Advance(48 * time.Hour)
		s.reopen()

		s.wantReplay(sale)(s.sendToken(token))
		s.wantReplay(sale)(s.sendToken(token, numbered("o"), expanded))
		s.wantError(wire.KeyInvalidQuoteToken)(s.sendToken(token, numbered("another")))

		s.uses(code, 1)
		s.Ledger("CARD", 0)
		s.takeBack(2400, sale, "jacket", wire.PolicyKeep)
	})
}

func TestTokenWithoutANumberPaysOneOrder(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		code := s.offer(percentOffOrder(10))
		token := s.token(9000, options, withCodes(code), orderOf("", jacketAndShirts))

		sale := s.payToken(9000, token, "", numbered("o"))
		wait()
		s.ArchiveEarly()

		s.wantError(wire.KeyInvalidQuoteToken)(s.sendToken(token, numbered("another")))
		s.wantError(wire.KeyInvalidQuoteToken)(s.sendToken(token))
		s.wantReplay(sale)(s.sendToken(token, numbered("o")))
		s.uses(code, 1)
	})
}

func TestConcurrentPaymentsOfOneToken(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))
	token := s.token(9000, automatically, withCodes(code), orderOf("", jacketAndShirts))

	var payments sync.WaitGroup

	keys := make([]string, 8)
	for i := range keys {
		payments.Go(func() {
			_, err := s.sendToken(token, numbered(fmt.Sprint("o", i)))
			keys[i] = bootstraptest.KeyOf(err)
		})
	}

	payments.Wait()

	if paid := slices.DeleteFunc(keys, func(key string) bool { return key == wire.KeyInvalidQuoteToken }); len(paid) != 1 {
		t.Errorf("results other than %s = %q, want one", wire.KeyInvalidQuoteToken, paid)
	}

	s.uses(code, 1)
}

func TestLateTokenKeepsTheSharesOfEachOffer(t *testing.T) {
	s := newPayingShop(t)
	s.Product(`{"source_id":"socks","price":500}`)
	s.promotion("half", percentOffItems(50, "jacket"), `"sale":true`)
	s.promotion("gift", giftOfSocks)
	first, second := s.offer(percentOffOrder(10)), s.offer(`{"type":"AMOUNT","amount_off":333,"exclude_sale_items":true}`)

	token := s.token(5967, automatically, withCodes(first, second), orderOf("o", jacketAndShirts))

	s.Advance(30 * 24 * time.Hour)
	s.editCode(second, `"discount":`+amountOffOrder(50))

	sale := s.payToken(5967, token, "", expanded)
	s.shares(sale.Order, "3300+0 733+0 500+0")

	// None of the second code was on the jacket, so it alone now costs 27.00 and the shirts 36.00.
	_, err := s.Orders.Rollback(s.Context(), s.Call, redemptionOf(sale, second), new(wire.RollbackRequest))
	s.OK(err)
	s.takeBack(2700, sale, "jacket", wire.PolicyKeep)
}

func redemptionOf(sale *wire.RedeemResponse, code string) string {
	isOfCode := func(r wire.Redemption) bool { return r.Voucher != nil && r.Voucher.Code == code }

	return sale.Redemptions[slices.IndexFunc(sale.Redemptions, isOfCode)].ID
}

func TestLateTokenListsWhatNoLongerHolds(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		code := s.offer(percentOffOrder(10))
		token := s.token(9000, options, withCodes(code), orderOf("o", jacketAndShirts))

		wait()
		s.editCode(code, `"active":false`)

		beyond := code + " 1000 voucher_disabled"
		sale := s.payToken(9000, token, beyond)

		s.Advance(48 * time.Hour)
		s.wantReplay(sale)(s.payToken(9000, token, beyond), nil)
		s.takeBack(5400, sale, "jacket", wire.PolicyKeep)
	})
}

func TestLateTokenKeepsTheCatalogsPrices(t *testing.T) {
	s := newPayingShop(t)
	s.Product(`{"source_id":"socks","price":500}`)

	token := s.token(1000, automatically, `"order":{"source_id":"o","items":[{"source_id":"socks","quantity":2}]}`)
	s.Product(`{"source_id":"socks","price":700}`)

	s.takeBack(500, s.payToken(1000, token, ""), "socks", wire.PolicyKeep)
}

func TestLateTokenOfAStoredOrder(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))
	s.PutOrder(strings.TrimPrefix(orderOf("o", jacketAndShirts), `"order":`))

	token := s.token(9000, automatically, withCodes(code), numbered("o"))

	s.Advance(time.Hour)
	s.editCode(code, `"discount":`+percentOffOrder(50))
	s.takeBack(5400, s.payToken(9000, token, ""), "jacket", wire.PolicyKeep)
}

func TestSecondTokenOfAnOrder(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		code := s.offer(percentOffOrder(10))
		quote := func(total int64, lines string) string {
			return s.price(total, options, withCodes(code), orderOf("o", lines), payingSession).QuoteToken
		}

		first, same, other := quote(9000, jacketAndShirts), quote(9000, jacketAndShirts), quote(5400, "1*jacket@6000")
		wait()

		// The session now has the last quote.
		sale := s.payToken(9000, first, "")

		s.wantReplay(sale)(s.sendToken(same))
		s.wantError(wire.KeyIdempotencyKeyConflict)(s.sendToken(other))
		s.uses(code, 1)

		s.rollBack(sale)
		s.wantError(wire.KeyAlreadyRolledBack)(s.sendToken(same))

		s.Advance(48 * time.Hour)
		s.wantError(wire.KeyAlreadyRolledBack)(s.sendToken(first))
	})
}

func TestTokenOfACanceledOrder(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		code := s.offer(percentOffOrder(10))
		token := s.token(9000, options, withCodes(code), orderOf("o", jacketAndShirts))

		s.PutOrder(`{"source_id":"o","amount":10000,"status":"CANCELED"}`)
		wait()

		s.wantError(wire.KeyOrderRulesViolated)(s.sendToken(token))
		s.uses(code, 0)
	})
}

func TestInvalidTokenIsRejected(t *testing.T) {
	s := newPayingShop(t)
	code := s.offer(percentOffOrder(10))
	token := s.token(9000, withCodes(code), annsData, orderOf("o", jacketAndShirts))

	for _, changed := range []string{"x", "qt1_", token[:len(token)-1], token + "A", token[:60] + "AAAA" + token[64:], token[1:]} {
		s.wantError(wire.KeyInvalidQuoteToken)(s.sendToken(changed))
	}

	s.wantError(wire.KeyInvalidPayload)(s.sendToken(token, `"expected_total":9001`))
	s.wantError(wire.KeyNotSupported)(s.sendToken(token, `"dry":true`))

	own := s.Call

	s.Call = s.Project("other", core.RoleAdmin)
	s.wantError(wire.KeyInvalidQuoteToken)(s.sendToken(token))

	s.Call = own
	s.Call.Caller.Limits = staff.KeyLimits(staff.Checkout, nil)
	s.wantError(wire.KeyForbidden)(s.sendToken(token))

	s.Call = own
	s.Advance(quotetoken.Lifetime + time.Second)
	s.wantError(wire.KeyInvalidQuoteToken)(s.sendToken(token))
	s.uses(code, 0)
}

func TestTokenDoesNotRestoreAnErasedCustomer(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		code := s.offer(percentOffOrder(10), `"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`)
		order := `"order":{"source_id":"o","amount":1000,"metadata":{"to":"Ann"}}`
		token := s.token(900, options, withCodes(code), annsData, order)

		_, err := s.Customers.DeleteCustomerPermanently(s.Context(), s.Call, "ann")
		s.OK(err)
		wait()

		sale := s.payToken(900, token, "")
		s.wantReplay(sale)(s.sendToken(token))

		_, err = s.Customers.Customer(s.Context(), s.Call, "ann")
		s.Wants(err, wire.KeyNotFound)

		stored, err := s.Orders.Order(s.Context(), s.Call, "o")
		s.OK(err)

		if strings.Contains(string(stored.Metadata), "Ann") {
			s.Errorf("the order's metadata = %s, want no name", stored.Metadata)
		}
	})
}

func TestTokenFollowsItsCustomer(t *testing.T) {
	eachTiming(t, func(s storefront, options string, wait func()) {
		token := s.token(9000, options, withCodes(s.offer(percentOffOrder(10))), annsData, orderOf("o", jacketAndShirts))

		merged := s.Customer(`{"source_id":"anna","email":"anna@shop.example"}`)
		_, err := s.Customers.MergeCustomers(s.Context(), s.Call, "anna", &wire.CustomerMerge{From: "ann"})
		s.OK(err)
		wait()

		sale := s.payToken(9000, token, "")

		now, err := s.Customers.Customer(s.Context(), s.Call, string(sale.Parent.CustomerID))
		s.OK(err)

		if now.ID != merged.ID || now.Email != merged.Email {
			s.Errorf("customer = %s with %s, want %s with %s", now.ID, now.Email, merged.ID, merged.Email)
		}
	})
}

func TestTokenTakesThePaymentsMetadata(t *testing.T) {
	s := newPayingShop(t)
	token := s.token(1000, automatically, `"metadata":{"cart":7}`, `"order":{"source_id":"o","amount":1000,"metadata":{"channel":"web"}}`)

	sale := s.payToken(1000, token, "", expanded, `"metadata":{"payment":8}`, `"order":{"status":"FULFILLED","metadata":{"carrier":"post"}}`)

	got := fmt.Sprintf("%s %s %s", sale.Order.Status, sale.Parent.Metadata, sale.Order.Metadata)
	if want := `FULFILLED {"cart":7,"payment":8} {"carrier":"post","channel":"web"}`; got != want {
		t.Errorf("sale = %s, want %s", got, want)
	}
}

func TestOnlyAValidPayingQuoteHasAToken(t *testing.T) {
	s := newPayingShop(t)
	s.Create("CARD", `{"gift":{"amount":50000}}`)

	for name, fields := range map[string][]string{
		"no session":    {withCodes("CARD")},
		"not paying":    {withCodes("CARD"), `"session":{"key":"cart"}`},
		"declined":      {withCodes("TYPO"), payingSession},
		"dry":           {withCodes("CARD"), payingSession, `"dry":true`},
		"multi-capture": {withCodes("CARD"), `"session":{"key":"parcels","paying":true,"multi_capture":true}`},
	} {
		var out wire.ValidationResponse

		s.OK(s.Redemption.Validate(s.Context(), s.Call, s.request(append(fields, orderOf("o", jacketAndShirts))...), &out))

		if out.QuoteToken != "" {
			t.Errorf("%s: the response has a token", name)
		}
	}
}
