package access

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a card that a shop gives away is on nobody's page, or one that it sells is on everybody's.
func TestACustomerClaimsAGiftCard(t *testing.T) {
	w := newPortal(t)
	const card = `"type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}}}`
	w.Campaign(`{"name":"Welcome","claimable":true,` + card)
	w.Campaign(`{"name":"For sale",` + card)
	ann := w.enters("ann")
	offered := ann.wallet().Offers
	if len(offered) != 1 || offered[0].Name != "Welcome" || offered[0].Refusal != nil {
		t.Fatalf("offered are %+v", offered)
	}
	_, err := w.access.Claim(ann.ctx, ann.call(), auth.Shopper{}, &wire.PortalClaim{CampaignID: offered[0].CampaignID})
	w.OK(err)
	if now := ann.wallet(); len(now.Offers) != 0 || len(now.Codes) != 1 || now.Codes[0].Voucher.Gift.Balance.Value != 500 {
		t.Errorf("she has %+v", now)
	}
}
