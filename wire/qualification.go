package wire

import (
	"reflect"
	"slices"
	"strings"
)

// Qualification scenarios, which select the candidate offers and the checks applied.
const (
	ScenarioAll                = "ALL"
	ScenarioWallet             = "CUSTOMER_WALLET"
	ScenarioAudience           = "AUDIENCE_ONLY"
	ScenarioProducts           = "PRODUCTS"
	ScenarioProductsDiscount   = "PRODUCTS_DISCOUNT"
	ScenarioStacks             = "PROMOTION_STACKS"
	ScenarioProductsCustomer   = "PRODUCTS_BY_CUSTOMER"
	ScenarioDiscountByCustomer = "PRODUCTS_DISCOUNT_BY_CUSTOMER"
	// ScenarioCampaigns selects only campaigns, for a legacy endpoint. Scrip extension.
	ScenarioCampaigns = "CAMPAIGNS"
)

// Sort orders of a qualification.
const (
	SortBestDeal  = "BEST_DEAL"
	SortLeastDeal = "LEAST_DEAL"
	SortNewest    = "DEFAULT"
)

// Maximum and default number of offers per response.
const (
	QualificationsMax     = 50
	QualificationsDefault = 5
)

// QualificationRequest is the body of POST /v1/qualifications. Cart has order, customer, metadata
// and tracking id.
type QualificationRequest struct {
	Cart     ValidateRequest
	Scenario string // empty: ScenarioAll
	Options  QualificationOptions

	ignored []IgnoredField
}

type qualificationTerms struct {
	Scenario string               `json:"scenario,omitempty" enum:"ALL,CUSTOMER_WALLET,AUDIENCE_ONLY,PRODUCTS,PRODUCTS_DISCOUNT,PROMOTION_STACKS,PRODUCTS_BY_CUSTOMER,PRODUCTS_DISCOUNT_BY_CUSTOMER,CAMPAIGNS"`
	Options  QualificationOptions `json:"options,omitzero"`
}

// QualificationOptions controls paging, filtering and sorting.
type QualificationOptions struct {
	// Limit is clamped to QualificationsMax.
	Limit Opt[int64] `json:"limit,omitzero"`
	// StartingAfter is MoreStartingAfter of the page before.
	StartingAfter string `json:"starting_after,omitempty"`
	Filters       Raw    `json:"filters,omitempty"`
	SortingRule   string `json:"sorting_rule,omitempty" enum:"BEST_DEAL,LEAST_DEAL,DEFAULT"`
}

// qualificationPlans is precomputed because shops qualify every cart view.
var qualificationPlans = map[reflect.Type]*plan{
	reflect.TypeFor[qualificationTerms]():   newPlan(reflect.TypeFor[qualificationTerms]()),
	reflect.TypeFor[QualificationOptions](): newPlan(reflect.TypeFor[QualificationOptions]()),
}

// Decode reads a body.
func (q *QualificationRequest) Decode(body []byte) error {
	if err := q.Cart.DecodeCart(body); err != nil {
		return err
	}
	var terms qualificationTerms
	d := reflectDecoder{sharedPlans: qualificationPlans}
	if err := d.decode(body, reflect.ValueOf(&terms).Elem()); err != nil {
		return err
	}
	q.Scenario, q.Options = terms.Scenario, terms.Options
	q.ignored = ignoredByBoth(&q.Cart.in, &d.r)
	return nil
}

// ignoredByBoth returns the ignored fields of a qualification, whose cart and terms are decoded separately.
func ignoredByBoth(cart, terms *reader) []IgnoredField {
	ofCart := slices.DeleteFunc(cart.ignoredFields(nil), func(f IgnoredField) bool {
		// Voucherify's mode only trades completeness for speed.
		return f.Path == "scenario" || f.Path == "mode" || strings.HasPrefix(f.Path, "options.")
	})

	ofTerms := slices.DeleteFunc(terms.ignoredFields(nil), func(f IgnoredField) bool {
		option, isOption := strings.CutPrefix(f.Path, "options.")
		return !isOption || slices.Contains(optionsFields, option)
	})

	return append(ofCart, ofTerms...)
}

// AppendJSON appends the body as a client sends it.
func (q *QualificationRequest) AppendJSON(dst []byte) []byte {
	terms, err := marshalPlain(&qualificationTerms{q.Scenario, q.Options})
	if err != nil {
		panic("encode qualification terms: " + err.Error())
	}
	cart := q.Cart
	cart.Redeemables, cart.Options = nil, Options{}
	dst = cart.AppendJSON(dst)
	dst = dst[:len(dst)-1] // before the closing bracket
	if terms = terms[1:]; dst[len(dst)-1] != '{' && len(terms) > 1 {
		dst = append(dst, ',')
	}
	return append(dst, terms...)
}

// Qualification is the response to POST /v1/qualifications.
type Qualification struct {
	Redeemables QualifiedList `json:"redeemables"`
	// Near lists offers that a larger order would qualify for, closest first. Scrip extension.
	Near          []NearRedeemable `json:"near_redeemables,omitempty"`
	TrackingID    string           `json:"tracking_id,omitempty"`
	Order         *OrderCalculated `json:"order,omitempty"`
	StackingRules StackingRules    `json:"stacking_rules"`
	// AsOf is the evaluation time. Scrip extension.
	AsOf Time `json:"as_of,omitzero"`
}

// QualifiedList is a page of offers.
type QualifiedList struct {
	Object  string      `json:"object"`   // list
	DataRef string      `json:"data_ref"` // data
	Data    []Qualified `json:"data"`
	Total   int64       `json:"total"`
	HasMore bool        `json:"has_more"`
	// MoreStartingAfter is the StartingAfter value for the next page.
	MoreStartingAfter string `json:"more_starting_after,omitempty"`
}

// Qualified is an offer the customer can use on the order: a voucher, a promotion tier or stack, or
// a campaign whose codes would apply.
type Qualified struct {
	ID           string           `json:"id"`
	Object       string           `json:"object"`
	Code         string           `json:"code,omitempty"` // of a voucher, the same as ID
	CreatedAt    Time             `json:"created_at"`
	Name         string           `json:"name,omitempty"`
	Banner       string           `json:"banner,omitempty"`
	CampaignID   string           `json:"campaign_id,omitempty"`
	CampaignName string           `json:"campaign_name,omitempty"`
	Hierarchy    int64            `json:"hierarchy,omitempty"`
	Category     string           `json:"category,omitempty"`
	Metadata     Raw              `json:"metadata"`
	Result       ResultDetails    `json:"result"`
	Order        *OrderCalculated `json:"order,omitempty"`
	Assignments  *Assignments     `json:"validation_rules_assignments"`
}

// NearRedeemable is an offer that the order almost qualifies for.
type NearRedeemable struct {
	ID         string    `json:"id"`
	Object     string    `json:"object"`
	Name       string    `json:"name,omitempty"`
	Banner     string    `json:"banner,omitempty"`
	CampaignID string    `json:"campaign_id,omitempty"`
	Discount   *Discount `json:"discount,omitempty"`
	// MissingAmount is the shortfall in minor units.
	MissingAmount int64 `json:"missing_amount"`
	// Message is the shortfall for display, such as "12.00 more".
	Message string `json:"message"`
}
