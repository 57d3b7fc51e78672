//go:build system

package test

import (
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// The parts of the upgrade test that concern the newest format.

const upgradeProgram = `{"name":"Club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`

// useNewSetting sends a node settings that the previous release lacks. They leave the prices as they are.
func (s *upgradeShop) useNewSetting(node string) error {
	c := clientOf(s.t, s.cluster.client(node).URL(), s.transport, client.Retry{Attempts: 1})
	_, err := c.UpdateProject(s.t.Context(), &wire.ProjectUpdate{ImportCompatibility: "v1.5.0", PriceLists: wire.Some(wire.PriceListsNewest)})

	return err
}

// expectOlderFormat checks that an upgraded node writes nothing that the others cannot read.
func (s *upgradeShop) expectOlderFormat(node string) {
	if err := s.useNewSetting(node); err == nil || !strings.Contains(err.Error(), "finalize") {
		s.t.Errorf("a new setting before finalizing: error = %v, want one that says to finalize", err)
	}

	project, err := s.cluster.client(node).Project(s.t.Context())
	s.ok(err)

	if project.PricingCompatibility != "v1.6.0" || project.ImportCompatibility != "v1.6.0" {
		s.t.Errorf("compatibility = %s and %s, want v1.6.0", project.PricingCompatibility, project.ImportCompatibility)
	}
}

func (s *upgradeShop) createProgram() {
	var program wire.CampaignCreate
	s.ok(wire.Decode([]byte(upgradeProgram), &program))

	_, err := s.clientAt(0).CreateLoyaltyProgram(s.t.Context(), &program)
	s.ok(err)
}

// writeByFormat makes each node write what is stored differently from format 8: edits of a loyalty
// program, a price list, and an order that is created as paid. Replicas would diverge if a node did so too early.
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
	}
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
