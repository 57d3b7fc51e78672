package shopsim

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

// statusOnlyKinds are the operations whose responses have nothing to book.
var statusOnlyKinds = []Kind{
	kindSetUp, kindPrepare, kindEdit, kindEditProfile, kindTopUp, kindErase, kindRecord, kindPay, kindCancel, kindRelease,
}

var redemptionKinds = []Kind{kindRedeem, kindRedeemMore, kindBatch, kindCapture, kindResend, kindEcho}

// exchange is a request and its response, reduced to the fields that the accountant reads. The types
// are independent of package wire, as a shop's would be.
type exchange struct {
	Operation
	sent   requestBody
	status int
	body   []byte // of the response
	reply  reply

	sequence int
	at       time.Time
}

type requestBody struct {
	ExpectedTotal *int `json:"expected_total"`
	Customer      struct {
		ID string `json:"source_id"`
	}
	Redeemables []struct{ ID string }
	Options     struct {
		Automatic bool `json:"automatic_promotions"`
	}
	Name      string
	Amount    int
	Automatic bool // of a campaign
	Items     []struct{}
	Order     struct{ Items []struct{} }
	Limits    []campaignLimit
	Action    struct{ Discount discountTerms }
	Voucher   struct {
		Discount discountTerms
		Gift     struct{ Amount int }
	}
	Session struct {
		Key          string
		Paying       bool
		MultiCapture bool `json:"multi_capture"`
	}
}

func (b *requestBody) discount() discountTerms { return cmp.Or(b.Voucher.Discount, b.Action.Discount) }

type discountTerms struct{ Type, Effect string }

// reply is the response to an operation on an order.
type reply struct {
	ID      string
	Key     string // of an error
	Details string
	Job     string `json:"async_action_id"`
	Valid   *bool
	Order   pricedOrder

	Parent       struct{ ID string } `json:"parent_redemption"`
	Redemptions  []movement
	Rollbacks    []movement
	Inapplicable []omission `json:"inapplicable_redeemables"`
	Skipped      []omission `json:"skipped_redeemables"`

	// A rollback.
	ParentRollback movement `json:"parent_rollback"`
	Refund         int      `json:"refund_amount"`

	CancellationRefund int `json:"cancellation_refund_amount"`

	// A return.
	Amount      int
	Refundable  int `json:"refundable_amount"`
	Items       []struct{ Line, Quantity int }
	Rest        int `json:"rest_amount"`
	Fee         int
	StoreCredit struct {
		Amount int
		Code   string
	} `json:"store_credit"`

	// An order change.
	DifferenceDue int `json:"difference_due"`
	CreditsDue    int `json:"credits_due"`
	RolledBackDue int `json:"rolled_back_due"`

	// A batch.
	Results []batchResult
}

type batchResult struct {
	Status     int
	Redemption movement
	Error      struct{ Key string }
}

type pricedOrder struct {
	ID       string
	Currency string
	Initial  int `json:"initial_amount"`
	Amount   int // including the free items that codes added
	Deducted int `json:"total_applied_discount_amount"`
	Total    int `json:"total_amount"`
	Items    []pricedLine
	Offers   []struct {
		ID, Object      string
		Name            string // of a tier
		Level           string
		Automatic, Sale bool
		Amount, Points  int
	}

	Redemptions map[string]struct{ Stacked []string } // by parent ID
}

type pricedLine struct {
	Product   struct{ Name string } // the same as its source ID
	ProductID string                `json:"product_id"`
	SKU       string                `json:"sku_id"`
	Price     int
	Deducted  int `json:"total_applied_discount_amount"`
	Payment   int `json:"applied_payment_amount"`
	Metadata  struct{ Motif int }

	Line            *int
	Quantity        int
	InitialQuantity *int `json:"initial_quantity"`
	Returned        int  `json:"returned_quantity"`

	Adjustments []struct {
		Offer  string
		Amount int
	}
}

func (l pricedLine) String() string {
	name := cmp.Or(l.Product.Name, l.ProductID)
	if strings.HasPrefix(l.SKU, name) {
		name = l.SKU
	}

	text := fmt.Sprintf("%d×%s@%d", l.Quantity, name, l.Price)
	if l.Line != nil {
		text = fmt.Sprintf("%d:%s", *l.Line, text)
	}
	if l.addedUnits() > 0 {
		text += fmt.Sprintf("(%d added)", l.addedUnits())
	}
	if l.Returned > 0 {
		text += fmt.Sprintf("(%d returned)", l.Returned)
	}

	return text
}

// movement is one code's part in a redemption, return or rollback.
type movement struct {
	ID         string
	Redemption string // the one that is refunded
	OfferID    string `json:"related_object_id"`
	Code       string // in a return
	Order      pricedOrder
	Voucher    struct{ Code string }
	Tier       struct{ Name string } `json:"promotion_tier"`
	Discount   int                   `json:"discount_amount"`
	Gift       struct{ Amount int }
	Loyalty    struct{ Points int } `json:"loyalty_card"`
}

