package test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func commit(w *bootstraptest.World, command catalog.Body) catalog.Reply {
	reply, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, command)
	w.OK(err)

	return reply
}

func createOneTier(w *bootstraptest.World, name string) error {
	_, err := w.Campaigns.CreateCampaign(w.Context(), w.Call, bootstraptest.Decode[wire.CampaignCreate](w, `{"name":"`+name+`",
		"campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"Tier","action":{"discount":{"type":"PERCENT","percent_off":10}}}]}}`))

	return err
}

func TestTierLimitCountsLiveTiers(t *testing.T) {
	const tiersEach = 20

	w := bootstraptest.New(t, 1)

	for i := range catalog.LiveTiersMax / tiersEach {
		campaign := commit(w, &catalog.CreateCampaign{
			Project: 1, Name: fmt.Sprint("old-", i), CampaignType: wire.CampaignPromotion, Type: wire.CampaignStatic,
			Voucher: catalog.VoucherSpec{Type: wire.VoucherDiscount, Quantity: catalog.Unlimited},
			End:     w.Clock.Now().Add(time.Minute).UnixMilli(),
		})

		for range tiersEach {
			commit(w, &catalog.PutDocument{Project: 1, Kind: catalog.DocumentTier, Campaign: campaign.Ordinal, Body: json.RawMessage(`{}`)})
		}
	}

	setEnabled := func(enabled bool) error {
		_, err := w.Campaigns.SetCampaignEnabled(w.Context(), w.Call, "old-0", enabled)

		return err
	}

	w.Wants(createOneTier(w, "new"), wire.KeyInvalidPayload)

	w.OK(setEnabled(false))
	w.OK(createOneTier(w, "new")) // so the rejected attempts wrote nothing
	w.Wants(setEnabled(true), wire.KeyInvalidPayload)

	w.Advance(time.Minute)
	w.OK(w.Core.CheckRoom(&w.Call, map[catalog.Quota]int64{catalog.QuotaLiveTiers: catalog.LiveTiersMax - 1}))
}

func TestProductsLeaveRoomForOtherDocuments(t *testing.T) {
	w := bootstraptest.New(t, 1)
	product := []catalog.DocumentEntry{{Kind: catalog.DocumentProduct, Body: json.RawMessage(`{}`)}}

	for range catalog.DocumentsMax / catalog.DocumentEntriesMax {
		commit(w, &catalog.PutDocuments{Project: 1, Documents: slices.Repeat(product, catalog.DocumentEntriesMax)})
	}

	signIn := func() error {
		return w.Core.PutSystemDocument(w.Context(), 1, catalog.DocumentStaffSession, "session", nil, struct{}{})
	}

	w.OK(signIn())
	w.OK(createOneTier(w, "new"))

	const room = catalog.ProductsMax - catalog.DocumentsMax

	w.OK(w.Core.CheckProductRoom(&w.Call, room, 0))
	w.Wants(w.Core.CheckProductRoom(&w.Call, room+1, 0), wire.KeyCapacity)
}
