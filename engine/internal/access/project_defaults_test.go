package access

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	tenOff          = `"discount":{"type":"AMOUNT","amount_off":1000}`
	theirDefaults   = `{"defaults":"voucherify"}`
	anOrder         = `,"order":{"amount":20000}`
	byAnn, byFriend = anOrder + `,"customer":{"source_id":"ann"}`, anOrder + `,"customer":{"source_id":"friend"}`
)

func (w *world) setProject(body string) *wire.Project {
	w.Helper()
	p, err := w.access.UpdateProject(w.Context(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](w, body))
	w.OK(err)
	return p
}

// together redeems codes by one request, and wants so many of them redeemed and so much left to pay.
func (w *world) together(order string, codes []string, redeemed int, left int64) {
	w.Helper()
	var named []string
	for _, code := range codes {
		named = append(named, fmt.Sprintf(`{"object":"voucher","id":%q}`, code))
	}
	var req wire.RedeemRequest
	var out wire.RedeemResponse
	w.OK(req.Decode([]byte(`{"order":` + order + `,"redeemables":[` + strings.Join(named, ",") + `]}`)))
	w.OK(w.Redemption.Redeem(w.Context(), w.Call, &req, &out))
	if len(out.Redemptions) != redeemed || len(out.Skipped) != len(codes)-redeemed || out.Order.TotalAmount != left {
		w.Errorf("%d redeemed, %d skipped and %d to pay; want %d of %d and %d", len(out.Redemptions), len(out.Skipped), out.Order.TotalAmount, redeemed, len(codes), left)
	}
}

// Without it a shop that moves over gives eight discounts where it gave five, or one that stays loses its own limits.
func TestCodeCountFollowsDefaults(t *testing.T) {
	w := newWorld(t, 1)
	var codes []string
	for i := range 8 {
		codes = append(codes, w.Create(fmt.Sprint("TEN-", i), `{`+tenOff+`,"redemption":{"quantity":null}}`).Code)
	}
	spring := []string{"SPRING-1", "SPRING-2"}
	for _, code := range spring {
		w.Create(code, `{`+tenOff+`,"category":"spring","redemption":{"quantity":null}}`)
	}
	const order = `{"amount":20000}`
	w.together(order, codes, 8, 12000)
	w.together(order, spring, 2, 18000)
	if p := w.setProject(theirDefaults); p.Defaults != wire.DefaultsVoucherify || p.StackingRules.ApplicableLimit != 5 {
		t.Errorf("after the change: %+v", p)
	}
	w.together(order, codes, 5, 15000)
	w.together(order, spring, 1, 19000)
	w.setProject(`{"stacking_rules":{"applicable_redeemables_limit":7}}`)
	w.together(order, codes, 7, 13000)
	w.setProject(`{"defaults":"2027-01"}`)
	w.together(order, codes, 7, 13000)
	w.together(order, spring, 2, 18000)
}

// Without it a campaign is dead after one order, or the switch makes single codes good for ever.
func TestUsageLimitFollowsDefaults(t *testing.T) {
	w := newWorld(t, 1)
	issue := func(name, limit string) []string {
		w.Add(w.Campaign(`{"name":"`+name+`","voucher":{"type":"DISCOUNT_VOUCHER",`+tenOff+limit+`}}`).ID, name+"-OF", `{}`)
		w.Create(name+"-ALONE", `{`+tenOff+limit+`}`)
		return []string{name + "-OF", name + "-ALONE"}
	}
	once := issue("BEFORE", "")
	w.setProject(theirDefaults)
	once = append(once, issue("SAID", `,"redemption":{"quantity":1}`)...)
	w.Add("SAID", "SAID-LATER", `{}`)
	for _, code := range append(once, "SAID-LATER") {
		w.Redeem(code, byAnn)
		w.Declined(code, byFriend, wire.KeyQuantityExceeded)
	}
	for _, code := range issue("SILENT", "") {
		w.Redeem(code, byAnn)
		w.Redeem(code, byFriend)
	}
}

