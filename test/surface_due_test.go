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
	_, err = s.c.ActivateCard(s.ctx, "PLASTIC", &wire.CardActivation{Amount: 2500, SourceID: "receipt-1"})
	s.ok(err)
	plastic, err := s.c.Voucher(s.ctx, "PLASTIC")
	if s.ok(err); plastic.Gift.Balance.Value != 2500 {
		s.Errorf("the card has %+v", plastic.Gift)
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
