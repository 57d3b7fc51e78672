//go:build e2e

package test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
)

// Without these an application that works with Voucherify's API meets a refusal, or reads a
// field that is not there: a cart without a discount, or an order whose code is never used up.
// Each test is what one kind of application sends, in its order, and what it reads.
func TestApplications(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir())
	r := record(s)
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	for _, app := range []struct {
		name string
		play func(*application)
	}{
		{"a code typed into a cart with prices as text", playTypedCode},
		{"codes stacked on the best promotion", playStackOnPromotion},
		{"rewards by the value of the cart", playRewards},
		{"how much is missing for a promotion", playUpsell},
		{"a till", playTill},
		{"a cart that is kept in another system", playForeignCart},
		{"a gift card that pays a part", playGiftPayment},
		{"a checkout that writes decimals", playDecimals},
		{"twelve codes for a visitor", playVisitor},
		{"customers of a demo shop", playDemoShop},
	} {
		t.Run(app.name, func(t *testing.T) {
			app.play(&application{&surface{T: t, ctx: t.Context(), url: r.proxy.URL, raw: &http.Client{Transport: transport, Timeout: waitMax},
				c: clientOf(t, r.proxy.URL, transport, client.Retry{Attempts: 1})}})
		})
	}
}

type application struct{ *surface }

// answer is JSON that an application reads by paths such as "redeemables.0.id".
type answer struct {
	a     *application
	about string
	value any
}

// call requires success: applications take a refusal for an accident.
func (a *application) call(method, path, body string) answer {
	a.Helper()
	status, text := a.send(method, path, "application/json", body)
	if status >= 300 {
		a.Fatalf("%s %s %s: %d %s", method, path, body, status, text)
	}
	out := answer{a: a, about: method + " " + path + ": " + text}
	if text != "" {
		in := json.NewDecoder(strings.NewReader(text))
		in.UseNumber()
		a.ok(in.Decode(&out.value))
	}
	return out
}

func (a *application) post(path, body string) answer {
	a.Helper()
	return a.call(http.MethodPost, path, body)
}
func (a *application) get(path string) answer { a.Helper(); return a.call(http.MethodGet, path, "") }

// at returns what stands at a path, and whether there is something.
func (r answer) at(path string) (any, bool) {
	v := r.value
	for _, name := range strings.Split(path, ".") {
		there := false
		switch in := v.(type) {
		case map[string]any:
			v, there = in[name]
		case []any:
			i, err := strconv.Atoi(name)
			if there = err == nil && i < len(in); there {
				v = in[i]
			}
		}
		if !there {
			return nil, false
		}
	}
	return v, true
}

// is requires values: path, value, path, value, …
func (r answer) is(pairs ...any) answer {
	r.a.Helper()
	for i := 0; i < len(pairs); i += 2 {
		path := pairs[i].(string)
		if got, there := r.at(path); !there || fmt.Sprint(got) != fmt.Sprint(pairs[i+1]) {
			r.a.Errorf("%s is %v, want %v\n%s", path, got, pairs[i+1], r.about)
		}
	}
	return r
}

// has requires that fields are there and not null.
func (r answer) has(paths ...string) answer {
	r.a.Helper()
	for _, path := range paths {
		if v, _ := r.at(path); v == nil {
			r.a.Errorf("no %s\n%s", path, r.about)
		}
	}
	return r
}

// lacks requires that fields are absent: some shops ask whether a field exists.
func (r answer) lacks(paths ...string) answer {
	r.a.Helper()
	for _, path := range paths {
		if v, there := r.at(path); there {
			r.a.Errorf("%s is there: %v\n%s", path, v, r.about)
		}
	}
	return r
}

// text is a value that goes into the next request.
func (r answer) text(path string) string {
	r.a.Helper()
	r.has(path)
	v, _ := r.at(path)
	return fmt.Sprint(v)
}

// voucher makes a code of a campaign that has its name in small letters.
func (a *application) code(code, voucher string) {
	a.Helper()
	campaign := strings.ToLower(code)
	a.post("/v1/campaigns", `{"name":"`+campaign+`","voucher":`+voucher+`}`)
	a.post("/v1/campaigns/"+campaign+"/vouchers/"+code, "{}")
}