// Without it a gift card cannot be given away, or one that is for its holder only can.
func TestAssignedCodeEligibility(t *testing.T) {
	w := newWorld(t, 1)
	rule, err := w.Campaigns.CreateValidationRule(w.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w,
		`{"rules":{"1":{"name":"publication.redeemable_by_linked_customer","conditions":{"$is":[true]}}}}`))
	w.OK(err)
	const card = `"type":"GIFT_VOUCHER","gift":{"amount":900000}`
	w.Create("FREE", `{`+card+`}`)
	w.Create("OWN", `{`+card+`,"holder_only":true}`)
	w.Add(w.Campaign(`{"name":"Bound","voucher":{`+card+`,"holder_only":true}}`).ID, "BOUND", `{}`)
	w.Add(w.Campaign(`{"name":"Ruled","validation_rules":["`+rule.ID+`"],"voucher":{`+card+`}}`).ID, "RULED", `{}`)
	for _, code := range []string{"FREE", "OWN", "BOUND", "RULED"} {
		_, err := publications.New(w.Base).Publish(w.Context(), w.Call, bootstraptest.Decode[wire.PublicationCreate](w, `{"voucher":"`+code+`","customer":{"source_id":"ann"}}`))
		w.OK(err)
	}
	w.Declined("FREE", byFriend, wire.KeyCustomerRulesViolated)

	w.setProject(theirDefaults)
	w.Redeem("FREE", byFriend)
	w.Redeem("FREE", anOrder)
	w.Redeem("FREE", byFriend+`,"session":{"type":"LOCK","key":"cart"}`) // the long form of the command
	w.Ledger("FREE", 840000)
	for _, code := range []string{"OWN", "BOUND", "RULED"} {
		for _, who := range []string{byFriend, anOrder} {
			if _, err := w.Try("", code, who); err == nil {
				t.Errorf("%s was redeemed with %s", code, who)
			}
		}
		w.Redeem(code, byAnn)
		w.Ledger(code, 880000)
	}
	w.Close()
	w.Open()
	w.begin()
	w.Ledger("FREE", 840000) // the log is decided in the same way once more

	w.setProject(`{"defaults":"2027-01"}`)
	w.Declined("FREE", byFriend, wire.KeyCustomerRulesViolated)
	w.Declined("FREE", anOrder, wire.KeyMissingCustomer)
}

// Without it the switch forgets codes without effect, or takes with it what keeps an order from paying twice.
func TestNoEffectCodesAndCardsFollowDefaults(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", `{`+tenOff+`,"redemption":{"quantity":null}}`)
	w.Create("CARD", `{"gift":{"amount":50000}}`)
	const nothing = `,"order":{"amount":0}`
	w.Declined("TEN", nothing, wire.KeyNoEffect)
	w.setProject(theirDefaults)
	w.Redeem("TEN", nothing)

	w.together(`{"source_id":"o-1","amount":5000}`, []string{"CARD", "TEN"}, 2, 0)
	w.Ledger("CARD", 46000)
	for range 2 {
		w.Redeem("CARD", `,"order":{"source_id":"o-2","amount":3000}`)
	}
	w.Ledger("CARD", 43000)

	rule := func(body, want string) {
		t.Helper()
		if got := w.setProject(body).StackingRules.NoEffectRule; got != want {
			t.Errorf("%s: %s, want %s", body, got, want)
		}
	}
	rule(`{"stacking_rules":{"redeemables_no_effect_rule":"SKIP"}}`, wire.NoEffectSkip)
	rule(theirDefaults, wire.NoEffectSkip) // no change
	rule(`{"stacking_rules":null}`, wire.NoEffectRedeem)
	rule(`{"defaults":"2027-01"}`, wire.NoEffectSkip)
	rule(`{"defaults":"voucherify","stacking_rules":{"redeemables_no_effect_rule":"SKIP"}}`, wire.NoEffectSkip)
}

