package wire

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func into[T any](body []byte) error { return Decode(body, new(T)) }

// Without this the colder requests would follow other rules than the hot ones.
func TestDecodeErrors(t *testing.T) {
	campaign := func(body, field, key, about string) {
		t.Helper()
		refused(t, into[CampaignCreate], body, field, key, about)
	}
	const payload = KeyInvalidPayload
	refused(t, into[OrderChange], `{"items":[{"product_id":"tee"}]}`, "items", payload, "must be inside order")
	if err := into[OrderChange]([]byte(`{"id":"17","note":"x","order":{"amount":5}}`)); err != nil {
		t.Error(err)
	}
	past := func(b []byte) error { return new(OrderPut).Decode(b) }
	refused(t, past, `{"source_id":"17","past":true,"created_at":"2023-02-01 10:00:00"}`, "created_at", payload, "must be a time like")
	if err := past([]byte(`{"source_id":"17","created_at":"long ago"}`)); err != nil { // a field of the shop's own
		t.Error(err)
	}
	campaign(`[]`, "", payload, "must be an object, not an array")
	campaign(`{"name":1}`, "name", payload, "must be a string, not a number")
	campaign(`{"name":"a","name":"b"}`, "name", payload, "occurs twice")
	campaign(`{"name":"`+strings.Repeat("x", 1025)+`"}`, "name", payload, "at most 1024")
	campaign(`{"campaign_type":"GIFT_VOUCHER"}`, "campaign_type", payload, `did you mean "GIFT_VOUCHERS"?`)
	campaign(`{"campaign_type":"LUCKY_DRAW"}`, "campaign_type", KeyNotSupported, "LUCKY_DRAW")
	campaign(`{"voucher":{"type":"LUCKY_DRAW"}}`, "voucher.type", KeyNotSupported, "LUCKY_DRAW")
	campaign(`{"voucher":{"discount":{"effect":"APPLY_TO_CHEAP"}}}`, "voucher.discount.effect", payload, `did you mean "APPLY_TO_CHEAPEST"?`)
	campaign(`{"voucher":{"discount":{"applicable_to":[{"object":"products_colection"}]}}}`,
		"voucher.discount.applicable_to[0].object", payload, `did you mean "products_collection"?`)
	campaign(`{"type":"static"}`, "type", payload, `did you mean "STATIC"?`)
	campaign(`{"start_date":"tomorrow"}`, "start_date", payload, "must be a time like")
	campaign(`{"active":"true"}`, "active", payload, "must be true or false, not a string")
	campaign(`{"vouchers_count":-1}`, "vouchers_count", KeyInvalidAmount, "negative")
	campaign(`{"voucher":{"discount":{"percent_off":12.345}}}`, "voucher.discount.percent_off", payload, "two decimals")
	campaign(`{"voucher":{"discount":{"percent_off":-1}}}`, "voucher.discount.percent_off", KeyInvalidAmount, "negative")
	campaign(`{"voucher":{"gift":{"currency":"EURO"}}}`, "voucher.gift.currency", payload, "currency code")
	campaign(`{"voucher":{"redemption":{"quantity":1.5}}}`, "voucher.redemption.quantity", payload, "integer")
	campaign(`{"metadata":"x"}`, "metadata", payload, "must be an object")
	campaign(`{"voucher":`, "", payload, "is not valid JSON")
	campaign(`{"name":"a"} {}`, "", payload, "is not valid JSON")
	campaign(strings.Repeat(`{"voucher":`, 10_000), "", payload, "deeper than 32")
	refused(t, into[BalanceChange], `{"amount":1.1}`, "amount", payload, "integer")
	refused(t, into[[]VoucherImport], `[{"code":"A"},{"code":7}]`, "[1].code", payload, "string")
}

// Without this a limit that was set to null would stay, or one that was never
// mentioned be lifted.
func TestDecodeDistinguishesNullFromAbsent(t *testing.T) {
	var c CampaignCreate
	body := `{"name":"n","description":null,"voucher":{"type":"DISCOUNT_VOUCHER","redemption":{"quantity":null}}}`
	if err := Decode([]byte(body), &c); err != nil {
		t.Fatal(err)
	}
	if q := c.Voucher.Redemption.Quantity; !q.Set || !q.Null || c.Voucher.Redemption.PerCustomer.Set {
		t.Errorf("redemption: %+v", c.Voucher.Redemption)
	}
	var u VoucherUpdate
	if err := Decode([]byte(`{"expiration_date":null,"metadata":{},"active":null}`), &u); err != nil {
		t.Fatal(err)
	}
	want := VoucherUpdate{ExpirationDate: Cleared[Time](), Metadata: Opt[Raw]{Set: true}}
	if !reflect.DeepEqual(u, want) {
		t.Errorf("got %+v", u)
	}
	var b BalanceChange
	if err := Decode([]byte(`{"amount":-5}`), &b); err != nil || b.Amount.Value != -5 {
		t.Errorf("a removal: %+v, %v", b, err)
	}
}

// Without this what the client sends could arrive as something else.
func TestColdRequestEncodingRoundTrip(t *testing.T) {
	survives[VoucherCreate](t)
	survives[VoucherUpdate](t)
	survives[CampaignCreate](t)
	survives[CampaignUpdate](t)
	survives[GenerateRequest](t)
	survives[BalanceChange](t)
	survives[CustomerUpdate](t)
	survives[Customer](t)
	survives[APIKeyCreate](t)
	survives[ProjectUpdate](t)
}