// offer returns the code or the tier's name.
func (m movement) offer() string { return cmp.Or(m.Voucher.Code, m.Tier.Name, m.Code) }

// code returns the code or the name of the tier's campaign.
func (m movement) code() string { return campaignOf(m.offer()) }

func campaignOf(offer string) string {
	campaign, _, _ := strings.Cut(offer, ".")

	return campaign
}

// credits returns the change of a card's balance, in money or points.
func (m movement) credits() int { return m.Gift.Amount + m.Loyalty.Points }

// omission is a code that a request named but did not apply.
type omission struct {
	ID     string
	Result struct{ Error, Details struct{ Key string } }
}

func (o omission) key() string { return cmp.Or(o.Result.Error.Key, o.Result.Details.Key) }

func (x *exchange) decodeRequest(body string) error {
	hasOtherShape := !strings.HasPrefix(body, "{") || x.Path == "/v1/publications" || x.Kind == kindPlan
	if hasOtherShape {
		return nil
	}

	return json.Unmarshal([]byte(body), &x.sent)
}

func (x *exchange) decodeResponse(body []byte) error {
	switch {
	case x.status >= http.StatusBadRequest:
		return json.Unmarshal(body, &x.reply)
	case x.Kind == kindRollBackCode:
		x.reply.Rollbacks = make([]movement, 1)

		return json.Unmarshal(body, &x.reply.Rollbacks[0])
	case x.Binds == "" && (x.editsTerms() || slices.Contains(statusOnlyKinds, x.Kind)):
		return nil
	default:
		return json.Unmarshal(body, &x.reply)
	}
}

func (x *exchange) succeeded() bool {
	declined := x.reply.Valid != nil && !*x.reply.Valid

	return x.status < http.StatusMultipleChoices && !declined
}

// deducted returns what a validation or redemption took off the order.
func (x *exchange) deducted() int {
	if !x.succeeded() {
		return 0
	}

	return x.reply.Order.Deducted
}

// discounts returns what a redemption or change deducted, by campaign and by tier.
func (x *exchange) discounts() map[string]int {
	amounts := map[string]int{}

	for _, m := range x.reply.Redemptions {
		amounts[m.code()] += m.Order.Deducted
		if m.offer() != m.code() {
			amounts[m.offer()] += m.Order.Deducted
		}
	}

	return amounts
}

// paidByCards returns the value that gift cards and points pay after a change.
func (x *exchange) paidByCards() int {
	paid := 0
	for _, m := range x.reply.Redemptions {
		if m.credits() > 0 {
			paid += m.Order.Deducted
		}
	}

	return paid
}

// total returns what an order costs after a change, in cash and cards.
func (x *exchange) total() int { return x.reply.Order.Total + x.paidByCards() }

// listEmptyParent books an automatic cart without offers like a code that deducts nothing.
func (r *reply) listEmptyParent() {
	if r.Parent.ID != "" && len(r.Redemptions) == 0 {
		r.Redemptions = []movement{{ID: r.Parent.ID, Order: r.Order}}
	}
	if r.ParentRollback.ID != "" && len(r.Rollbacks) == 0 {
		r.Rollbacks = []movement{r.ParentRollback}
	}
}

// resultID identifies the redemption, return, rollback or order change in a response.
func (x *exchange) resultID() string {
	if len(x.reply.Rollbacks) > 0 {
		return x.reply.Rollbacks[0].ID
	}

	return cmp.Or(x.reply.ID, x.reply.Parent.ID, x.reply.ParentRollback.ID, x.firstID())
}

// firstID returns the ID of the first code's redemption, if any.
func (x *exchange) firstID() string {
	if len(x.reply.Redemptions) == 0 {
		return ""
	}

	return x.reply.Redemptions[0].ID
}

func (x *exchange) String() string {
	r := &x.reply
	text := fmt.Sprintf("%s\n\t\t%d", x.Request, x.status)

	switch {
	case !x.succeeded():
		text += fmt.Sprintf(" declined %s %s", r.Key, r.Details)
	case x.Kind == kindReturn:
		text += fmt.Sprintf(" refund %d, refundable %d", r.Amount, r.Refundable)
	case x.Kind == kindChange:
		text += fmt.Sprintf(" total %d, due %d, credits due %d", r.Order.Total, r.DifferenceDue, r.CreditsDue)
	case r.Order.Amount > 0:
		text += fmt.Sprintf(" total %d of %d", r.Order.Total, r.Order.Amount)
	}

	for _, m := range slices.Concat(r.Redemptions, r.Rollbacks) {
		text += fmt.Sprintf(", %s %d", m.offer(), cmp.Or(m.Gift.Amount, m.Discount, m.Order.Deducted))
	}
	for _, o := range slices.Concat(r.Inapplicable, r.Skipped) {
		text += fmt.Sprintf(", %s %s", o.ID, o.key())
	}
	if len(r.Order.Items) > 0 {
		text += fmt.Sprint(" ", r.Order.Items)
	}

	return text
}