// Without it a program that sets projects up for Voucherify gets other defaults in each of them.
func TestNewProjectsHaveTheDefaultsOfTheFirst(t *testing.T) {
	w := newWorld(t, 1)
	f := func(body, want, noEffect string) {
		t.Helper()
		made, err := w.access.CreateProject(w.Context(), w.Call, bootstraptest.Decode[wire.ManagedProjectPut](w, body))
		w.OK(err)
		p, _ := w.Core.Catalog.View().ProjectByRef(made.ID)
		if made.Defaults != want || p.Stacking.NoEffect != noEffect {
			t.Errorf("%s: %s with %s, want %s with %s", body, made.Defaults, p.Stacking.NoEffect, want, noEffect)
		}
	}
	f(`{"name":"a"}`, wire.Defaults202701, wire.NoEffectSkip)
	f(`{"name":"b","defaults":"voucherify"}`, wire.DefaultsVoucherify, wire.NoEffectRedeem)
	w.setProject(theirDefaults)
	f(`{"name":"c"}`, wire.DefaultsVoucherify, wire.NoEffectRedeem)
	f(`{"name":"d","defaults":"2027-01"}`, wire.Defaults202701, wire.NoEffectSkip)
}

// Without it a client of Voucherify never offers a code for everybody, or a till learns codes that it may not list.
func TestUnassignedCodeQualification(t *testing.T) {
	w := newWorld(t, 1)
	ann := w.Customer(`{"source_id":"ann"}`)
	for _, code := range []string{"OPEN", "GONE"} {
		w.Create(code, `{`+tenOff+`}`)
	}
	w.Create("ANNS", `{`+tenOff+`,"holder_id":"`+ann.ID+`"}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	w.Add(w.TenPercent("Spring", "", "").ID, "SPRING", `{}`)
	w.OK(w.Vouchers.DeleteVoucher(t.Context(), w.Call, "GONE"))
	w.OK(w.Customers.AwaitViews(t.Context())) // codes are offered as lists know them
	f := func(c core.Call, more string, want ...string) {
		t.Helper()
		var req wire.QualificationRequest
		w.OK(req.Decode([]byte(`{"order":{"amount":5000}` + more + `}`)))
		found, err := w.Qualification.Qualify(t.Context(), c, &req)
		w.OK(err)
		var got []string
		for _, item := range found.Redeemables.Data {
			if item.Object == wire.ObjectVoucher {
				got = append(got, item.ID)
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s: offered %v, want %v", more, got, want)
		}
	}
	f(w.Call, "")
	w.setProject(theirDefaults)
	f(w.Call, "", "OPEN")
	f(w.Call, `,"customer":{"source_id":"ann"}`, "ANNS", "OPEN")
	f(w.Call, `,"customer":{"source_id":"ann"},"scenario":"CUSTOMER_WALLET"`, "ANNS")
	till := w.Call
	till.Caller.Limits = staff.KeyLimits(staff.Checkout, nil)
	f(till, "")
}

// Without this a shop believes that its project counts in euros now, and its amounts are taken for dollars.
func TestProjectCreationSettingsAreFixed(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"TEA","price":500}`)
	was := w.setProject(`{}`)
	w.setProject(`{"currency":"` + was.Currency + `","case_sensitive":false}`)
	for _, body := range []string{`{"currency":"HUF"}`, `{"case_sensitive":true}`} {
		_, err := w.access.UpdateProject(w.Context(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](w, body))
		w.Wants(err, wire.KeyNotSupported)
	}
}

func TestVoucherifyDefaultsWaitForTheUpgrade(t *testing.T) {
	w := &world{World: bootstraptest.New(t, 1, bootstraptest.Older(catalog.Format8))}
	w.begin()

	_, err := w.access.UpdateProject(t.Context(), w.Call, bootstraptest.Decode[wire.ProjectUpdate](t, `{"defaults":"voucherify"}`))
	w.Wants(err, wire.KeyUnavailable)
}