func survives[T any](t *testing.T) {
	t.Helper()
	rng := suite.Rand(t)
	for range rounds {
		in, back := randomValue[T](rng), new(T)
		body := plain(t, in)
		if err := Decode(body, back); err != nil || string(plain(t, back)) != string(body) {
			t.Fatalf("%T: %v\nsent %s\nread %s", in, err, body, plain(t, back))
		}
	}
}

// Without this one bad element would fail an import of a hundred thousand, or
// take the place of its neighbour.
func TestDecodeEachKeepsElementsApart(t *testing.T) {
	var codes, bad []string
	body := ` [ {"code":"A","metadata":{"k":1}}, {"code":1} ,{"code":"C","campaign":"x"}, 7 ] `
	err := DecodeEach([]byte(body), func(i int, v *VoucherImport, invalid *FieldError) bool {
		if invalid != nil {
			bad = append(bad, invalid.Error())
		} else {
			codes = append(codes, v.Code)
		}
		return true
	})
	want := []string{"[1].code must be a string, not a number", "[3] must be an object, not a number"}
	if err != nil || !reflect.DeepEqual(codes, []string{"A", "C"}) || !reflect.DeepEqual(bad, want) {
		t.Errorf("codes %q, bad %q, %v", codes, bad, err)
	}
	calls := 0
	count := func(int, *VoucherImport, *FieldError) bool { calls++; return false }
	if err := DecodeEach([]byte(body), count); err != nil || calls != 1 {
		t.Errorf("it went on after false: %d calls, %v", calls, err)
	}
	each := func(b []byte) error { return DecodeEach(b, count) }
	refused(t, each, `{}`, "", KeyInvalidPayload, "must be a list")
	refused(t, each, `[1,`, "", KeyInvalidPayload, "is not valid JSON")
	if calls != 1 {
		t.Error("an element of a malformed list was handed out")
	}
}

// unbuiltTypes are the request types that the table names.
func unbuiltTypes() map[string]func([]byte) error {
	return map[string]func([]byte) error{
		"APIKeyCreate":    into[APIKeyCreate],
		"BalanceChange":   into[BalanceChange],
		"Discount":        into[Discount],
		"DiscountUnits":   into[DiscountUnits],
		"VoucherCreate":   into[VoucherCreate],
		"VoucherUpdate":   into[VoucherUpdate],
		"CampaignCreate":  into[CampaignCreate],
		"CampaignUpdate":  into[CampaignUpdate],
		"CampaignVoucher": into[CampaignVoucher],
		"CampaignLimit":   into[CampaignLimit],
		"GenerateRequest": into[GenerateRequest],
		"LoyaltyCard":     into[LoyaltyCard],
		"RedemptionLimit": into[RedemptionLimit],
		"ReturnRequest":   into[ReturnRequest],

		"PointsChange":      into[PointsChange],
		"RewardPut":         into[RewardPut],
		"RewardCampaign":    into[RewardCampaign],
		"RewardParameters":  into[RewardParameters],
		"RewardAssign":      into[RewardAssign],
		"RewardPrice":       into[RewardPrice],
		"EarningRuleCreate": into[EarningRuleCreate],
		"EarningRuleUpdate": into[EarningRuleUpdate],
		"RewardProduct":     into[RewardProduct],
		"EarnedPoints":      into[EarnedPoints],
		"EarningRate":       into[EarningRate],

		"StackingRulesUpdate":  into[StackingRulesUpdate],
		"ValidationRuleCreate": into[ValidationRuleCreate],
		"ValidationRuleUpdate": into[ValidationRuleUpdate],
		"RuleTargetsAsked":     into[RuleTargetsAsked],
		"RuleTarget":           into[RuleTarget],

		"RollbackRequest": func(b []byte) error { return new(RollbackRequest).Decode(b) },
		"RewardUse": func(b []byte) error {
			return unwrap(new(RedeemRequest).decodeBody([]byte(`{"redeemables":[{"reward":` + string(b) + `}]}`)))
		},
	}
}

// unwrap takes the list off the path, so that one test serves all types.
func unwrap(err error) error {
	var bad *FieldError
	if errors.As(err, &bad) {
		bad.Field = strings.TrimPrefix(bad.Field, "redeemables[0].reward.")
	}
	return err
}

// Without this a row of the table could do nothing: a name that no decoder
// asks for is a restriction that is ignored (W4).
func TestUnsupportedFieldsAreRejected(t *testing.T) {
	types := unbuiltTypes()
	for name, fields := range unsupportedFields {
		decode, ok := types[name]
		if !ok {
			t.Errorf("no decoder asks for the rows of %s", name)
			continue
		}
		for _, field := range fields {
			for _, asking := range []string{`{"a":1}`, `[1]`, `true`, `"x"`, `1`, `1.5`} {
				refused(t, decode, `{"`+field+`":`+asking+`}`, field, KeyNotSupported, "cannot be ignored")
			}
			for _, neutral := range []string{`null`, `false`, `0`, `""`, `[ ]`, `{}`} {
				var bad *FieldError
				if err := decode([]byte(`{"` + field + `":` + neutral + `}`)); errors.As(err, &bad) && bad.Key == KeyNotSupported {
					t.Errorf("%s.%s = %s was refused", name, field, neutral)
				}
			}
		}
	}
}