const fiveOff = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}`

// playTypedCode: the order is text in minor units, its lines are text in major units. Without
// any customer, and later one without an id.
func playTypedCode(a *application) {
	a.get("/v1/vouchers").has("vouchers")
	a.code("TYPED", fiveOff)
	const order = `"order":{"amount":"13785.00","items":[{"sku_id":"BlueJeans","price":"26.99","quantity":"5"},{"sku_id":"Cap","price":"2.90","quantity":1}]}`
	a.post("/v1/vouchers/TYPED/validate", "{"+order+"}").is("valid", true, "discount.type", "AMOUNT", "order.total_discount_amount", 500,
		"campaign", "typed", "code", "TYPED", "order.items.0.price", 2699)
	a.post("/v1/vouchers/TYPED/redemption", `{"customer":{"name":"Tina","email":"tina@example.com"},`+order+"}").is("result", "SUCCESS",
		"voucher.discount.amount_off", 500, "voucher.campaign", "typed", "voucher.code", "TYPED")

	a.code("FREE SHIPPING", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"UNIT","unit_off":1.0,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}}`)
	a.post("/v1/vouchers/FREE%20SHIPPING/validate", "{"+order+"}").is("valid", true, "discount.product.name", "Shipping")
	a.post("/v1/vouchers/TYPED/validate", "{}").is("valid", true, "discount.amount_off", 500, "campaign", "typed", "code", "TYPED")
	a.post("/v1/vouchers/TYPED/redemption", "{}").is("result", "SUCCESS", "voucher.discount.amount_off", 500)
	a.post("/v1/vouchers/NOBODYS/validate", "{"+order+"}").is("valid", false)
}

func (a *application) promotion(name string, tiers ...string) {
	a.Helper()
	a.post("/v1/campaigns", `{"name":"`+name+`","campaign_type":"PROMOTION","promotion":{"tiers":[`+strings.Join(tiers, ",")+`]}}`)
}

func tierOff(name, banner string, off int) string {
	return fmt.Sprintf(`{"name":%q,"banner":%q,"action":{"discount":{"type":"AMOUNT","amount_off":%d}}}`, name, banner, off)
}

// stop ends the promotions of a story, so that the next one begins without any.
func (a *application) stop(campaign string) {
	a.Helper()
	a.call(http.MethodDelete, "/v1/campaigns/"+campaign+"?force=true", "")
}

// sendsOwnFields selects the defaults that tolerate those, until restore is called.
func (a *application) sendsOwnFields() (restore func()) {
	a.Helper()
	a.call(http.MethodPut, "/v1/project", `{"defaults":"voucherify"}`)

	return func() { a.call(http.MethodPut, "/v1/project", `{"defaults":"2027-01"}`) }
}

// playStackOnPromotion: the shop adds up what each redeemable takes off, and leaves out what
// takes off nothing.
func playStackOnPromotion(a *application) {
	defer a.sendsOwnFields()()
	a.post("/v1/promotions/validation", `{"customer":{"id":"any text"},"order":{"amount":8000}}`).is("promotions", "[]")
	a.promotion("hot", tierOff("Hot Promotion 1", "", 100), tierOff("Hot Promotion 2", "", 300))
	defer a.stop("hot")
	offers := a.post("/v1/promotions/validation", `{"customer":{"source_id":"stan"},"order":{"amount":7284.999999999999}}`).is(
		"promotions.0.name", "Hot Promotion 2", "promotions.0.object", "promotion_tier", "promotions.0.discount.amount_off", 300,
		"promotions.0.applied_discount_amount", 300, "promotions.0.order.total_applied_discount_amount", 300)
	a.code("STACKED", fiveOff)
	body := `{"customer":{"source_id":"stan"},"order":{"amount":7284.999999999999},"redeemables":[
		{"object":"promotion_tier","id":"` + offers.text("promotions.0.id") + `","discount":300},{"object":"voucher","id":"Stacked","discount":null}]}`
	a.post("/v1/validations", body).is("valid", true, "redeemables.0.status", "APPLICABLE", "redeemables.0.object", "promotion_tier", "redeemables.1.id", "Stacked",
		"redeemables.0.order.total_applied_discount_amount", 300, "redeemables.1.order.total_applied_discount_amount", 500,
		"order.amount", 7285, "order.total_applied_discount_amount", 800)
	a.post("/v1/redemptions", body).is("parent_redemption.result", "SUCCESS")
	a.post("/v1/validations", `{"redeemables":[{"object":"voucher","id":"NO"}],"order":{"amount":100}}`).is("valid", false).has("redeemables.0.result.error.details")
}

