//go:build e2e

package test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// Without this each feature of an offer may pass its own tests, and a promotion team still not
// get through its month: an offer that does not go together with another one, a budget that is
// not counted, a refusal without a reason.
func TestMonthOfAPromotionTeam(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir())
	r := record(s)
	transport := &http.Transport{MaxIdleConnsPerHost: monthCallers}
	t.Cleanup(transport.CloseIdleConnections)
	m := &month{surface: &surface{T: t, ctx: t.Context(), url: r.proxy.URL, raw: &http.Client{Transport: transport, Timeout: waitMax},
		c: clientOf(t, r.proxy.URL, transport, client.Retry{Attempts: 1})}, direct: clientOf(t, s.url, transport, client.Retry{Attempts: 1})}
	m.sellShoes()
	m.welcomeNewCustomers()
	m.shipForFreeOnWeekends()
	m.giveTheCheapestPair()
	m.writeToTheClub()
	m.rewardReferrers()
	m.payWithEverything()
	m.lookBack()
}

const (
	monthCallers = 16
	clubMembers  = 5000
)

// month is what the team has made so far. Orders come from the shop.
type month struct {
	*surface
	direct *client.Client // without the recorder, for what is done thousands of times

	weekend, pairs string // the tiers
	codes          [clubMembers]string
}

// ask sends JSON and requires success.
func (m *month) ask(path, body string) string {
	m.Helper()
	status, answer := m.send(http.MethodPost, path, "application/json", body)
	if status >= 300 {
		m.Fatalf("POST %s %s: %d %s", path, body, status, answer)
	}
	return answer
}

// made is what an answer says of a new object.
func made[T any](m *month, path, body string) (out T) {
	m.Helper()
	m.ok(json.Unmarshal([]byte(m.ask(path, body)), &out))
	return out
}

// tier makes a promotion of one tier and returns its id.
func (m *month) tier(campaign string) string {
	m.Helper()
	return made[wire.Campaign](m, "/v1/campaigns", campaign).Promotion.Tiers[0].ID
}

func (m *month) sellShoes() {
	for product, price := range map[string]int{"boot": 600_000, "clog": 400_000, "flip-flop": 200_000} {
		m.ask("/v1/products", fmt.Sprintf(`{"source_id":%q,"name":%[1]q,"price":%d,"metadata":{"category":"shoes"}}`, product, price))
	}
	m.ask("/v1/products", `{"source_id":"sock","name":"sock","price":1000,"metadata":{"category":"socks"}}`)
	m.ask("/v1/product-collections", `{"name":"Shoes","type":"AUTO_UPDATE","filter":{"metadata.category":{"conditions":{"$is":["shoes"]}}}}`)
}

// cart is an order of one of each product. The shop knows their prices, and so does the server.
func cart(products ...string) *wire.Order {
	o := &wire.Order{}
	for _, p := range products {
		o.Items = append(o.Items, wire.OrderItem{SourceID: p, RelatedObject: "product", Quantity: wire.Some[int64](1)})
	}
	return o
}

func of(amount int64) *wire.Order { return &wire.Order{Amount: wire.Some(amount)} }

// refusedWith requires a key and the words that the customer reads.
func (m *month) refusedWith(err error, key, details string) {
	m.Helper()
	m.refused(err, key)
	if err != nil && !strings.Contains(err.Error(), details) {
		m.Errorf("got %v, want %q", err, details)
	}
}

// welcomeNewCustomers: 10.00 off the first order, from 50.00 on.
func (m *month) welcomeNewCustomers() {
	rule := made[wire.ValidationRule](m, "/v1/validation-rules", `{"name":"New customers, from 50.00 on","rules":{
		"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]},"error":{"message":"From 50.00 on"}},
		"2":{"name":"customer.first_order","conditions":{"$is":[true]},"error":{"message":"For your first order"}}}}`)
	m.ask("/v1/campaigns", `{"name":"Welcome","type":"STANDALONE","validation_rules":["`+rule.ID+`"],
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000},"redemption":{"quantity":null}}}`)
	m.ask("/v1/campaigns/Welcome/vouchers/HELLO", "")

	_, err := m.c.RedeemCode(m.ctx, "HELLO", "nina", of(4999))
	m.refusedWith(err, wire.KeyOrderRulesViolated, "From 50.00 on")
	got, err := m.c.RedeemCode(m.ctx, "hello", "nina", of(5000))
	m.ok(err)
	if got.Order.TotalAmount != 4000 {
		m.Errorf("welcomed with %+v", got.Order)
	}
	_, err = m.c.RedeemCode(m.ctx, "HELLO", "nina", of(9000))
	m.refusedWith(err, wire.KeyCustomerRulesViolated, "For your first order")
}

