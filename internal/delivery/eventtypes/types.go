package eventtypes

import (
	"crypto/rand"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Type is a type of event.
type Type struct {
	Name string
	When string // the trigger, as published in the event schemas
	// Always and Sometimes are the JSON names of required and optional data fields.
	Always, Sometimes []string
	// Example uses placeholder IDs.
	Example wire.EventData
}

// All returns every type of wire.EventTypes, in that order.
func All() []Type {
	all := make([]Type, 0, len(wire.EventTypes()))
	for _, name := range wire.EventTypes() {
		t, _ := Of(name)
		all = append(all, t)
	}
	return all
}

// Of returns the type with a name.
func Of(name string) (Type, bool) {
	i := slices.IndexFunc(table, func(t Type) bool { return t.Name == name })
	if i < 0 {
		return Type{}, false
	}
	return table[i], true
}

// Test returns a sample event with a unique ID, for testing a receiver.
func Test(t *Type, project string, now time.Time) wire.Event {
	return wire.Event{ID: coupon.PrefixEvent + "test_" + strings.ToLower(rand.Text()), Object: "event", ProjectID: project, Type: t.Name, Source: "API",
		Test: true, Data: t.Example, CreatedAt: wire.Time(now.UnixMilli())}
}

// Field lists shared by several types.
var (
	// Promotions have a tier instead of a code. Only cards have a balance.
	codeFields     = []string{"voucher_id", "code", "promotion_tier_id", "campaign_id", "customer_id", "balance", "currency", "debt", "debt_change"}
	orderFields    = []string{"order_id", "order_source_id", "customer_id", "past"}
	orderNumber    = []string{"order_source_id"}
	cardSaleFields = []string{"order_id", "card_number", "amount", "currency"}
	// Optional because the code may be deleted and the buyer erased.
	soldCodeFields = []string{"voucher_id", "code", "campaign_id", "customer_id", "order_source_id"}
	// Automated customer messages.
	messageFields     = []string{"customer_id", "channel", "stop_url"}
	messageCodeFields = []string{"voucher_id", "code", "campaign_id", "currency"}
)

const (
	exampleCode     = "EXAMPLE-10"
	exampleCard     = "EXAMPLE-CARD"
	exampleVoucher  = coupon.PrefixVoucher + "example"
	exampleCampaign = coupon.PrefixCampaign + "example"
	exampleCustomer = coupon.PrefixCustomer + "example"
	exampleOrder    = coupon.PrefixOrder + "example"
	exampleCurrency = "EUR"
	examplePage     = "https://codes.shop.example/gift-cards/example"
	exampleExpiry   = wire.Time(1_893_456_000_000) // 2030-01-01
)

// table has a row for each type, which docs/guides/webhooks.md lists, too.
var table = []Type{
	{Name: wire.EventRedemptionSucceeded, When: "a redemption succeeded. Sent once per code and, if there are several codes, once for the order without voucher_id",
		Always: []string{"redemption_id", "amount"}, Sometimes: slices.Concat(codeFields, orderFields), Example: redemptionExample("", 1000)},
	{Name: wire.EventRollbackSucceeded, When: "a redemption was rolled back",
		Always: []string{"rollback_id", "redemption_id", "amount"}, Sometimes: slices.Concat(codeFields, orderFields, []string{"refund_amount"}), Example: redemptionExample("example", 1000)},
	{Name: wire.EventGoodsReturned, When: "items were returned, or an amount was refunded without a return. Sent once for the order and once per affected code",
		Always: []string{"rollback_id", "redemption_id", "amount"}, Sometimes: slices.Concat(codeFields, orderFields, []string{"refund_amount", "fee", "store_credit_amount"}), Example: redemptionExample("example", 500)},

	{Name: wire.EventVoucherCreated, When: "a voucher was created", Sometimes: codeFields, Example: code},
	{Name: wire.EventVoucherUpdated, When: "a voucher was updated", Sometimes: codeFields, Example: code},
	{Name: wire.EventVoucherDeleted, When: "a voucher was deleted", Sometimes: codeFields, Example: code},
	{Name: wire.EventVoucherEnabled, When: "a voucher was enabled", Sometimes: codeFields, Example: code},
	{Name: wire.EventVoucherDisabled, When: "a voucher was disabled", Sometimes: codeFields, Example: code},
	{Name: wire.EventVoucherPublished, When: "a code was assigned to a customer", Always: []string{"publication_id"}, Sometimes: codeFields,
		Example: wire.EventData{VoucherID: exampleVoucher, Code: exampleCode, CampaignID: exampleCampaign, CustomerID: exampleCustomer, PublicationID: coupon.PrefixPublication + "example"}},
	{Name: wire.EventPublicationSucceeded, When: "several codes were assigned to a customer", Always: []string{"publication_id", "codes", "count"}, Sometimes: codeFields,
		Example: wire.EventData{Codes: []string{exampleCode, "EXAMPLE-20"}, Count: wire.Some[int64](2), CampaignID: exampleCampaign, CustomerID: exampleCustomer, PublicationID: coupon.PrefixPublication + "example"}},

	{Name: wire.EventGiftTransaction, When: "a gift card balance was adjusted manually or expired", Always: []string{"amount"}, Sometimes: slices.Concat(codeFields, orderNumber), Example: balanceExample(2500, exampleCurrency)},
	{Name: wire.EventLoyaltyTransaction, When: "loyalty points were adjusted manually or expired", Always: []string{"amount"}, Sometimes: slices.Concat(codeFields, orderNumber), Example: balanceExample(100, "")},
	{Name: wire.EventPendingAdded, When: "pending points were added", Always: []string{"amount"}, Sometimes: slices.Concat(codeFields, orderFields), Example: balanceExample(100, "")},
	{Name: wire.EventPendingUpdated, When: "pending points were adjusted", Always: []string{"amount"}, Sometimes: slices.Concat(codeFields, orderFields), Example: balanceExample(50, "")},
	{Name: wire.EventPendingActivated, When: "pending points were activated", Always: []string{"amount"}, Sometimes: slices.Concat(codeFields, orderFields), Example: balanceExample(100, "")},
	{Name: wire.EventPendingCanceled, When: "pending points were canceled", Always: []string{"amount"}, Sometimes: slices.Concat(codeFields, orderFields), Example: balanceExample(100, "")},

	{Name: wire.EventCampaignCreated, When: "a campaign was created", Always: []string{"campaign_id"}, Example: campaign},
	{Name: wire.EventCampaignUpdated, When: "a campaign was updated", Always: []string{"campaign_id"}, Example: campaign},
	{Name: wire.EventCampaignDeleted, When: "a campaign was deleted", Always: []string{"campaign_id"}, Example: campaign},
	{Name: wire.EventCampaignEnabled, When: "a campaign was enabled", Always: []string{"campaign_id"}, Example: campaign},
	{Name: wire.EventCampaignDisabled, When: "a campaign was disabled", Always: []string{"campaign_id"}, Example: campaign},
	{Name: wire.EventVouchersGenerated, When: "a job created a batch of up to 1,000 codes", Always: []string{"count"}, Sometimes: []string{"campaign_id", "async_action_id"},
		Example: wire.EventData{CampaignID: exampleCampaign, JobID: coupon.PrefixAsyncAction + "example", Count: wire.Some[int64](1000)}},

	{Name: wire.EventCustomerCreated, When: "a customer was created", Always: []string{"customer_id"}, Sometimes: []string{"source_id", "merged_ids"}, Example: customer},
	{Name: wire.EventCustomerUpdated, When: "a customer was updated, or other customers were merged into them", Always: []string{"customer_id"}, Sometimes: []string{"source_id", "merged_ids"}, Example: customer},
	{Name: wire.EventCustomerDeleted, When: "a customer was deleted", Always: []string{"customer_id"}, Example: wire.EventData{CustomerID: exampleCustomer}},
	{Name: wire.EventCustom, When: "a custom event was tracked with POST /v1/events", Always: []string{"customer_id", "event"}, Sometimes: []string{"campaign_id", "metadata"},
		Example: wire.EventData{CustomerID: exampleCustomer, Event: "newsletter.subscribed", Metadata: wire.Raw(`{"page":"/example"}`)}},

	{Name: wire.EventOrderCreated, When: "an order was created", Always: []string{"order_id", "amount", "currency"}, Sometimes: orderFields, Example: order},
	{Name: wire.EventOrderUpdated, When: "an order was updated, or changed after redemption", Always: []string{"amount", "currency"}, Sometimes: slices.Concat(codeFields, orderFields, []string{"redemption_id", "difference_due", "refund_amount"}), Example: order},
	{Name: wire.EventOrderPaid, When: "an order was paid", Always: []string{"order_id", "amount", "currency"}, Sometimes: orderFields, Example: order},
	{Name: wire.EventOrderCanceled, When: "an order was canceled", Always: []string{"order_id", "amount", "currency"}, Sometimes: slices.Concat(orderFields, []string{"refund_amount"}), Example: order},
	{Name: wire.EventSoldBeyondLimit, When: "a shop reported a sale that a code or gift card did not cover; amount is the excess and error is the reason",
		Always: []string{"order_source_id", "amount", "currency", "error"}, Sometimes: []string{"voucher_id", "code", "campaign_id"},
		Example: wire.EventData{VoucherID: exampleVoucher, Code: exampleCode, OrderSourceID: "17", Amount: wire.Some[int64](600), Currency: exampleCurrency, Error: wire.KeyQuantityExceeded}},
	{Name: wire.EventMessageRefused, When: "a command from a queue was rejected", Always: []string{"message_id", "command", "error"}, Sometimes: orderFields,
		Example: wire.EventData{MessageID: "example", Command: wire.CommandRedeem, OrderID: "17", Error: wire.KeyVoucherExpired}},

	{Name: wire.EventCardSold, When: "a paid order issued a gift card or activated a blank one. Also sent when the order is paid again and the card's balance is restored",
		Always: cardSaleFields, Sometimes: slices.Concat(soldCodeFields, []string{"page_url"}), Example: cardSaleExample(func(d *wire.EventData) { d.PageURL = examplePage })},
	{Name: wire.EventCardDue, When: "a sold gift card is due for delivery or was resent; metadata has the buyer's delivery details",
		Always: slices.Concat(cardSaleFields, []string{"channel", "page_url", "metadata"}), Sometimes: soldCodeFields, Example: cardSaleExample(func(d *wire.EventData) {
			d.Channel, d.PageURL, d.Metadata = wire.ChannelEvent, examplePage, wire.Raw(`{"email":"ann@customer.example","message":"Happy birthday!"}`)
		})},
	{Name: wire.EventCardEnded, When: "a gift card sale was canceled; amount is the unspent balance that was removed",
		Always: cardSaleFields, Sometimes: slices.Concat(soldCodeFields, []string{"spent_amount"}), Example: cardSaleExample(func(d *wire.EventData) { d.Amount = wire.Some[int64](2000) })},
	{Name: wire.EventCardFailed, When: "a paid gift card could not be issued",
		Always: slices.Concat(cardSaleFields, []string{"error"}), Sometimes: soldCodeFields, Example: cardSaleExample(func(d *wire.EventData) { d.Error = "This gift card has already been sold" })},
	{Name: wire.EventCanceledCardRefunded, When: "a refund went to a gift card whose sale was canceled; amount is the refund, and order_id the order that sold the card",
		Always: cardSaleFields, Sometimes: soldCodeFields, Example: cardSaleExample(func(d *wire.EventData) { d.Amount = wire.Some[int64](3000) })},
	{Name: wire.EventRewardOwed, When: "a referral was reversed after the referrer used the discount code it earned; another reward is withheld",
		Always:  []string{"voucher_id", "code", "campaign_id", "customer_id"},
		Example: wire.EventData{VoucherID: exampleVoucher, Code: exampleCode, CampaignID: exampleCampaign, CustomerID: exampleCustomer}},

	{Name: wire.EventBirthday, When: "a customer received a birthday code", Always: messageFields, Sometimes: messageCodeFields, Example: messageExample(nil)},
	{Name: wire.EventAfterOrder, When: "a customer received a code after an order", Always: slices.Concat(messageFields, []string{"order_id"}), Sometimes: slices.Concat(messageCodeFields, orderNumber),
		Example: messageExample(func(d *wire.EventData) { d.OrderID = exampleOrder })},
	{Name: wire.EventAbsence, When: "a customer received a code after a period without orders", Always: messageFields, Sometimes: messageCodeFields, Example: messageExample(nil)},
	{Name: wire.EventBalanceEnds, When: "a customer's gift card expires soon; amount is its balance", Always: slices.Concat(messageFields, []string{"ends_at", "amount"}), Sometimes: messageCodeFields,
		Example: messageExample(func(d *wire.EventData) {
			d.Code, d.EndsAt, d.Amount, d.Currency = exampleCard, exampleExpiry, wire.Some[int64](2500), exampleCurrency
		})},
	{Name: wire.EventPointsEnd, When: "a customer's points expire soon; amount is the number of points", Always: slices.Concat(messageFields, []string{"ends_at", "amount"}), Sometimes: messageCodeFields,
		Example: messageExample(func(d *wire.EventData) {
			d.Code, d.EndsAt, d.Amount = exampleCard, exampleExpiry, wire.Some[int64](100)
		})},
	{Name: wire.EventCodeEnds, When: "a customer's code expires soon and has uses left", Always: slices.Concat(messageFields, []string{"ends_at"}), Sometimes: messageCodeFields,
		Example: messageExample(func(d *wire.EventData) { d.EndsAt = exampleExpiry })},
	{Name: wire.EventBudget, When: "a campaign reached 50%, 80% or 100% of a campaign-wide limit; amount is the usage",
		Always: []string{"campaign_id", "channel", "percent", "amount", "limit", "measure"},
		Example: wire.EventData{CampaignID: exampleCampaign, Channel: wire.ChannelEvent, Percent: wire.Some[int64](80), Amount: wire.Some[int64](80500),
			Limit: wire.Some[int64](100000), Measure: wire.MeasureDiscountAmount}},
}

var (
	code     = wire.EventData{VoucherID: exampleVoucher, Code: exampleCode, CampaignID: exampleCampaign}
	campaign = wire.EventData{CampaignID: exampleCampaign}
	customer = wire.EventData{CustomerID: exampleCustomer, SourceID: "example"}
	order    = wire.EventData{OrderID: exampleOrder, CustomerID: exampleCustomer, Amount: wire.Some[int64](12000), Currency: exampleCurrency}
)

// redemptionExample returns example data for a redemption or rollback.
func redemptionExample(rollback string, amount int64) wire.EventData {
	d := code
	d.RedemptionID, d.OrderID, d.CustomerID = coupon.PrefixRedemption+"example", exampleOrder, exampleCustomer
	d.Amount, d.Currency = wire.Some(amount), exampleCurrency
	if rollback != "" {
		d.RollbackID = coupon.PrefixRollback + rollback
	}
	return d
}

func balanceExample(amount int64, currency string) wire.EventData {
	return wire.EventData{VoucherID: exampleVoucher, Code: exampleCard, CampaignID: exampleCampaign, CustomerID: exampleCustomer, Amount: wire.Some(amount), Balance: wire.Some(2 * amount), Currency: currency}
}

func cardSaleExample(change func(*wire.EventData)) wire.EventData {
	d := order
	d.VoucherID, d.Code, d.CampaignID = exampleVoucher, exampleCard, exampleCampaign
	d.CardNumber, d.Amount = wire.Some[int64](1), wire.Some[int64](5000)
	change(&d)
	return d
}

func messageExample(change func(*wire.EventData)) wire.EventData {
	d := code
	d.CustomerID, d.Channel, d.StopURL = exampleCustomer, wire.ChannelEvent, "https://codes.shop.example/stop/example"
	if change != nil {
		change(&d)
	}
	return d
}
