package redemption_test

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

const payingSession = `"session":{"type":"LOCK","key":"pay","paying":true}`

func (s storefront) editCode(code string, fields ...string) {
	s.Helper()
	s.Advance(time.Second)

	_, err := s.update(code, jsonObject(fields...))
	s.OK(err)
}

func TestQuoteSurvivesEditsAndRestart(t *testing.T) {
	s := newStorefront(t)
	code := s.offer(percentOffOrder(20))
	request := []string{withCodes(code), orderOf("o", "2*a@5000"), payingSession, `"customer":{"source_id":"new"}`}

	s.price(8000, request...)
	s.editCode(code, `"discount":`+percentOffOrder(10), s.minimum(50000))
	s.reopen()

	sale := s.sell(8000, append(request, `"metadata":{"payment":"pi_1"}`)...)
	s.takeBack(4000, sale, "a", wire.PolicyKeep)
}

func TestQuoteIgnoresFreedUnits(t *testing.T) {
	s := newStorefront(t)
	flash := s.offer(salePriceOn(5000, "a"), `"exclusive":true`, campaignLimit("units", 3))
	request := []string{withCodes(flash, s.offer(percentOffOrder(20))), orderOf("o", "3*a@10000"), payingSession}

	s.price(10000, withCodes(flash), orderOf("other", "2*a@10000"), `"session":{"type":"LOCK","key":"other"}`)
	s.price(24000, request...)
	s.OK(s.Redemption.EndSession(s.Context(), s.Call, "other"))
	s.sell(24000, request...)
}

func TestQuoteBindsTheRequest(t *testing.T) {
	quoted := []string{orderOf("o", "1*a@10000"), `"customer":{"source_id":"c"}`, `"metadata":{"channel":"web"}`, `"identifiers":{"device":"1"}`}
	changed := []string{orderOf("o", "1*b@10000"), `"customer":{"source_id":"d"}`, `"metadata":{"channel":"app"}`, `"identifiers":{"device":"2"}`}

	for i, name := range []string{"lines", "customer", "metadata", "identifiers"} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			code := s.offer(percentOffOrder(20), s.rule(`{"name":"redemption.metadata","property":"channel","conditions":{"$in":["web","app"]}}`))
			request := slices.Concat(quoted, []string{withCodes(code), payingSession})

			s.price(8000, request...)
			s.editCode(code, `"discount":`+percentOffOrder(10))

			request[i] = changed[i]
			s.sell(9000, request...)
		})
	}
}

func TestQuoteEndsWithAnotherRedemptionOrValidation(t *testing.T) {
	s := newStorefront(t)
	code, order := s.offer(percentOffOrder(20)), orderOf("o", "1*a@10000")

	s.price(8000, withCodes(code), order, payingSession)
	s.editCode(code, `"discount":`+percentOffOrder(10))
	s.price(9000, withCodes(code), order, payingSession)

	s.sell(5000, withCodes(s.offer(amountOffOrder(5000))), order)
	s.sell(4500, withCodes(code), order, payingSession)
}

func TestQuotedCodeCanStillBeDeclined(t *testing.T) {
	const customer = `"customer":{"source_id":"c"}`

	s := newStorefront(t)
	other := s.offer(amountOffOrder(100))
	welcome := s.offer(percentOffOrder(20), s.rule(`{"name":"customer.first_order","conditions":{"$is":[true]}}`))
	request := []string{withCodes(welcome, other), orderOf("o", "1*a@10000"), payingSession, customer, `"options":{"application_mode":"PARTIAL"}`}

	s.price(7900, request...)

	s.sell(900, withCodes(other), orderOf("first", "1*a@1000"), customer)
	s.rejects(coupon.CustomerRules.Key(), request...)

	s.editCode(welcome, `"active":false`)
	s.rejects(wire.KeyVoucherDisabled, request...)
}

func TestPayingValidationChecksTheMetadataThatItCarries(t *testing.T) {
	s := newStorefront(t)
	codes, order := withCodes(s.offer(percentOffOrder(10))), orderOf("o", "1*a@1000")

	schema := `{"related_object":"redemption","properties":{"store":{"type":"number"},"payment":{"type":"string","optional":false}}}`
	_, err := s.Campaigns.PutMetadataSchema(s.Context(), s.Call, "", bootstraptest.Decode[wire.MetadataSchemaPut](s, schema))
	s.OK(err)

	s.price(900, automatically, codes, order, payingSession, `"metadata":{"store":7}`)

	// Without automatic promotions, only the redemption is checked.
	s.price(900, codes, order, payingSession, `"metadata":{"store":"7"}`)
	s.rejects(wire.KeyInvalidPayload, codes, order, payingSession, `"metadata":{"store":"7","payment":"card"}`)

	invalid := s.request(automatically, codes, order, payingSession, `"metadata":{"store":"7"}`)
	s.Wants(s.Redemption.Validate(s.Context(), s.Call, invalid, new(wire.ValidationResponse)), wire.KeyInvalidPayload)
}

func TestExpectedTotal(t *testing.T) {
	s := newStorefront(t)
	code, order := s.offer(percentOffOrder(10)), orderOf("o", "1*a@1000")

	s.rejects(wire.KeyOutdatedCopy, withCodes(code), order, `"expected_total":901`)
	s.uses(code, 0)

	s.sell(900, withCodes(code), order, `"expected_total":900`)
	s.sell(800, withCodes(s.offer(amountOffOrder(100))), order, `"expected_total":800`)
}

func TestRedemptionMustHaveSeenTheQuote(t *testing.T) {
	s := newStorefront(t)
	request := []string{withCodes(s.offer(percentOffOrder(20))), orderOf("o", "1*a@10000"), payingSession}

	early := s.Redemption.NewRedemption(&s.Call, s.request(request...))
	defer early.Release()

	s.OK(early.Begin(s.Context()))
	_, _, err := early.Decide(s.Context())
	s.OK(err)

	s.price(8000, request...)

	reply, err := early.Propose(s.Context())
	s.OK(err)

	if reply.Outcome != coupon.Reevaluate {
		t.Errorf("outcome = %v, want %v", reply.Outcome, coupon.Reevaluate)
	}
}

func TestQuoteOfFreeShippingHoldsWithoutAShippingLine(t *testing.T) {
	s := newStorefront(t)
	shipping := s.offer(`{"type":"UNIT","unit_off":1,"unit_type":"` + discount.ShippingUnit + `","effect":"ADD_MISSING_ITEMS"}`)

	withCharges := func(name string) string {
		return `"order":{"source_id":"` + name + `","amount":1000,"items":[{"source_id":"a","quantity":1,"price":800}]}`
	}

	stacked := []string{withCodes(shipping, s.offer(amountOffOrder(100))), withCharges("stacked"), payingSession}
	s.price(900, stacked...)
	s.sell(900, stacked...)
	s.uses(shipping, 0)

	alone := []string{withCodes(shipping), withCharges("alone"), payingSession}
	s.rejects(coupon.NoEffect.Key(), alone...)
	s.price(1000, alone...)
	s.takeBack(800, s.sell(1000, alone...), "a", wire.PolicyKeep)
}
