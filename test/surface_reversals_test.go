//go:build e2e

package test

import (
	"net/http"
	"slices"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

func (s *surface) post(path, body string) {
	s.Helper()
	if status, response := s.send(http.MethodPost, path, "application/json", body); status != http.StatusOK {
		s.Fatalf("%s: %d %s", path, status, response)
	}
}

func cancelAfterRewardWasUsed(s *surface) {
	const voucher = `"type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`
	s.post("/v1/campaigns", `{"name":"owed rewards",`+voucher+`}`)
	s.post("/v1/campaigns", `{"name":"owed referrals","campaign_type":"REFERRAL_PROGRAM",
		"referral_program":{"referrer_reward":{"campaign":"owed rewards"}},`+voucher+`}`)
	assigned, err := s.c.Publish(s.ctx, &wire.PublicationCreate{Customer: &wire.Customer{SourceID: "debtor"}, Campaign: &wire.PublishedCampaign{Name: "owed referrals"}})
	s.ok(err)
	_, err = s.c.RedeemCode(s.ctx, assigned.Voucher.Code, "referred", &wire.Order{SourceID: "owed-1", Status: wire.OrderPaid, Amount: wire.Some[int64](1000)})
	s.ok(err)
	var reward string
	eventually(s, "the referrer's reward", func() bool {
		wallet, err := s.c.Redeemables(s.ctx, "debtor", client.Page{})
		s.ok(err)
		for _, held := range wallet.Data {
			if code := held.Redeemable.Voucher.Code; code != assigned.Voucher.Code {
				reward = code
			}
		}
		return reward != ""
	})
	_, err = s.redeem(reward, "debtor", 1000)
	s.ok(err)
	order, err := s.c.UpdateOrder(s.ctx, "owed-1", &wire.OrderPut{Order: wire.Order{Status: wire.OrderCanceled}})
	s.ok(err)
	if len(order.Debts) != 1 {
		s.Errorf("debts: %+v, want the used reward", order.Debts)
	}
	s.awaitEvent(wire.EventRewardOwed)
}

func refundOntoCanceledCard(s *surface) {
	s.post("/v1/campaigns", `{"name":"revoked cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}}}`)
	s.post("/v1/products", `{"source_id":"revoked-card","gift_card":{"campaign":"revoked cards","min_amount":1000,"max_amount":5000}}`)
	s.post("/v1/orders", `{"source_id":"revoked-1","status":"PAID","items":[{"source_id":"revoked-card","quantity":1,"price":5000}]}`)
	var code string
	eventually(s, "the sold card", func() bool {
		cards, err := s.c.SoldCards(s.ctx, "revoked-1")
		s.ok(err)
		code = cards.Data[0].Code
		return code != ""
	})
	payment, err := s.redeem(code, "", 1000)
	s.ok(err)
	s.post("/v1/orders", `{"source_id":"revoked-1","status":"CANCELED"}`)
	refund, err := s.c.Rollback(s.ctx, payment.ID, &wire.RollbackRequest{})
	s.ok(err)
	if refund.Notice == "" {
		s.Error("the refund has no notice")
	}
	s.awaitEvent(wire.EventCanceledCardRefunded)
}

func (s *surface) awaitEvent(kind string) {
	s.Helper()
	var cursor string
	eventually(s, "the event "+kind, func() bool {
		page, err := s.c.Events(s.ctx, client.EventQuery{Cursor: cursor, Beginning: cursor == "", Limit: 100})
		s.ok(err)
		cursor = page.NextCursor
		return slices.ContainsFunc(page.Data, func(e wire.Event) bool { return e.Type == kind })
	})
}
