//go:build e2e

package test

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellPublicKeys is a page in a shopper's browser: it validates, learns nothing about codes
// that it has no business with, redeems where the project allows it, and is lost with its key.
func tellPublicKeys(s *surface) {
	const site = "https://shop.example"
	set, err := s.c.UpdateProject(s.ctx, &wire.ProjectUpdate{PublicKeys: wire.Some(wire.PublicKeysUpdate{
		Origins: wire.Some([]string{site}), Allow: wire.Some([]string{"redeem", "publish", "track", "update_customer"})})})
	s.ok(err)
	if len(set.PublicKeys.Origins) != 1 || len(set.PublicKeys.Allow) != 4 {
		s.Errorf("%+v", set.PublicKeys)
	}
	key, err := s.c.CreateKey(s.ctx, &wire.APIKeyCreate{Name: "page", Role: "CLIENT"})
	s.ok(err)
	token := ""
	page := func(status int, method, path, body string, into any) {
		s.Helper()
		req, err := http.NewRequestWithContext(s.ctx, method, s.url+"/client/v1/"+path, strings.NewReader(body))
		s.ok(err)
		for name, value := range map[string]string{"X-Client-Application-Id": key.AppID, "X-Client-Token": key.Secret,
			"Origin": site, "X-Customer-Token": token, "Content-Type": "application/json"} {
			req.Header.Set(name, value)
		}
		res, err := s.raw.Do(req)
		s.ok(err)
		defer res.Body.Close()
		answer, err := io.ReadAll(res.Body)
		s.ok(err)
		if res.StatusCode != status || into != nil && json.Unmarshal(answer, into) != nil {
			s.Fatalf("%s %s: %d %s", method, path, res.StatusCode, answer)
		}
	}
	s.voucher("P-ONCE", nil)
	s.voucher("P-TWICE", func(v *wire.VoucherCreate) { v.Redemption.Quantity = wire.Some[int64](2) })
	const order = `"order":{"amount":1000},"customer":{"source_id":"paula"}`
	var seen wire.VoucherValidation
	ask := func(code string, valid bool) {
		s.Helper()
		seen = wire.VoucherValidation{}
		page(200, "GET", "validate?code="+code+"&amount=1000&item%5B0%5D%5Bquantity%5D=1&customer%5Bsource_id%5D=paula", "", &seen)
		var all wire.ValidationResponse
		page(200, "POST", "validations", `{"redeemables":[{"object":"voucher","id":"`+code+`"}],`+order+`}`, &all)
		if seen.Valid != valid || all.Valid != valid || !valid && all.Redeemables[0].Result.Error.Key != wire.KeyNotApplicable {
			s.Errorf("%s: %+v, %s", code, seen, all.AppendJSON(nil))
		}
	}
	ask("P-ONCE", true)
	if seen.Order.TotalAmount != 700 {
		s.Errorf("%+v", seen)
	}
	var used wire.Redemption
	page(200, "POST", "redeem?code=P-ONCE", `{`+order+`}`, &used)
	ask("P-ONCE", false)
	ask("P-NONE", false)
	var done wire.RedeemResponse
	page(200, "POST", "redemptions", `{"redeemables":[{"object":"voucher","id":"P-TWICE"}],`+order+`}`, &done)
	for _, id := range []string{used.ID, done.Redemptions[0].ID} {
		kept, err := s.c.Redemption(s.ctx, id)
		s.ok(err)
		if kept.Redemption.ID != id {
			s.Errorf("%s: %+v", id, kept)
		}
	}
	var offers wire.PromotionValidation
	page(200, "GET", "promotions/validation?amount=1000&customer%5Bsource_id%5D=paula", "", &offers)
	s.promotion("shown on a page")
	page(200, "GET", "promotions/validation?amount=1000&customer%5Bsource_id%5D=paula", "", &offers)
	if !slices.ContainsFunc(offers.Promotions, func(o wire.PromotionOffer) bool { return o.Name == "shown on a page" }) {
		s.Errorf("%+v", offers)
	}
	tellWhoGuessed(s, key)
	proof, err := s.c.CustomerToken(s.ctx, "paula", nil)
	s.ok(err)
	token = proof.Token
	page(200, "GET", "validate?code=P-TWICE", "", &seen)
	tellOwnPage(s, proof.CustomerID, page)
	token = "sct_nobody"
	page(401, "GET", "validate?code=P-TWICE", "", nil)
	token = ""
	s.ok(s.c.RevokeKey(s.ctx, key.ID))
	page(401, "GET", "validate?code=P-TWICE", "", nil)
}

