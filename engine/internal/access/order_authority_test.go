package access

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

const cardOrder = `,"customer":"ann","order":{"source_id":%q,"status":%q,"items":[{"source_id":"mug","price":1000},{"source_id":"card","price":5000}]}`

func (w *world) callOfRole(role string) core.Call {
	w.Helper()

	k := w.key(`{"role":"` + role + `"}`)
	caller, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
	if !ok {
		w.Fatalf("the %s key is rejected", role)
	}

	return core.Call{Caller: caller}
}

// recordedBy returns a team member's call whose records name a key. It writes what releases before
// format 8 wrote for that key: a status without a mark, and no order.
func (w *world) recordedBy(key core.Call) core.Call {
	c := w.Call
	c.Caller.Key, c.Caller.Staff = key.Caller.Key, 1

	return c
}

func TestWriteInheritsNoStatusFromAnOlderRecordOfAWeakKey(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)

	for number, c := range map[string]struct {
		key  core.Call
		want string
	}{
		"public":   {w.page(`"redeem"`).call, wire.OrderCreated},
		"checkout": {w.callOfRole(core.RoleCheckout), wire.OrderCreated},
		"shop":     {w.callOfRole(core.RoleShop), wire.OrderPaid},
	} {
		_, err := w.TryAs(w.recordedBy(c.key), "TEN", fmt.Sprintf(cardOrder, number, wire.OrderPaid))
		w.OK(err)

		if got := w.PutOrder(`{"source_id":"` + number + `"}`).Status; got != c.want {
			t.Errorf("status after the %s key = %s, want %s", number, got, c.want)
		}
	}
}

func TestOlderRecordOfAPublicKeyReplacesNoLines(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.PutOrder(`{"source_id":"o","customer":"ann","items":[{"source_id":"mug","price":1000}]}`)

	_, err := w.TryAs(w.recordedBy(w.page(`"redeem"`).call), "TEN", fmt.Sprintf(cardOrder, "o", wire.OrderCreated))
	w.OK(err)

	if paid := w.PutOrder(`{"source_id":"o","status":"PAID"}`); len(paid.Items) != 1 {
		t.Errorf("lines = %d, want 1", len(paid.Items))
	}
}

// sellCards lets a SHOP key sell one card a day, and returns its call.
func (w *world) sellCards() core.Call {
	w.Helper()

	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	w.Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}}}`)
	w.Product(`{"source_id":"card","gift_card":{"campaign":"Cards","min_amount":100,"max_amount":5000}}`)

	_, err := w.access.UpdateProject(w.Context(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](w, `{"card_sales_a_day":5000}`))
	w.OK(err)

	return w.callOfRole(core.RoleShop)
}

func (w *world) cardCheckout(number string) *wire.RedeemRequest {
	return bootstraptest.Request(w, "TEN", fmt.Sprintf(cardOrder, number, wire.OrderPaid)+`,"session":{"key":"`+number+`","paying":true}`)
}

func (w *world) quoteCard(shop core.Call, number string) error {
	return w.Redemption.Validate(w.Context(), shop, w.cardCheckout(number), new(wire.ValidationResponse))
}

func TestCardHoldSpansNodesAndExpires(t *testing.T) {
	c := newCluster(t, 3)
	shop := c.lead(0).sellCards()
	first, second, third := c.nodes[0], c.nodes[1], c.nodes[2]

	second.OK(second.quoteCard(shop, "abandoned"))
	third.Wants(third.quoteCard(shop, "paid"), wire.KeyForbidden)

	c.Advance(15 * time.Minute)

	third.OK(third.quoteCard(shop, "paid"))
	first.Wants(first.quoteCard(shop, "abandoned"), wire.KeyForbidden)
	second.OK(second.Redemption.Redeem(t.Context(), shop, second.cardCheckout("paid"), new(wire.RedeemResponse)))
}

func TestCardHoldSurvivesARestart(t *testing.T) {
	w := newWorld(t, 1)
	shop := w.sellCards()

	w.OK(w.quoteCard(shop, "first"))
	w.reopen()
	w.Wants(w.quoteCard(shop, "second"), wire.KeyForbidden)
}
