package httpapi

import (
	"strings"
	"testing"
)

const engravedRing = `{"source_id":"ring","price":9000,"quantity":2,"metadata":{"engraving":"private"}}`

// wantSecrets requires whether a response has the strings of the stored order.
func (s *cardShop) wantSecrets(path string, want bool) {
	s.t.Helper()

	if got := strings.Contains(s.want(200, "first", get, path, ""), "private"); got != want {
		s.t.Errorf("%s has private strings: %t, want %t", path, got, want)
	}
}

func TestErasureReachesCopiedLines(t *testing.T) {
	s := startCardShop(t)

	const (
		written  = `/v1/orders {"source_id":"NUMBER","customer":{"source_id":"NUMBER"},"metadata":{"note":"private"},"items":[` + engravedRing + `]}`
		redeemed = `/v1/redemptions {"redeemables":[{"object":"voucher","id":"OTHER"}],"customer":{"source_id":"NUMBER"},"order":{"source_id":"NUMBER","items":[` + engravedRing + `]}}`
		byNumber = `/v1/redemptions {` + oneOff + `,"order":{"source_id":"NUMBER"}}`
		byOther  = `/v1/redemptions {` + oneOff + `,"customer":{"source_id":"NUMBER-other"},"metadata":{"own":"kept"},"order":{"source_id":"NUMBER"}}`
		changed  = `/v1/orders/NUMBER/changes {"order":{"amount":19000}}`
	)

	for number, requests := range map[string][]string{
		"guest":          {written, byNumber},
		"paid":           {written, `/v1/redemptions {` + oneOff + `,"order":{"source_id":"NUMBER","status":"PAID"}}`},
		"stacked":        {written, `/v1/redemptions {"options":{"automatic_promotions":true},` + oneOff + `,"order":{"source_id":"NUMBER"}}`},
		"resent":         {written, `/v1/redemptions {` + oneOff + `,"order":{"source_id":"NUMBER","items":[` + engravedRing + `]}}`},
		"report":         {written, `/v1/redemptions {"sold":true,"redeemables":[{"object":"voucher","id":"ONE-OFF","given":{"amount":100}}],"order":{"source_id":"NUMBER"}}`},
		"other":          {written, byOther},
		"change":         {written, byNumber, changed},
		"other-change":   {written, byOther, changed},
		"return":         {written, byNumber, `/v1/orders/NUMBER/returns {"items":[{"line":0,"quantity":1}]}`},
		"second-request": {redeemed, byNumber, `/v1/orders {"source_id":"NUMBER","status":"PAID"}`},
	} {
		paths := []string{"/v1/orders/" + number}

		for _, request := range requests {
			path, body, _ := strings.Cut(strings.ReplaceAll(request, "NUMBER", number), " ")

			response := s.admin(post, path, body)
			if id := response["parent_redemption.id"]; id != "" {
				paths = append(paths, "/v1/redemptions/"+id)
			} else if response["redemptions.0.result"] != "" && !strings.HasSuffix(path, "returns") {
				paths = append(paths, "/v1/redemptions/"+response["redemptions.0.id"])
			}
		}

		for _, path := range paths {
			s.wantSecrets(path, true)
		}

		s.admin(post, "/v1/customers/"+number+"/permanent-deletion", "")

		for _, path := range append(paths, "/v1/redemptions?limit=100", "/v1/orders/"+number+"/changes") {
			s.wantSecrets(path, false)
		}
	}
}

func TestCopiedLinesAreErasedWithEitherCustomer(t *testing.T) {
	s := startCardShop(t)

	for erased, own := range map[string]string{"owner": "kept", "redeemer": ""} {
		s.admin(post, "/v1/orders", `{"source_id":"`+erased+`","customer":{"source_id":"`+erased+`-owner"},"items":[`+engravedRing+`]}`)

		request := withFields(redemptionOf("ONE-OFF", erased+"-redeemer", `"order":{"source_id":"`+erased+`"}`), `"metadata":{"own":"kept"}`)
		redemption := "/v1/redemptions/" + s.post("/v1/redemptions", request, jsonFields{"order.items.0.metadata.engraving": "private"})["redemptions.0.id"]

		s.admin(post, "/v1/customers/"+erased+"-"+erased+"/permanent-deletion", "")
		s.get(redemption, jsonFields{"metadata.own": own, "order.items.0.metadata.engraving": "", "order.items.0.source_id": "ring"})
		s.wantSecrets("/v1/orders/"+erased, erased == "redeemer")
	}
}
