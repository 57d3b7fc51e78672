package loyalty

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestEditedRuleDoesNotAffectAnOrderPaidAfterARollback(t *testing.T) {
	w := newWorld(t, 1)
	w.referral("")
	w.club(pointForReview)
	w.Create(discountCode, tenPercent)
	rule := w.earningRules("club", pointForEuro)[0]

	o := w.newReferredOrder("order")
	for _, action := range []string{"card-part", "discount", "undo-card", "pay"} {
		w.OK(orderActions[action](o))
		w.settleAll()
	}

	w.Advance(time.Minute)
	doubled := strings.Replace(strings.Trim(pointForEuro, "[]"), `"points":1`, `"points":2`, 1)
	_, err := w.loyalty.UpdateEarningRule(t.Context(), w.Call, "club", rule.ID, bootstraptest.Decode[wire.EarningRuleUpdate](t, doubled))
	w.OK(err)

	w.OK(o.update(`{"status":"FULFILLED"}`))
	w.settleAll()
	w.wantCard(o.memberCard, 40, 0)
}
