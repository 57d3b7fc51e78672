package redemption_test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/money"
)

// firstAttempt runs one attempt of a redemption, which must be conclusive, and returns the number of
// codes and tiers that it loaded.
func (s storefront) firstAttempt(fields ...string) int {
	s.Helper()

	r := s.Redemption.NewRedemption(&s.Call, s.request(fields...))
	defer r.Release()

	s.OK(r.Begin(s.Context()))

	_, err := r.Attempt(s.Context())
	s.OK(err)

	return len(r.Codes)
}

func TestOrderHistoryNeedsNoSecondAttempt(t *testing.T) {
	const customer = `"customer":{"source_id":"c"}`

	s := newStorefront(t)
	s.promotion("welcome", percentOffOrder(10), s.rule(`{"name":"customer.first_order","conditions":{"$is":[true]}}`))
	s.sell(900, automatically, orderOf("first", "1*a@1000"), customer)

	second := []string{automatically, orderOf("second", "1*a@1000"), customer}
	if loaded := s.firstAttempt(second...); loaded != 1 {
		t.Errorf("loaded tiers = %d, want 1", loaded)
	}

	s.sell(1000, second...)
}

func TestOrderHistoryAppliesWithoutAnOrder(t *testing.T) {
	const customer = `"customer":{"source_id":"c"}`

	s := newStorefront(t)
	welcome := s.offer(percentOffOrder(10), s.rule(`{"name":"customer.first_order","conditions":{"$is":[true]}}`))
	s.sell(900, withCodes(s.offer(amountOffOrder(100))), orderOf("first", "1*a@1000"), customer)

	if s.Validate(welcome, ","+customer).Valid {
		t.Error("a returning customer gets the first-order discount")
	}

	if !s.Validate(welcome, `,"customer":{"source_id":"new"}`).Valid {
		t.Error("a new customer does not get the first-order discount")
	}
}

func TestOrdersAreCountedExactlyAfterAFirstOrderRule(t *testing.T) {
	const customer = `"customer":{"source_id":"c"}`

	s := newStorefront(t)
	welcome := s.offer(amountOffOrder(100), s.rule(`{"name":"customer.first_order","conditions":{"$is":[true]}}`))
	returning := s.offer(amountOffOrder(10), s.rule(`{"name":"customer.first_order","conditions":{"$is":[false]}}`))
	second := s.offer(amountOffOrder(20), s.rule(`{"name":"customer.orders.count","conditions":{"$is":[1]}}`))

	// Three requests make one order, which is not an earlier order of its own.
	s.sell(900, withCodes(s.offer(amountOffOrder(100))), orderOf("first", "1*a@1000"), customer)
	s.sell(800, withCodes(s.offer(amountOffOrder(100))), orderOf("first", "1*a@1000"), customer)
	s.sell(700, withCodes(welcome), orderOf("first", "1*a@1000"), customer)

	s.price(970, withCodes(returning, second), orderOf("second", "1*a@1000"), customer)
}

func TestQuoteLoadsOnlyItsOwnPromotions(t *testing.T) {
	s := newStorefront(t)
	s.promotion("best", percentOffItems(30, "a"))
	s.promotion("other", percentOffItems(10, "a b"))

	quoted := []string{automatically, payingSession, orderOf("o", "1*a@1000")}
	s.price(700, quoted...)

	if loaded := s.firstAttempt(quoted...); loaded != 1 {
		t.Errorf("loaded tiers = %d, want 1", loaded)
	}

	// Another cart voids the quote, and gets every promotion.
	s.wantOffers(s.sell(1600, automatically, payingSession, orderOf("o", "1*a@1000 1*b@1000")).Order, "best:300 other:100")
}

func TestPromotionWithAFullCounterIsLeftOut(t *testing.T) {
	s := newStorefront(t)
	s.promotion("free", percentOffItems(100, "a"))

	s.sell(0, automatically, orderOf("largest", fmt.Sprint("1*a@", int64(money.AmountMax))))
	s.sell(1000, automatically, orderOf("next", "1*a@1000"))
}
