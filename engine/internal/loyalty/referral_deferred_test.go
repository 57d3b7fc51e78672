package loyalty

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestRewardsOfAReopenedOrderWaitForTheirCampaign(t *testing.T) {
	w := newWorld(t, 1)
	w.referral("")
	w.club(pointForEuro)

	setEnabled := func(enabled bool) {
		_, err := w.Campaigns.SetCampaignEnabled(t.Context(), w.Call, "Thanks", enabled)
		w.OK(err)
	}

	var earnings earningsRun
	o := w.newReferredOrder("order")
	o.try("refer")
	o.try("suspend")
	w.runWorkers("re", &earnings)

	setEnabled(false)
	o.try("pay")
	w.runWorkers("e", &earnings)
	w.Wants(w.loyalty.settleReferrals(t.Context(), referralPrograms(w.Core.Catalog.View())[0]), wire.KeyVoucherDisabled)

	if got, want := o.earned(), (orderRewards{points: 40}); got != want {
		t.Errorf("while disabled, rewards = %+v, want %+v", got, want)
	}

	w.reopen()
	setEnabled(true)
	w.runWorkers("r", &earnings)

	if got, want := o.earned(), (orderRewards{credit: 400, points: 40, activeRewards: 1}); got != want {
		t.Errorf("rewards = %+v, want %+v", got, want)
	}

	referral := o.redemptions[o.referralCode]
	if _, found := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentReferral, referral); found {
		t.Error("the referral is still deferred")
	}
}