// playRewards: lines are the shop's own objects, with an id that is a number and fields that
// nobody knows. All promotions are redeemed together, without the customer who was validated.
func playRewards(a *application) {
	defer a.sendsOwnFields()()
	a.promotion("rewards", tierOff("Reward Promotion 1", "1.00 off", 100), tierOff("Reward Promotion 2", "2.00 off", 200))
	defer a.stop("rewards")
	offers := a.post("/v1/promotions/validation", `{"customer":{"source_id":"rick"},"order":{"amount":"5398.00","items":[
		{"id":7,"productName":"Jeans","price":"26.99","quantity":2,"src":"jeans.png","description":"blue"}]}}`).is("promotions.0.hierarchy", 2, "promotions.1.banner", "1.00 off")
	a.post("/v1/redemptions", `{"order":{"amount":"5398.00"},"redeemables":[{"object":"promotion_tier","id":"`+offers.text("promotions.0.id")+`"},
		{"object":"promotion_tier","id":"`+offers.text("promotions.1.id")+`"}]}`).has("redemptions.1.id")
}

// playUpsell: a bar that shows how much more to buy. The limit is above what is documented, and
// the page reads the rule of each promotion.
func playUpsell(a *application) {
	const ask = `{"scenario":"AUDIENCE_ONLY","order":{"amount":1000},"options":{"filters":{"resource_type":{"conditions":{"$is":["promotion_tier"]}}},
		"limit":100,"expand":["validation_rules","redeemable"]}}`
	a.post("/v1/qualifications", ask).is("redeemables.data", "[]", "order.object", "order")
	rule := a.post("/v1/validation-rules", `{"name":"bar","rules":{"1":{"name":"order.amount","conditions":{"$more_than":[5000]}}}}`).text("id")
	a.post("/v1/campaigns", `{"name":"bar","campaign_type":"PROMOTION","validation_rules":["`+rule+`"],"promotion":{"tiers":[
		{"name":"Mug","banner":"A free mug","metadata":{"upsell":"true"},"action":{"discount":{"type":"AMOUNT","amount_off":700}}}]}}`)
	defer a.stop("bar")
	a.post("/v1/qualifications", ask).is("redeemables.data.0.banner", "A free mug", "redeemables.data.0.metadata.upsell", "true",
		"redeemables.data.0.validation_rules_assignments.data.0.rule_id", rule).has("redeemables.data.0.id", "redeemables.data.0.campaign_id")
	a.get("/v1/validation-rules/"+rule).is("rules.1.name", "order.amount", "rules.1.conditions.$more_than.0", 5000)
}

