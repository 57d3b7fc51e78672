package test

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// promotion opens a campaign of promotion tiers; more are fields of the campaign with a leading
// comma.
func (w *world) promotion(name, more string, tiers ...string) []wire.PromotionTier {
	w.t.Helper()
	return w.shop().Campaign(fmt.Sprintf(`{"name":%q,"campaign_type":"PROMOTION"%s,"promotion":{"tiers":[%s]}}`, name, more, strings.Join(tiers, ","))).Promotion.Tiers
}

// off is a tier that takes an amount off; more are fields with a leading comma.
func off(amount int64, more string) string {
	return fmt.Sprintf(`{"name":"%d off","banner":"Save!","action":{"discount":{"type":"AMOUNT","amount_off":%d}}%s}`, amount, amount, more)
}

// asking is a request for what the list names, promotion tiers by their ids.
func asking(t testing.TB, more string, ids ...string) *wire.RedeemRequest {
	t.Helper()
	for i, id := range ids {
		object := wire.ObjectVoucher
		switch {
		case strings.HasPrefix(id, coupon.PrefixTier):
			object = wire.ObjectPromotionTier
		case strings.HasPrefix(id, coupon.PrefixStack):
			object = wire.ObjectPromotionStack
		}
		ids[i] = fmt.Sprintf(`{"object":%q,"id":%q}`, object, id)
	}
	r := new(wire.RedeemRequest)
	if err := r.Decode([]byte(`{"redeemables":[` + strings.Join(ids, ",") + `]` + more + `}`)); err != nil {
		t.Fatal(err)
	}
	return r
}

func (w *world) together(key, more string, ids ...string) (*wire.RedeemResponse, error) {
	w.t.Helper()
	out := new(wire.RedeemResponse)
	return out, w.Redeem(context.Background(), w.shop().Keyed(key), asking(w.t, more, ids...), out)
}

func (w *world) offered(more string) []wire.PromotionOffer {
	w.t.Helper()
	req := new(wire.RedeemRequest)
	w.ok(req.DecodeCart([]byte(`{"order":{"amount":10000}` + more + `}`)))
	out, err := w.qualification.ValidatePromotions(context.Background(), w.c, req)
	w.ok(err)
	if out.Valid != (len(out.Promotions) > 0) {
		w.t.Errorf("valid %v with %d promotions", out.Valid, len(out.Promotions))
	}
	return out.Promotions
}

func (w *world) tier(id string) *wire.PromotionTier {
	w.t.Helper()
	out, err := w.redemption.PromotionTier(context.Background(), w.c, id)
	w.ok(err)
	return out
}

const order100 = `,"order":{"amount":10000}`

// Without this a promotion applies with another amount than it was shown with, or what it gave
// cannot be found and given back.
func TestPromotionTiersAreRedeemedWithoutACode(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		tiers := w.promotion("Autumn", "", off(300, `,"metadata":{"colour":"red"}`), off(500, `,"category":"sale"`))
		small, large := tiers[0].ID, tiers[1].ID
		offers := w.offered("")
		if len(offers) != 2 || offers[0].ID != large || offers[1].ID != small {
			t.Fatalf("not the best first: %+v", offers)
		}
		if one := offers[1]; one.AppliedDiscountAmount != 300 || one.Order.TotalAmount != 9700 || one.Banner != "Save!" ||
			one.Discount.AmountOff.Value != 300 || one.Hierarchy != 1 || string(one.Metadata) != `{"colour":"red"}` {
			t.Errorf("offered as %+v", one)
		}
		out, err := w.together("k", order100, large)
		w.ok(err)
		red := out.Redemptions[0]
		if red.PromotionTier == nil || red.PromotionTier.ID != large || red.PromotionTier.Name != "500 off" || red.Voucher != nil ||
			red.RelatedObjectType != wire.ObjectPromotionTier || red.RelatedObjectID != large || red.Order.TotalAppliedDiscountAmount != 500 {
			t.Errorf("redeemed as %+v %+v", red, red.PromotionTier)
		}
		again, err := w.together("k", order100, large)
		w.ok(err)
		if !again.Redemptions[0].Replayed || again.Redemptions[0].ID != red.ID {
			t.Errorf("a retry got %+v", again.Redemptions[0])
		}
		if s := w.tier(large).Summary; s.Redemptions.Total != 1 || s.Orders.DiscountAmount != 500 {
			t.Errorf("counted as %+v %+v", s.Redemptions, s.Orders)
		}
		read, err := w.orders.Redemption(t.Context(), w.c, red.ID)
		w.ok(err)
		if read.Redemption.PromotionTier.ID != large {
			t.Errorf("read as %+v", read.Redemption)
		}
		back, err := w.orders.Rollback(t.Context(), w.shop().Keyed("back"), red.ID, &wire.RollbackRequest{})
		w.ok(err)
		if back.PromotionTier == nil || back.PromotionTier.ID != large || back.RelatedObjectID != large {
			t.Errorf("rolled back as %+v", back)
		}
		if s := w.tier(large).Summary; s.Redemptions.Total != 0 || s.Orders.DiscountAmount != 0 {
			t.Errorf("after the rollback counted as %+v %+v", s.Redemptions, s.Orders)
		}
	})
}