// shipForFreeOnWeekends needs no code. The shop asks at each change of the cart.
func (m *month) shipForFreeOnWeekends() {
	m.weekend = m.tier(`{"name":"Weekend","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"Free shipping","validity_day_of_week":[0,6],
		"action":{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}}}]}}`)
	f := func(now string, want bool) {
		m.Helper()
		found, err := m.c.ValidatePromotions(m.ctx, &wire.ValidateRequest{Order: cart("sock"), Now: instant(m.T, now)})
		m.ok(err)
		if free := len(found.Promotions) == 1 && found.Promotions[0].ID == m.weekend && found.Promotions[0].Discount.Product.Name == "Shipping"; free != want {
			m.Errorf("%s: %+v", now, found.Promotions)
		}
	}
	f("2030-06-07T23:59:59.999Z", false) // a Friday
	f("2030-06-08T00:00:00Z", true)
	f("2030-06-09T23:59:59.999Z", true)
	f("2030-06-10T00:00:00Z", false)
}

// giveTheCheapestPair: buy two pairs, the cheaper one is free, until 10,000.00 are given away.
func (m *month) giveTheCheapestPair() {
	m.pairs = m.tier(`{"name":"Two pairs","campaign_type":"PROMOTION","limits":[{"scope":"per_campaign","discount_amount":1000000}],
		"promotion":{"tiers":[{"name":"Cheapest free","action":{"discount":{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST",
		"aggregated_quantity_limit":1,"applicable_to":[{"object":"products_collection","id":"Shoes"}],
		"buy":{"quantity":2,"of":[{"object":"products_collection","id":"Shoes"}]}}}}]}}`)
	buy := func(products ...string) (int64, error) {
		got, err := m.c.Redeem(m.ctx, &wire.RedeemRequest{Order: cart(products...), Redeemables: []wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: m.pairs}}})
		if err != nil {
			return 0, err
		}
		return got.Order.TotalAppliedDiscountAmount, nil
	}
	gives := func(want int64, products ...string) {
		m.Helper()
		if off, err := buy(products...); err != nil || off != want {
			m.Errorf("%v: %d off, %v, want %d", products, off, err, want)
		}
	}
	gives(400_000, "boot", "sock", "clog")
	gives(400_000, "clog", "boot")
	_, err := buy("boot", "clog")
	m.refusedWith(err, wire.KeyBudgetExceeded, "800000 of 1000000")
}

// writeToTheClub gives each of 5,000 members a code that nobody else can use.
func (m *month) writeToTheClub() {
	m.ask("/v1/segments", `{"name":"Club","type":"auto-update","filter":{"metadata.club":{"conditions":{"$is":[true]}}}}`)
	rule := made[wire.ValidationRule](m, "/v1/validation-rules", `{"name":"Club","rules":{"1":{"name":"customer.segment","conditions":{"$is":["Club"]},"error":{"message":"For the club"}}}}`)
	m.ask("/v1/campaigns", `{"name":"Letter","join_once":true,"validation_rules":["`+rule.ID+`"],
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}}`)
	m.job(m.c.Generate(m.ctx, "Letter", clubMembers, nil))(clubMembers, 0)

	var all sync.WaitGroup
	next := make(chan int)
	for range monthCallers {
		all.Go(func() {
			for i := range next {
				got, err := m.direct.Publish(m.ctx, &wire.PublicationCreate{Campaign: &wire.PublishedCampaign{Name: "Letter"},
					Customer: &wire.Customer{SourceID: member(i), Metadata: wire.Raw(`{"club":true}`)}})
				if err != nil {
					m.Errorf("%s: %v", member(i), err)
					continue
				}
				m.codes[i] = got.Voucher.Code
			}
		})
	}
	for i := range clubMembers {
		next <- i
	}
	close(next)
	all.Wait()
	if m.Failed() {
		m.FailNow()
	}
	whose := map[string]int{}
	for i, code := range m.codes {
		if other, twice := whose[code]; twice {
			m.Errorf("%s and %s have the same code", member(i), member(other))
		}
		whose[code] = i
	}
	_, err := m.c.Publish(m.ctx, &wire.PublicationCreate{Campaign: &wire.PublishedCampaign{Name: "Letter"}, Customer: &wire.Customer{SourceID: "late"}})
	m.refused(err, wire.KeyNoVoucherSuitableForPublishing)
	_, err = m.c.RedeemCode(m.ctx, m.codes[7], member(8), of(5000))
	m.refused(err, wire.KeyCustomerRulesViolated)
}