// playTill: prices have the tax on them, and a customer is known by the phone.
func playTill(a *application) {
	const phone = "+49 731 1234567"
	a.post("/v1/customers", `{"source_id":"`+phone+`","phone":"`+phone+`"}`)
	a.get("/v1/customers/+49%20731%201234567").is("object", "customer", "source_id", phone, "metadata", "map[]").has("id")
	a.get("/v1/vouchers?customer=unknown&campaign=till").is("vouchers", "[]")
	a.code("TILL", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	a.promotion("till offers", tierOff("Till", "5.00 off", 500))
	defer a.stop("till%20offers")
	const cart = `"customer":{"source_id":"` + phone + `"},"order":{"amount":931,"metadata":{"location_id":"shop-1"},"items":[{"product_id":"x","quantity":2,"price":465.45,"amount":930.9}]}`
	offers := a.post("/v1/promotions/validation", "{"+cart+"}").is("promotions.0.banner", "5.00 off", "promotions.0.name", "Till")
	a.post("/v1/promotions/validation", `{"order":{"amount":0,"items":[]}}`).has("promotions")
	a.post("/v1/qualifications", `{"scenario":"AUDIENCE_ONLY",`+cart+`,"options":{"expand":["redeemable"],"limit":10,"starting_after":""}}`).is(
		"redeemables.data.0.object", "promotion_tier", "redeemables.data.0.campaign_name", "till offers", "redeemables.has_more", false)
	redeemables := `"options":{"expand":["order"]},"redeemables":[{"object":"voucher","id":"Till","gift":{"credits":300}},{"object":"promotion_tier","id":"` + offers.text("promotions.0.id") + `"}]`
	a.post("/v1/validations", "{"+cart+","+redeemables+"}").is("redeemables.0.id", "Till", "redeemables.0.result.gift.credits", 300, "order.total_amount", 131)
	done := a.post("/v1/redemptions", "{"+cart+","+redeemables+"}")
	a.get("/v1/redemptions/"+done.text("redemptions.0.id")).is("voucher.campaign", "till", "voucher.code", "TILL", "amount", 300)
	a.get("/v1/redemptions/"+done.text("redemptions.1.id")).is("promotion_tier.id", offers.text("promotions.0.id"), "order.total_applied_discount_amount", 500).lacks("amount")
}

// playForeignCart: the cart keeps the key of a session, and an order that changes after it was
// paid is sent again.
func playForeignCart(a *application) {
	a.code("KEPT", fiveOff)
	const items = `"items":[{"source_id":"sku-1","related_object":"sku","quantity":1,"price":2000,"amount":2000,"product":{"override":true,"name":"Mug"},"sku":{"override":true,"sku":"Red","metadata":{}}}]`
	cart := `"customer":{},"order":{"source_id":"cart-1","customer":{},"amount":2000,"discount_amount":0,` + items + `}`
	first := a.post("/v1/validations", `{"session":{"type":"LOCK"},"redeemables":[{"object":"voucher","id":"Kept"}],`+cart+`}`).is("valid", true, "redeemables.0.id", "Kept",
		"redeemables.0.order.applied_discount_amount", 500, "order.total_applied_discount_amount", 500, "order.items.0.sku.source_id", "sku-1",
		"redeemables.0.applicable_to.data", "[]", "order.items.0.applied_discount_amount", 0).has("stacking_rules.redeemables_limit").lacks("inapplicable_redeemables")
	key := first.text("session.key")
	a.post("/v1/validations", `{"session":{"type":"LOCK","key":"`+key+`"},"redeemables":[{"object":"voucher","id":"Kept"},{"object":"voucher","id":"MISTYPED"}],`+cart+`}`).is(
		"valid", false, "redeemables.1.status", "INAPPLICABLE").has("redeemables.1.result.error.message").lacks("inapplicable_redeemables")
	a.post("/v1/validations", `{"session":{"type":"LOCK","key":"`+key+`"},"redeemables":[{"object":"voucher","id":"Kept"}],"order":{"amount":null,`+items+`}}`).is("order.amount", 2000)

	a.get("/v1/metadata-schemas").is("schemas", "[]")
	paid := `{"session":{"type":"LOCK","key":"` + key + `"},"redeemables":[{"object":"voucher","id":"Kept"}],
		"customer":{"source_id":"kim","name":"undefined undefined","email":null,"address":{}},"order":{"source_id":"order-1","amount":2000,"status":"PAID",` + items + `,"metadata":{}}}`
	done := a.post("/v1/redemptions", paid).is("redemptions.0.result", "SUCCESS", "redemptions.0.voucher.code", "KEPT")
	a.post("/v1/redemptions", strings.Replace(paid, "PAID", "FULFILLED", 1)).is("redemptions.0.id", done.text("redemptions.0.id"))
	a.call(http.MethodDelete, "/v1/vouchers/Kept/sessions/"+key, "")
}

// playGiftPayment: a payment provider for gift cards.
func playGiftPayment(a *application) {
	a.get("/v1/vouchers?limit=1").has("vouchers")
	a.code("PAYS", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	a.post("/v1/validations", `{"redeemables":[{"object":"voucher","id":"PAYS"}],"order":{"amount":8000}}`).is("valid", true, "redeemables.0.result.gift.balance", 5000)
	a.post("/v1/validations", `{"redeemables":[{"object":"voucher","id":"NONE"}],"order":{"amount":8000}}`).is("valid", false, "redeemables.0.result.error.key", "not_found",
		"redeemables.0.result.error.code", 404).has("redeemables.0.result.error.details", "redeemables.0.result.error.message")
	done := a.post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"PAYS","gift":{"credits":3000}}],"order":{"amount":8000}}`).is("redemptions.0.result", "SUCCESS")
	a.post("/v1/redemptions/"+done.text("redemptions.0.id")+"/rollback", "{}").is("result", "SUCCESS", "amount", 3000).has("id")
}

// playDecimals: a price times 100 in binary, quantities as a database holds them, and a slash at
// the end of the path.
func playDecimals(a *application) {
	a.code("DECIMAL", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10,"amount_limit":300}}`)
	const body = `{"customer":{"source_id":"dora@example.com","email":"dora@example.com","address":{"city":"Ulm","state":null},"metadata":{"group":1}},
		"order":{"amount":1998.9999999999998,"items":[{"sku_id":"s-1","quantity":1.0},{"sku_id":"s-2","quantity":"2.0000"}],"metadata":{"orderId":"100001"}}}`
	a.post("/v1/vouchers/DECIMAL/validate", body).is("valid", true, "code", "DECIMAL", "discount.type", "PERCENT", "discount.percent_off", 10, "discount.amount_limit", 300).lacks("gift")
	a.post("/v1/vouchers/DECIMAL/redemption/", body).is("result", "SUCCESS", "order.amount", 1999)
}