// Without this the code behind a tier shows as a voucher that somebody could hand out.
func TestTiersAreNoVouchers(t *testing.T) {
	w := newWorld(t, 1)
	tier := w.promotion("Autumn", "", off(300, ""))[0].ID
	w.shop().Create("MINE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	_, err := w.together("k", order100, tier)
	w.ok(err)
	w.ok(w.customers.AwaitViews(t.Context()))
	list, err := w.vouchers.Vouchers(t.Context(), w.c, VoucherQuery{Page: Page{Limit: 10}})
	w.ok(err)
	if list.Total != 1 || len(list.Data) != 1 || list.Data[0].Code != "MINE" {
		t.Errorf("vouchers: %+v", list)
	}
	_, err = w.vouchers.Voucher(t.Context(), w.c, tier)
	w.wants(err, wire.KeyNotFound)
	w.shop().Declined(tier, order100, wire.KeyNotFound) // named as a voucher
	_, err = w.vouchers.CreateVoucher(t.Context(), w.c, tier, bootstraptest.Decode[wire.VoucherCreate](t, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1}}`))
	w.wants(err, wire.KeyInvalidCode)
	_, err = w.vouchers.AddVoucher(t.Context(), w.c, "Autumn", "X", &wire.VoucherCreate{})
	w.wants(err, wire.KeyInvalidVoucher)
	_, err = w.bulk.Generate(t.Context(), w.c, "Autumn", 5, &wire.GenerateRequest{})
	w.wants(err, wire.KeyInvalidVoucher)
	w.tierIsNobodys(tier)
	events, err := w.events.Events(t.Context(), w.c, "", 50)
	w.ok(err)
	for _, e := range events.Data {
		if e.Data.Code == tier || e.Type == wire.EventRedemptionSucceeded && e.Data.TierID != tier {
			t.Errorf("event %+v", e)
		}
	}
}

// tierIsNobodys tries to treat the code of a tier of the campaign Autumn as a voucher, by its text
// and by the id of its place.
func (w *world) tierIsNobodys(tier string) {
	w.t.Helper()
	_, err := w.publishAs(w.c, `{"customer":{"source_id":"ann"},"campaign":"Autumn"}`)
	w.wants(err, wire.KeyInvalidVoucher)
	var l shard.Look
	ref := w.domain.RefByText(domain.ProjectOf(&w.c, w.core.Catalog.View()), []byte(tier))
	if ref.Lookup(&l); !l.View.Found {
		w.t.Fatal("the tier has no code")
	}
	for _, name := range []string{tier, w.domain.VoucherID(l.View.Slot, l.View.Ordinal)} {
		_, err = w.publishAs(w.c, fmt.Sprintf(`{"customer":{"source_id":"ann"},"voucher":%q}`, name))
		w.wants(err, wire.KeyNotFound)
		_, err = w.vouchers.UpdateVoucher(w.t.Context(), w.c, name, bootstraptest.Decode[wire.VoucherUpdate](w.t, `{"holder_id":"ann"}`))
		w.wants(err, wire.KeyNotFound)
		_, err = w.vouchers.SetVoucherEnabled(w.t.Context(), w.c, name, false)
		w.wants(err, wire.KeyNotFound)
		_, err = w.vouchers.ChangeBalance(w.t.Context(), w.c, name, bootstraptest.Decode[wire.BalanceChange](w.t, `{"amount":1}`))
		w.wants(err, wire.KeyNotFound)
		w.wants(w.vouchers.DeleteVoucher(w.t.Context(), w.c, name), wire.KeyNotFound)
		w.shop().Declined(name, order100, wire.KeyNotFound)
	}
	_, err = w.together("after", order100+`,"customer":{"source_id":"bob"}`, tier)
	w.ok(err)
}

// Without this an order gets the promotion without the code that was to go with it, or the other
// way round.
func TestTiersAndCodesTogether(t *testing.T) {
	w := newWorld(t, 1)
	tier := w.promotion("Autumn", "", off(1000, ""))[0].ID
	w.shop().TenPercent("Ten", "", "")
	w.shop().Add("Ten", "TEN", `{}`)
	w.shop().Create("GONE", `{"type":"DISCOUNT_VOUCHER","active":false,"discount":{"type":"AMOUNT","amount_off":100}}`)
	_, err := w.together("1", order100, tier, "GONE")
	w.wants(err, wire.KeyVoucherDisabled)
	if n := w.tier(tier).Summary.Redemptions.Total; n != 0 {
		t.Errorf("%d redemptions of a refused order", n)
	}
	out, err := w.together("2", order100, tier, "TEN")
	w.ok(err)
	if out.Order.TotalAppliedDiscountAmount != 1900 || len(out.Redemptions) != 2 ||
		out.Redemptions[0].PromotionTier.ID != tier || out.Redemptions[1].Voucher.Code != "TEN" {
		t.Errorf("together %+v", out)
	}
	all, err := w.orders.Rollbacks(t.Context(), w.shop().Keyed("3"), out.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	if len(all.Rollbacks) != 2 || w.tier(tier).Summary.Redemptions.Total != 0 {
		t.Errorf("rolled back %+v", all.Rollbacks)
	}
	some, err := w.together("4", order100+someWith, tier, "GONE")
	w.ok(err)
	if len(some.Redemptions) != 1 || some.Redemptions[0].PromotionTier.ID != tier || some.Inapplicable[0].ID != "GONE" {
		t.Errorf("in part %+v", some)
	}
	w.ok(w.campaigns.DeletePromotionTier(t.Context(), w.c, tier))
	_, err = w.together("5", order100, tier)
	w.wants(err, wire.KeyNotFound)
	part, err := w.together("6", order100+someWith, tier, "TEN")
	w.ok(err)
	if left := part.Inapplicable; len(left) != 1 || left[0].Object != wire.ObjectPromotionTier || left[0].Result.Error.ResourceType != wire.ObjectPromotionTier {
		t.Errorf("left out %+v", left)
	}
	old, err := w.orders.Redemption(t.Context(), w.c, some.Redemptions[0].ID)
	w.ok(err)
	if old.Redemption.PromotionTier.Name != "1000 off" {
		t.Errorf("after the deletion %+v", old.Redemption.PromotionTier)
	}
}

// Without this a crowd gets more of a promotion than its limit and its budget allow.
func TestPromotionLimitsUnderLoad(t *testing.T) {
	for range 3 {
		w := newWorld(t, 1)
		tiers := w.promotion("Autumn", `,"limits":[{"scope":"per_campaign","discount_amount":2500}]`,
			off(300, `,"limits":[{"scope":"per_code","redemptions":3}]`), off(500, `,"limits":[{"scope":"per_customer_per_code","redemptions":1}]`))
		first, second := tiers[0].ID, tiers[1].ID
		crowd := func(n int, id, customer string) (passed int) {
			var mu sync.Mutex
			var wg sync.WaitGroup
			for i := range n {
				wg.Go(func() {
					identity := strings.ReplaceAll(customer, "N", strconv.Itoa(i))
					_, err := w.together(id+identity+strconv.Itoa(i), order100+identity, id)
					mu.Lock()
					defer mu.Unlock()
					if err == nil {
						passed++
					} else if bootstraptest.KeyOf(err) != wire.KeyQuantityExceeded && bootstraptest.KeyOf(err) != wire.KeyBudgetExceeded {
						t.Errorf("refused with %v", err)
					}
				})
			}
			wg.Wait()
			return passed
		}
		same := `,"customer":{"source_id":"ann"}`
		if n := crowd(8, second, same); n != 1 {
			t.Errorf("one customer got it %d times", n)
		}
		if n := crowd(8, first, same); n != 3 {
			t.Errorf("three were allowed, and %d passed", n)
		}
		if n := crowd(8, second, `,"customer":{"source_id":"cN"}`); n != 2 { // 500 + 900 + 2 × 500 of 2500
			t.Errorf("the budget was for 2 more, and %d passed", n)
		}
		if offers := w.offered(same); len(offers) != 0 {
			t.Errorf("still offered: %+v", offers)
		}
	}
}

// Without this a tier that was switched off, or whose day is over, goes on giving.
func TestTiersFollowTheirChanges(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		id := w.promotion("Autumn", "", off(300, ""))[0].ID
		refusedAs := func(key string) {
			t.Helper()
			_, err := w.together("", order100, id)
			w.wants(err, key)
			if n := len(w.offered("")); n != 0 {
				t.Errorf("still offered")
			}
		}
		change := func(body string) {
			t.Helper()
			_, err := w.campaigns.UpdatePromotionTier(t.Context(), w.c, id, bootstraptest.Decode[wire.PromotionTierUpdate](t, body))
			w.ok(err)
		}
		_, err := w.campaigns.SetPromotionTierEnabled(t.Context(), w.c, id, false)
		w.ok(err)
		refusedAs(wire.KeyVoucherDisabled)
		if _, err = w.together("", order100, id); err.(*wire.Error).Details != "The promotion tier is disabled" {
			t.Error(err)
		}
		_, err = w.campaigns.SetPromotionTierEnabled(t.Context(), w.c, id, true)
		w.ok(err)
		change(`{"expiration_date":"2027-01-15T08:00:01Z","action":{"discount":{"type":"PERCENT","percent_off":5}}}`)
		out, err := w.together("", order100, id)
		w.ok(err)
		if got := out.Redemptions[0].Order.TotalAppliedDiscountAmount; got != 500 {
			t.Errorf("took off %d", got)
		}
		w.advance(1000)
		refusedAs(wire.KeyVoucherExpired)
		change(`{"expiration_date":null,"start_date":"2027-01-16T00:00:00Z"}`)
		refusedAs(wire.KeyVoucherNotActive)
		change(`{"start_date":null,"validity_hours":{"daily":[{"start_time":"09:00","expiration_time":"10:00"}]}}`)
		refusedAs(wire.KeyVoucherNotActiveNow)
		w.advance(3_600_000)
		if n := len(w.offered("")); n != 1 {
			t.Errorf("%d offers at nine", n)
		}
	})
}

// Without this a crash between the tier and the code that it counts with leaves a tier that
// nobody can use.
func TestATierWithoutItsCodeIsRepaired(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		whole := w.promotion("Autumn", "", off(300, ""))[0].ID
		was, _ := w.core.Catalog.View().DocumentByRef(w.c.Caller.Project, catalog.DocumentTier, whole)
		reply, err := w.core.Change(t.Context(), catalog.Header{NotAfter: w.core.NotAfter()},
			&catalog.PutDocument{Project: was.Project, Kind: was.Kind, Campaign: was.Campaign, Body: was.Body, Fence: catalog.CampaignFence})
		w.ok(err)
		w.ok(w.core.RaiseFence(t.Context(), &w.c, reply.Fence))
		if n := len(w.offered("")); n != 2 {
			t.Errorf("%d offers", n)
		}
		_, err = w.together("k", order100, w.core.Catalog.View().Document(reply.Ordinal).ID)
		w.ok(err)
	})
}
