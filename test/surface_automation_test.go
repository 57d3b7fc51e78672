//go:build e2e

package test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// sellPresents makes the product "present" a gift card of the campaign "presents".
func sellPresents(t testing.TB, c *client.Client) {
	t.Helper()
	_, err := c.CreateCampaign(t.Context(), &wire.CampaignCreate{Name: "presents", Voucher: &wire.CampaignVoucher{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](0)}}})
	if err == nil {
		_, err = c.PutProduct(t.Context(), &wire.ProductPut{SourceID: "present", GiftCard: wire.Some(wire.ProductGiftCard{Campaign: "presents", MinAmount: 1000, MaxAmount: 9000})})
	}
	if err != nil {
		t.Fatal(err)
	}
}

func presentFor(t testing.TB, order string, wish wire.CardWish) *wire.OrderPut {
	metadata, err := json.Marshal(map[string]wire.CardWish{wire.CardWishField: wish})
	if err != nil {
		t.Error(err)
	}
	return &wire.OrderPut{Customer: &wire.Customer{SourceID: "buyer-of-presents"}, Order: wire.Order{SourceID: order, Status: wire.OrderPaid,
		Items: []wire.OrderItem{{SourceID: "present", Price: wire.Some[int64](5000), Metadata: metadata}}}}
}

// tellSoldCards is a card that is bought, printed and sent again, and one that a till sells.
func tellSoldCards(s *surface) {
	sellPresents(s.T, s.c)
	_, err := s.c.PutOrder(s.ctx, presentFor(s.T, "present-1", wire.CardWish{To: "Ann", Channel: wire.ChannelEvent}))
	s.ok(err)
	var card wire.SoldCard
	eventually(s.T, "the card", func() bool {
		list, err := s.c.SoldCards(s.ctx, "present-1")
		s.ok(err)
		card = list.Data[0]
		return card.Status == wire.CardDelivered
	})
	if status, page := s.send(http.MethodGet, strings.TrimPrefix(card.PageURL, publicAddress), "", ""); status != http.StatusOK || !strings.Contains(page, card.Code) {
		s.Errorf("the page: %d %s", status, page)
	}
	sent, err := s.c.SendCard(s.ctx, "present-1", card.Number)
	if s.ok(err); sent.VoucherID != card.VoucherID || sent.Code+sent.PageURL != "" {
		s.Errorf("who sends it is told %+v", sent)
	}
	_, err = s.c.AddVoucher(s.ctx, "presents", "PLASTIC", &wire.GenerateRequest{})
	s.ok(err)
	_, err = s.c.ActivateCard(s.ctx, "PLASTIC", &wire.CardActivation{Amount: 1500, SourceID: "receipt-1"})
	s.ok(err)
	_, err = s.c.TopUpCard(s.ctx, "PLASTIC", &wire.CardTopUp{Amount: 1000, SourceID: "receipt-2"})
	s.ok(err)
	plastic, err := s.c.Voucher(s.ctx, "PLASTIC")
	if s.ok(err); plastic.Gift.Balance.Value != 2500 {
		s.Errorf("the card has %+v", plastic.Gift)
	}
	next, err := s.c.ReplaceCard(s.ctx, "PLASTIC", &wire.CardReplacement{Reason: "lost"})
	if s.ok(err); next.ID == plastic.ID || next.Gift.Balance.Value != 2500 {
		s.Errorf("it is replaced by %+v", next)
	}

	// The order gets a card of a campaign that has no code left, in place of the first.
	for _, made := range [][2]string{
		{"/v1/campaigns", `{"name": "full", "voucher": {"type": "GIFT_VOUCHER", "gift": {"amount": 0}, "code_config": {"pattern": "FULL-#", "charset": "AB"}}}`},
		{"/v1/campaigns/full/vouchers/FULL-A", `{}`}, {"/v1/campaigns/full/vouchers/FULL-B", `{}`},
		{"/v1/products", `{"source_id": "full", "gift_card": {"campaign": "full", "min_amount": 1, "max_amount": 100}}`},
		{"/v1/orders", `{"source_id": "present-1", "items": [{"source_id": "full", "price": 100}]}`},
	} {
		if status, answer := s.send(http.MethodPost, made[0], "application/json", made[1]); status != http.StatusOK {
			s.Fatalf("%s: %d %s", made[0], status, answer)
		}
	}
	eventually(s.T, "one card to end, and the other to fail", func() bool {
		list, err := s.c.SoldCards(s.ctx, "present-1")
		s.ok(err)
		return list.Data[0].TakenBack.Value == 5000 && list.Data[1].Status == wire.CardFailed
	})
}

