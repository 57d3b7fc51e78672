//go:build system

package test

import (
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// The parts of the upgrade test that concern the newest format.

const upgradeProgram = `{"name":"Club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`

// upgradeCards belong to the campaign Cards.
var upgradeCards = []string{"KEPT", "EXPIRING"}

func (s *upgradeShop) createCards() {
	var campaign wire.CampaignCreate
	s.ok(wire.Decode([]byte(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`), &campaign))

	_, err := s.clientAt(0).CreateCampaign(s.t.Context(), &campaign)
	s.ok(err)

	for _, code := range upgradeCards {
		_, err = s.clientAt(0).AddVoucher(s.t.Context(), "Cards", code, new(wire.GenerateRequest))
		s.ok(err)
	}
}

// useNewSetting ends a campaign with paid cards, which the previous release would expire.
func (s *upgradeShop) useNewSetting(node string) error {
	c := clientOf(s.t, s.cluster.client(node).URL(), s.transport, client.Retry{Attempts: 1})
	if _, err := c.UpdateCampaign(s.t.Context(), "Cards", &wire.CampaignUpdate{EndNow: true}); err != nil {
		return err
	}

	card, err := c.Voucher(s.t.Context(), "KEPT")
	if err == nil && card.ExpirationDate != 0 {
		s.t.Errorf("the paid card expires at %s, want never", card.ExpirationDate)
	}

	return err
}

// expectOlderFormat checks that an upgraded node writes nothing that the others cannot read.
func (s *upgradeShop) expectOlderFormat(node string) {
	if err := s.useNewSetting(node); err == nil || !strings.Contains(err.Error(), "finalize") {
		s.t.Errorf("a new setting before finalizing: error = %v, want one that says to finalize", err)
	}
}

func (s *upgradeShop) createProgram() {
	var program wire.CampaignCreate
	s.ok(wire.Decode([]byte(upgradeProgram), &program))

	_, err := s.clientAt(0).CreateLoyaltyProgram(s.t.Context(), &program)
	s.ok(err)
}

// writeByFormat makes each node write what recent releases treat differently: edits of a loyalty program,
// a price list, an order that is created as paid, and a refund to an expired card. The replicas must agree.
func (s *upgradeShop) writeByFormat() {
	for node := range upgradeNodes {
		ctx, c := s.t.Context(), s.clientAt(node)

		_, err := c.DisableCampaign(ctx, "Club")
		s.ok(err)
		_, err = c.EnableCampaign(ctx, "Club")
		s.ok(err)

		var order wire.OrderPut
		s.ok(wire.Decode(fmt.Appendf(nil, `{"source_id":"paid-%d","status":"PAID","amount":1000}`, s.createdPaid), &order))
		_, err = c.PutOrder(ctx, &order)
		s.ok(err)

		s.createdPaid++
		s.listPrice(c)
		s.refundExpiredCard(c)
	}
}

func (s *upgradeShop) refundExpiredCard(c *client.Client) {
	ctx := s.t.Context()
	expireIn := func(year int) {
		end := wire.Time(time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli())

		_, err := c.UpdateVoucher(ctx, "EXPIRING", &wire.VoucherUpdate{ExpirationDate: wire.Some(end)})
		s.ok(err)
	}

	var payment wire.RedeemRequest
	s.ok(wire.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"EXPIRING"}],"order":{"amount":100}}`), &payment))

	expireIn(2099)

	paid, err := c.Redeem(ctx, &payment)
	s.ok(err)

	expireIn(2001)

	_, err = c.Rollback(ctx, paid.Redemptions[0].ID, new(wire.RollbackRequest))
	s.ok(err)
}

// listPrice replaces the price of a product that no cart has, and that the audit does not count.
func (s *upgradeShop) listPrice(c *client.Client) {
	var product wire.ProductPut
	s.ok(wire.Decode([]byte(`{"source_id":"listed","price":1000}`), &product))

	_, err := c.PutProduct(s.t.Context(), &product)
	s.ok(err)

	file := fmt.Sprintf("SKU,Sale price,Start date\nlisted,6.00,%d-01-01\n", 1980+s.createdPaid)

	_, err = c.ImportPromotions(s.t.Context(), strings.NewReader(file), wire.PlanImport{})
	s.ok(err)
	s.ok(c.DeleteProduct(s.t.Context(), "listed"))
}