func member(i int) string { return fmt.Sprintf("member-%d", i) }

// rewardReferrers: a member brings a friend, who gets 10 % off, and has 5.00 on a card for it.
func (m *month) rewardReferrers() {
	m.ask("/v1/campaigns", `{"name":"Thank you","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":500}}}`)
	m.ask("/v1/campaigns", `{"name":"Friends","type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM","referral_program":{"referrer_reward":{"campaign":"Thank you"}},
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}}`)
	got, err := m.c.Publish(m.ctx, &wire.PublicationCreate{Campaign: &wire.PublishedCampaign{Name: "Friends"}, Customer: &wire.Customer{SourceID: member(3)}})
	m.ok(err)
	_, err = m.c.RedeemCode(m.ctx, got.Voucher.Code, member(3), of(5000))
	m.refused(err, wire.KeyReferrerNotPermittedToRedeem)
	_, err = m.c.RedeemCode(m.ctx, got.Voucher.Code, "friend", of(5000))
	m.ok(err)
	eventually(m, "the reward of the referrer", func() bool {
		list, err := m.c.Redeemables(m.ctx, member(3), client.Page{})
		m.ok(err)
		return slices.ContainsFunc(list.Data, func(h wire.HeldRedeemable) bool { return h.Redeemable.Voucher.Campaign == "Thank you" })
	})
}

// payWithEverything puts the promotion, a personal code and a gift card on one order: all of
// them or none.
func (m *month) payWithEverything() {
	m.ask("/v1/vouchers/CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	pay := func(i int) (*wire.RedeemResponse, error) {
		return m.c.Redeem(m.ctx, &wire.RedeemRequest{Order: cart("boot", "flip-flop"), Customer: &wire.Customer{SourceID: member(i)},
			Redeemables: []wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: m.pairs}, {Object: wire.ObjectVoucher, ID: m.codes[i]}, {Object: wire.ObjectVoucher, ID: "CARD"}}})
	}
	got, err := pay(1)
	m.ok(err)
	var off []int64
	for _, r := range got.Redemptions {
		off = append(off, r.Order.TotalAppliedDiscountAmount)
	}
	if want := []int64{200_000, 60_000, 10_000}; !slices.Equal(off, want) || got.Order.TotalAmount != 530_000 {
		m.Errorf("%v off, %d to pay", off, got.Order.TotalAmount)
	}
	_, err = pay(2)
	m.refusedWith(err, wire.KeyBudgetExceeded, "1000000 of 1000000")
	left, err := m.c.RedeemCode(m.ctx, m.codes[2], member(2), of(5000)) // the order that was refused took nothing
	m.ok(err)
	if left.Order.TotalAmount != 4500 {
		m.Errorf("%+v", left.Order)
	}
}

// lookBack is the end of the month: what was given, what was refused and why, and the file.
func (m *month) lookBack() {
	f := func(campaign string, redemptions, off int64) {
		m.Helper()
		eventually(m, "the counts of "+campaign, func() bool {
			sum, err := m.c.CampaignSummary(m.ctx, campaign)
			m.ok(err)
			return sum.Redemptions.Succeeded == redemptions && sum.Redemptions.DiscountAmount == off
		})
	}
	f("Welcome", 1, 1000)
	f("Two pairs", 3, 1_000_000)
	f("Letter", 2, 60_500)

	refused, err := m.c.RefusalCounts(m.ctx, client.RefusalCountQuery{Operation: wire.OperationRedemption})
	m.ok(err)
	why := map[string]int64{}
	for _, r := range refused.Data {
		why[r.Key] += r.Count
	}
	if want := map[string]int64{wire.KeyOrderRulesViolated: 1, wire.KeyCustomerRulesViolated: 2, wire.KeyBudgetExceeded: 2, wire.KeyReferrerNotPermittedToRedeem: 1}; !maps.Equal(why, want) {
		m.Errorf("refused %v, want %v", why, want)
	}

	export := made[wire.Export](m, "/v1/exports", `{"exported_object":"voucher","parameters":{"fields":["code","customer_source_id"],"filters":{"campaign":{"conditions":{"$is":["Letter"]}}}}}`)
	done, err := m.c.WaitExport(m.ctx, export.ID)
	m.ok(err)
	var file bytes.Buffer
	m.ok(m.c.Download(m.ctx, done, &file))
	if rows := strings.Count(file.String(), "\n") - 1; rows != clubMembers || !strings.Contains(file.String(), m.codes[1]+","+member(1)+"\n") {
		m.Errorf("%d codes in the file", rows)
	}
}