// treatAfterOrders has each paid order bring a code of the campaign "treats".
func treatAfterOrders(t testing.TB, c *client.Client, channel string) {
	t.Helper()
	project, err := c.Project(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.CreateCampaign(t.Context(), &wire.CampaignCreate{Name: "treats", Type: wire.CampaignAutoUpdate,
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)}}})
	if err == nil {
		_, err = c.PutMetadataSchema(t.Context(), project.ID, &wire.MetadataSchemaPut{RelatedObject: "customer", Properties: wire.Raw(`{"offers":{"type":"boolean","optional":true}}`)})
	}
	if err == nil {
		_, err = c.UpdateAutomations(t.Context(), &wire.AutomationsUpdate{Consent: "offers", AfterOrder: wire.Some(wire.AutomationPut{Campaign: "treats", Channel: channel})})
	}
	if err != nil {
		t.Fatal(err)
	}
}

func paidBy(name string) *wire.OrderPut {
	return &wire.OrderPut{Customer: &wire.Customer{SourceID: name, Email: name + "@customer.example"},
		Order: wire.Order{SourceID: "of-" + name, Status: wire.OrderPaid, Amount: wire.Some[int64](1000)}}
}

// tellAutomations is a code after an order, and a customer whose mail program ends such messages; then a budget that is half taken.
func tellAutomations(s *surface) {
	treatAfterOrders(s.T, s.c, wire.ChannelEvent)
	_, err := s.c.PutOrder(s.ctx, paidBy("treated"))
	s.ok(err)
	var told []wire.EventData
	eventually(s.T, "the code", func() bool { told = eventsOf(s.T, s.c, wire.EventAfterOrder); return len(told) > 0 })
	stop := strings.TrimPrefix(told[0].StopURL, publicAddress)
	if status, page := s.send(http.MethodGet, stop, "", ""); status != http.StatusOK || !strings.Contains(page, "<button") {
		s.Errorf("the page: %d %s", status, page)
	}
	if status, page := s.send(http.MethodPost, stop, "application/x-www-form-urlencoded", "List-Unsubscribe=One-Click"); status != http.StatusOK {
		s.Errorf("the click: %d %s", status, page)
	}
	who, err := s.c.Customer(s.ctx, "treated")
	if s.ok(err); string(who.Metadata) != `{"offers":false}` {
		s.Errorf("she has %s", who.Metadata)
	}
	_, err = s.c.UpdateAutomations(s.ctx, &wire.AutomationsUpdate{AfterOrder: wire.Cleared[wire.AutomationPut]()})
	s.ok(err)
	now, err := s.c.Automations(s.ctx)
	if s.ok(err); now.AfterOrder != nil || now.Consent != "offers" {
		s.Errorf("%+v", now)
	}
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	s.ok(s.c.DeleteMetadataSchema(s.ctx, project.ID, "customer"))

	_, err = s.c.UpdateAutomations(s.ctx, &wire.AutomationsUpdate{Budget: wire.Some(wire.AutomationPut{Channel: wire.ChannelEvent})})
	s.ok(err)
	_, err = s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "halved", CampaignTerms: wire.CampaignTerms{Limits: []wire.CampaignLimit{{Scope: wire.ScopePerCampaign, Redemptions: wire.Some[int64](2)}}},
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)}}})
	s.ok(err)
	_, err = s.c.AddVoucher(s.ctx, "halved", "HALVED", &wire.GenerateRequest{})
	s.ok(err)
	_, err = s.redeem("HALVED", "treated", 1000)
	s.ok(err)
	eventually(s.T, "the budget", func() bool { return len(eventsOf(s.T, s.c, wire.EventBudget)) == 1 })
	_, err = s.c.UpdateAutomations(s.ctx, &wire.AutomationsUpdate{Budget: wire.Cleared[wire.AutomationPut]()})
	s.ok(err)
}