// playVisitor: a visitor gets codes of campaigns and tries them. A line that was taken out stays.
func playVisitor(a *application) {
	a.post("/v1/customers", `{"source_id":"vic"}`)
	a.post("/v1/campaigns", `{"name":"Visitors","type":"AUTO_UPDATE","voucher":`+fiveOff+`}`)
	got := a.post("/v1/vouchers/publish", `{"customer":{"source_id":"vic"},"campaign":"Visitors"}`).is("voucher.campaign", "Visitors", "voucher.type", "DISCOUNT_VOUCHER", "voucher.redemption.redeemed_quantity", 0)
	code := got.text("voucher.code")
	a.post("/v1/products", `{"name":"Mug","source_id":"mug","metadata":{"displayName":"Mug","price":12.5}}`)
	a.get("/v1/products").is("products.0.metadata.price", "12.5", "products.0.source_id", "mug")
	a.call(http.MethodPut, "/v1/customers/vic", `{"address":{"country":"Germany"},"metadata":{"tries":1}}`).is("metadata.tries", 1)
	a.post("/v1/vouchers/"+code+"/redemption", `{"customer":{"source_id":"vic","address":{"country":"Germany"},"metadata":{"tries":2}},
		"order":{"amount":3000,"items":[{"product_id":"prod_1","quantity":1},{"product_id":false,"quantity":0}]}}`).is("voucher.discount.amount_off", 500)
	id := a.get("/v1/customers/vic").text("id")
	eventually(a, "the redemption in the list", func() bool {
		_, there := a.get("/v1/redemptions?customer=" + id).at("redemptions.0.voucher.code")
		return there
	})
	a.post("/v1/vouchers/"+code+"/disable", "null").is("active", false)
	a.post("/v1/vouchers/"+code+"/enable", "null").is("active", true)
	a.stop("Visitors")
}

// playDemoShop: whole objects are sent back as they were read, and a page reads fields of
// customers without a look whether they are there.
func playDemoShop(a *application) {
	a.get("/v1/campaigns").has("campaigns.0.metadata")
	customer := a.post("/v1/customers", `{"source_id":"dan"}`).has("assets", "address", "metadata").is("summary.orders.total_amount", 0)
	a.post("/v1/campaigns", `{"name":"Demo","type":"AUTO_UPDATE","metadata":{"auto_publish":true},"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":2000}}}`).is("metadata.auto_publish", true)
	whole, err := json.Marshal(customer.value)
	a.ok(err)
	campaign, err := json.Marshal(a.get("/v1/campaigns/Demo").value)
	a.ok(err)
	code := a.post("/v1/publications", `{"customer":`+string(whole)+`,"campaign":`+string(campaign)+`}`).is("voucher.campaign", "Demo", "voucher.gift.amount", 2000).text("voucher.code")
	a.post("/v1/vouchers/"+code+"/validate", `{"customer":{"id":"`+customer.text("id")+`"},"order":{"amount":1000}}`).is("valid", true, "gift.balance", 2000).lacks("discount", "loyalty_card")
	a.post("/v1/vouchers/50%25OFF", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":50}}`).is("code", "50%OFF")
	a.post("/v1/vouchers/50%25OFF/validate", `{"order":{"amount":1000}}`).is("discount.percent_off", 50, "applicable_to.total", 0).lacks("gift")
	a.call(http.MethodPut, "/v1/customers/"+customer.text("id"), `{"email":"dan@example.com"}`).is("email", "dan@example.com")
	a.call(http.MethodPut, "/v1/customers/dan", string(whole)).is("source_id", "dan")
	a.call(http.MethodPut, "/v1/campaigns/Demo", string(campaign)).is("name", "Demo")
}