// tellOwnPage is a page of a customer who has logged in: she gets a code, finds it, and is known
// better afterwards.
func tellOwnPage(s *surface, id string, page func(status int, method, path, body string, into any)) {
	s.Helper()
	_, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "to join", Type: wire.CampaignAutoUpdate, JoinOnce: true,
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](70)}}})
	s.ok(err)
	var got wire.Publication
	page(200, "POST", "publish?campaign=to+join", `{"channel":"page","customer":{"source_id":"paula"}}`, &got)
	kept, err := s.c.Voucher(s.ctx, got.Voucher.Code)
	s.ok(err)
	if kept.HolderID != id {
		s.Errorf("published to %s: %+v", id, kept)
	}
	var hers struct{ Vouchers []wire.Voucher }
	for len(hers.Vouchers) == 0 { // lists follow a moment behind
		page(200, "GET", "vouchers?campaign=to+join", "", &hers)
	}
	var offers wire.Qualification
	page(200, "POST", "qualifications", `{"scenario":"CUSTOMER_WALLET","order":{"amount":1000}}`, &offers)
	isIt := func(q wire.Qualified) bool { return q.ID == got.Voucher.Code }
	if len(hers.Vouchers) != 1 || hers.Vouchers[0].ID != got.Voucher.ID || !slices.ContainsFunc(offers.Redeemables.Data, isIt) {
		s.Errorf("holds %+v, may use %+v", hers, offers)
	}
	var tiers struct{ Tiers []wire.PromotionTier }
	page(200, "GET", "promotions/tiers?limit=100", "", &tiers)
	if !slices.ContainsFunc(tiers.Tiers, func(t wire.PromotionTier) bool { return t.Name == "shown on a page" && t.Summary == nil }) {
		s.Errorf("%+v", tiers)
	}
	s.consent("P-letters", "paula", func(status int, method, path, body string) string {
		var answer json.RawMessage
		if status == 204 {
			page(status, method, path, body, nil)
		} else {
			page(status, method, path, body, &answer)
		}
		return string(answer)
	})
	page(200, "POST", "customers", `{"source_id":"paula","name":"Paula from the page"}`, nil)
	page(200, "POST", "events", `{"event":"visited a page","customer":{"source_id":"paula"}}`, nil)
	known, err := s.c.Customer(s.ctx, "paula")
	s.ok(err)
	if known.Name != "Paula from the page" {
		s.Errorf("%+v", known)
	}
	for visited := false; !visited; { // this list, too
		did, err := s.c.Activity(s.ctx, "paula", client.Page{Limit: 100})
		s.ok(err)
		visited = slices.ContainsFunc(did.Data, func(e wire.Event) bool { return e.Data.Event == "visited a page" })
	}
}

// promotion makes a promotion that applies to every order.
func (s *surface) promotion(name string) {
	s.Helper()
	made, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: name, CampaignType: wire.CampaignPromotion})
	s.ok(err)
	_, err = s.c.CreatePromotionTier(s.ctx, made.ID, &wire.PromotionTierCreate{Name: name,
		Action: &wire.PromotionAction{Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](50)}}})
	s.ok(err)
}

// tellPictures opens the QR code and the barcode of a voucher as a mail program does.
func tellPictures(s *surface) {
	seen := s.voucher("PICTURED", nil)
	for _, asset := range []*wire.Asset{seen.Assets.QR, seen.Assets.Barcode} {
		asset.URL = strings.TrimPrefix(asset.URL, publicAddress)
		for path, want := range map[string]string{asset.URL: "image/png", strings.Replace(asset.URL, ".png", ".svg", 1): "image/svg+xml"} {
			res, err := s.raw.Get(s.url + path)
			s.ok(err)
			picture, err := io.ReadAll(res.Body)
			s.ok(errors.Join(err, res.Body.Close()))
			if res.StatusCode != 200 || res.Header.Get("Content-Type") != want || len(picture) < 100 {
				s.Errorf("%s: %d %v", path, res.StatusCode, res.Header)
			}
		}
		res, err := s.raw.Get(s.url + strings.Replace(asset.URL, ".png", "0.png", 1))
		s.ok(err)
		s.ok(res.Body.Close())
		if res.StatusCode != 404 {
			s.Errorf("another signature: %d", res.StatusCode)
		}
	}
}

func tellWhoGuessed(s *surface, key *wire.APIKey) {
	s.Helper()
	list, err := s.c.Guessers(s.ctx)
	s.ok(err)
	isKey := func(g wire.Guesser) bool { return g.KeyID == key.ID && g.WrongGuesses == 4 }
	isVisitor := func(g wire.Guesser) bool { return g.Network == "127.0.0.1/32" }
	if !slices.ContainsFunc(list.Data, isKey) || !slices.ContainsFunc(list.Data, isVisitor) {
		s.Errorf("guessers: %+v", list)
	}
	s.ok(s.c.ForgetGuesser(s.ctx, key.ID))
	s.refused(s.c.ForgetGuesser(s.ctx, key.ID), wire.KeyNotFound)
}
