package wire

import (
	"strings"
	"testing"
)

// Without this a campaign has no limit because it said limit, and a code is used up without its
// discount because the order was called Order.
func TestNearMissesAreRejected(t *testing.T) {
	f := func(decode func([]byte) error, body, field, meant string) {
		t.Helper()
		refused(t, decode, body, field, KeyInvalidPayload, `did you mean "`+meant+`"?`)
	}
	f(into[CampaignCreate], `{"limit":[{"scope":"per_campaign","redemptions":5}]}`, "limit", "limits")
	f(into[CampaignCreate], `{"expiration_dat":"2030-01-01"}`, "expiration_dat", "expiration_date")
	f(into[CampaignCreate], `{"expirationDate":"2030-01-01","expiration_date":"2031-01-01"}`, "expirationDate", "expiration_date")
	f(into[CampaignCreate], `{"voucher":{"redemption":{"quantiy":1}}}`, "voucher.redemption.quantiy", "quantity")
	f(into[VoucherCreate], `{"holderOnly":true}`, "holderOnly", "holder_only")
	f(into[VoucherCreate], `{"discount":{"amount_limt":100}}`, "discount.amount_limt", "amount_limit")
	f(into[VoucherUpdate], `{"Active":true}`, "Active", "active")
	f(into[APIKeyCreate], `{"Role":"VIEWER"}`, "Role", "role")
	for _, name := range []string{"expiresAt", "expire_at", "expires", "expire", "expiry", "expiration_date", "expires_in", "ttl", "valid_until"} {
		f(into[APIKeyCreate], `{"role":"VIEWER","`+name+`":"2027-01-01"}`, name, "expires_at")
	}
	f(into[APIKeyCreate], `{"rol":"VIEWER"}`, "rol", "role")
	f(into[APIKeyCreate], `{"permissions":["read"]}`, "permissions", "role")
	for _, name := range []string{"expires_at", "expire_at", "expiry", "ttl", "lifetime", "not_after"} {
		refused(t, into[VoucherCreate], `{"`+name+`":"2030-01-01"}`, name, KeyNotSupported, "did you mean expiration_date?")
		refused(t, into[CampaignUpdate], `{"`+name+`":"2030-01-01"}`, name, KeyNotSupported, "did you mean expiration_date?")
	}
	f(into[ProjectUpdate], `{"sessions_per_custommer":1}`, "sessions_per_custommer", "sessions_per_customer")
	redeem := func(b []byte) error { return new(RedeemRequest).Decode(b) }
	const code = `{"redeemables":[{"object":"voucher","id":"A"}],`
	f(redeem, code+`"Order":{"amount":1000}}`, "Order", "order")
	f(redeem, code+`"custommer":{"source_id":"ann"}}`, "custommer", "customer")
	f(redeem, code+`"order":{"ammount":1000}}`, "order.ammount", "amount")
	f(redeem, code+`"customer":{"sourceId":"ann"}}`, "customer.sourceId", "source_id")
	f(redeem, `{"redeemables":[{"object":"voucher","id":"A","Gift":{"credits":1}}]}`, "redeemables[0].Gift", "gift")
}

// Without this carts and objects that clients have always sent are refused.
func TestOtherUnknownNamesAreIgnored(t *testing.T) {
	f := func(decode func([]byte) error, body string) {
		t.Helper()
		if err := decode([]byte(body)); err != nil {
			t.Errorf("%s: %v", body, err)
		}
	}
	redeem := func(b []byte) error { return new(RedeemRequest).Decode(b) }
	const code = `{"redeemables":[{"object":"voucher","id":"A","discount":5}],`
	f(redeem, code+`"order":{"amount":1000,"Amount":7,"items":[{"Quantity":2,"ammount":3,"product":{"Price":1}}]}}`)
	f(redeem, code+`"metadata":{"Order":{"a":1}},"order":{"metadata":{"ammount":1}},"Customer":null,"sesion":{}}`)
	f(redeem, code+`"promotionId":"x","code":"A","channel":"web"}`)
	f(into[APIKeyCreate], `{"id":"key_1","app_id":"a","app_token":"t","created_at":"2026-01-01","object":"api_key","metadata":{"a":1},"description":"till"}`)
	for _, name := range nearMissExemptions {
		f(redeem, code+`"`+name+`":[1],"order":{"`+name+`":[1]}}`)
		if name == "redemption" {
			continue // creates have it
		}
		f(into[CampaignCreate], `{"`+name+`":[1]}`)
		f(into[VoucherCreate], `{"`+name+`":[1]}`)
	}
	f(into[CampaignUpdate], `{"id":"camp_1","object":"campaign","categories":[],"creation_status":"DONE","vouchers_generation_status":"DONE","vouchers_count":5,"protected":true,"readonly":false}`)
	f(into[VoucherUpdate], `{"publish":{"count":1},"assets":{"qr":1},"campaign":"a","campaign_id":"b","created_at":"x","redemption":{"redeemed_quantity":1,"url":"x"}}`)
	if strings.Contains(strings.Join(nearMissExemptions, " "), "limit ") {
		t.Error("limit for limits passes")
	}
}
