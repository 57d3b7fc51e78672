package test

import (
	"fmt"
	"testing"
)

func TestRedemptionsNameTheCampaignOfAPromotion(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Codes", "", "")
	w.shop().Add("Codes", "TEN", `{}`)
	codes := w.shop().Redeem("TEN", "").Voucher.CampaignID

	tier := w.promotion("Spring", "", off(500, ""))[0]
	sale, err := w.together("sale", `,"order":{"amount":10000}`, tier.ID)
	w.ok(err)
	w.rollBack(sale.Redemptions[0].ID)

	const header = "campaign,campaign_id\n"
	codeRow, tierRow := "Codes,"+codes+"\n", "Spring,"+tier.CampaignID+"\n"

	export := func(parameter string) string {
		return w.export("redemption", `"parameters":{"fields":["campaign","campaign_id"],`+parameter+`}`)
	}
	filter := func(field, operator, value string) string {
		return fmt.Sprintf(`{%q:{"conditions":{%q:[%q]}}}`, field, operator, value)
	}

	same(t, "sorted export", export(`"order":"-campaign"`), header+tierRow+codeRow)
	same(t, "export of the campaign", export(`"campaign_id":"`+tier.CampaignID+`"`), header+tierRow)

	for field, value := range map[string]string{
		"campaign":                 "Spring",
		"campaign_name":            "Spring",
		"campaign_id":              tier.CampaignID,
		"related_object_parent_id": tier.CampaignID,
	} {
		same(t, "export with "+field, export(`"filters":`+filter(field, "$is", value)), header+tierRow)
		same(t, "export without "+field, export(`"filters":`+filter(field, "$is_not", value)), header+codeRow)

		query := RedemptionQuery{Page: Page{Filters: filter(field, "$is", value)}, WithRollbacks: true}
		entries, err := lengthOf(w.reports.Redemptions(t.Context(), w.c, query))
		w.ok(err)
		same(t, "redemptions and rollbacks with "+field, entries, 2)
	}

	w.ok(w.campaigns.DeletePromotionTier(t.Context(), w.c, tier.ID))
	same(t, "export after deleting the tier", export(`"order":"campaign"`), header+codeRow+tierRow)

	_, err = w.campaigns.DeleteCampaign(t.Context(), w.c, "Spring")
	w.ok(err)
	w.awaitJobs()

	same(t, "export after deleting the campaign", export(`"order":"campaign"`), header+codeRow+tierRow)
	same(t, "export with a deleted campaign", export(`"filters":`+filter("campaign_id", "$is", tier.CampaignID)), header+tierRow)
}
