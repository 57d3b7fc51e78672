//go:build e2e

package test

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// tellPortal is a customer's visit: the shop links her in, she claims a code, looks at her card,
// changes what is known of her, and goes for good.
func tellPortal(s *surface) {
	_, err := s.c.PutCustomer(s.ctx, &wire.Customer{SourceID: "vera", Name: "Vera", Email: "vera@customer.example"})
	s.ok(err)
	spring, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "Vera's spring", Type: wire.CampaignAutoUpdate,
		CampaignTerms: wire.CampaignTerms{Claimable: wire.Some(true)},
		Voucher:       &wire.CampaignVoucher{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some[wire.Percent](1000)}}})
	s.ok(err)
	card := s.voucher("VERAS-CARD", func(v *wire.VoucherCreate) {
		v.Type, v.Discount, v.Gift, v.HolderID = wire.VoucherGift, nil, &wire.Gift{Amount: wire.Some[int64](5000)}, "vera"
	})
	_, err = s.redeem(card.Code, "vera", 1200)
	s.ok(err)

	link := func() (l wire.PortalLink) {
		status, answer := s.send("POST", "/v1/customers/vera/portal-link", "application/json", `{"ttl": 60}`)
		if err := json.Unmarshal([]byte(answer), &l); status != 200 || err != nil {
			s.Fatal(status, answer)
		}
		return l
	}
	vera, first := &person{s, map[string]string{}}, link()
	var session wire.PortalSession
	vera.ask(200, "POST", "/portal/v1/session", wire.PortalEnter{Token: first.Token}, &session)
	vera.ask(200, "GET", "/portal/v1/session", nil, &session)
	if session.CustomerID != first.CustomerID || session.Name != "Vera" {
		s.Errorf("%+v", session)
	}
	(&person{s, map[string]string{}}).ask(401, "POST", "/portal/v1/session", wire.PortalEnter{Token: first.Token}, nil)

	var given wire.Publication
	vera.ask(200, "POST", "/portal/v1/claims", wire.PortalClaim{CampaignID: spring.ID}, &given)
	var added wire.IDRef
	vera.ask(400, "POST", "/portal/v1/cards", wire.PortalCardAdd{Code: "NO-SUCH-CARD"}, nil)
	if vera.ask(200, "POST", "/portal/v1/cards", wire.PortalCardAdd{Code: card.Code}, &added); added.ID != card.ID {
		s.Errorf("she has added %+v", added)
	}
	var wallet wire.Wallet
	vera.ask(200, "GET", "/portal/v1/wallet", nil, &wallet)
	if len(wallet.Codes) != 2 || len(wallet.Offers) != 0 {
		s.Errorf("%+v", wallet)
	}
	var statement, uses struct {
		Data        []json.RawMessage `json:"data"`
		Redemptions []json.RawMessage `json:"redemptions"`
	}
	vera.ask(200, "GET", "/portal/v1/codes/"+card.ID+"/transactions?limit=10", nil, &statement)
	vera.ask(200, "GET", "/portal/v1/redemptions?limit=10", nil, &uses)
	if len(statement.Data) != 2 || len(uses.Redemptions) != 1 {
		s.Errorf("%s %s", statement.Data, uses.Redemptions)
	}

	vera.ask(200, "PUT", "/portal/v1/profile", map[string]string{"name": "Vera Vale"}, nil)
	var profile wire.CustomerAnswer
	vera.ask(200, "GET", "/portal/v1/profile", nil, &profile)
	if profile.Name != "Vera Vale" || profile.Email != "vera@customer.example" {
		s.Errorf("%+v", profile)
	}
	vera.ask(200, "GET", "/portal/v1/consents", nil, nil)
	vera.ask(204, "PUT", "/portal/v1/consents", map[string]bool{}, nil)
	var all json.RawMessage
	vera.ask(200, "GET", "/portal/v1/export", nil, &all)
	if !strings.Contains(string(all), given.Voucher.Code) {
		s.Errorf("the export lacks a code: %s", all)
	}
	exported, err := s.c.ExportCustomer(s.ctx, "vera")
	if s.ok(err); len(exported.Codes) != 2 {
		s.Errorf("exported codes = %d, want 2", len(exported.Codes))
	}
	buyPortalReward(s, vera, spring.ID)
	vera.ask(204, "DELETE", "/portal/v1/session", nil, nil)
	vera.ask(401, "GET", "/portal/v1/wallet", nil, nil)
	vera.ask(200, "POST", "/portal/v1/session", wire.PortalEnter{Token: link().Token}, nil)
	vera.ask(204, "DELETE", "/portal/v1/profile", nil, nil)
	_, err = s.c.Customer(s.ctx, "vera")
	s.refused(err, wire.KeyNotFound)
}

// buyPortalReward has the customer vera join a program, and spend its points on a code of a campaign.
func buyPortalReward(s *surface, vera *person, campaign string) {
	create := func(path, body string) string {
		status, answer := s.send("POST", path, "application/json", body)
		if status != 200 {
			s.Fatal(path, status, answer)
		}

		var created wire.IDRef
		s.ok(json.Unmarshal([]byte(strings.Trim(strings.TrimSpace(answer), "[]")), &created))

		return created.ID
	}

	create("/v1/loyalties", `{"name":"veras-club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":50}}}`)
	card := create("/v1/loyalties/veras-club/members", `{"customer":{"source_id":"vera"}}`)
	reward := create("/v1/rewards", `{"name":"A spring code","parameters":{"campaign":{"id":"`+campaign+`"}}}`)
	create("/v1/loyalties/veras-club/rewards", `[{"reward":"`+reward+`","parameters":{"loyalty":{"points":50}}}]`)

	vera.ask(200, "POST", "/portal/v1/rewards", wire.PortalRewardPurchase{VoucherID: card, RewardID: reward, Points: 50}, nil)
}
