package discount

import (
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// ruleName describes a rule name of the API.
type ruleName struct {
	subject subject
	nesting nesting
	every   bool // all lines must match
	none    bool
	price   extreme
	only    string // type of a bare ID: objectProduct, objectSKU, or "" for either
	field   string // customer or clock field
	limit   RuleLimit
}

// nesting is the nesting level at which a rule is allowed.
type nesting uint8

const (
	topLevel nesting = iota
	nested           // nested in an item rule
	anywhere         // if nested, it tests the parent's items
)

// ruleNames are all rules but those of limitNames.
var ruleNames = map[string]ruleName{
	"order.amount":          {subject: orderAmount},
	"order.initial_amount":  {subject: orderInitialAmount},
	"order.total_amount":    {subject: orderTotalAmount},
	"order.metadata":        {subject: orderMetadata},
	"order.items.count":     {subject: lineCount},
	"order.items.price_any": {subject: linePrice},
	// "each" and "every" are synonyms
	"order.items.price_each":     {subject: linePrice, every: true},
	"order.items.metadata_any":   {subject: lineMetadata},
	"order.items.metadata_each":  {subject: lineMetadata, every: true},
	"order.items.any":            {subject: linePresence},
	"order.items.every":          {subject: linePresence, every: true},
	"order.items.none":           {subject: linePresence, none: true},
	"order.items.cheapest":       {subject: linePresence, price: cheapest},
	"order.items.most_expensive": {subject: linePresence, price: mostExpensive},
	"product.id":                 {subject: linePresence, only: objectProduct},
	"sku.id":                     {subject: linePresence, only: objectSKU},

	"order.applied_campaigns": {subject: orderCodes},

	"order.items.price":               {subject: linePrice, nesting: nested},
	"order.items.quantity":            {subject: lineQuantity, nesting: nested},
	"order.items.metadata":            {subject: lineMetadata, nesting: anywhere},
	"order.items.aggregated_amount":   {subject: lineAmount, nesting: nested},
	"order.items.aggregated_quantity": {subject: lineCount, nesting: nested},

	"product.price":                        {subject: linePrice, nesting: anywhere},
	"product.quantity":                     {subject: lineQuantity, nesting: anywhere},
	"product.metadata":                     {subject: productMetadata, nesting: anywhere},
	"product.metadata.aggregated_amount":   {subject: lineAmount, nesting: nested},
	"product.metadata.aggregated_quantity": {subject: lineCount, nesting: nested},
	"sku.price":                            {subject: linePrice, nesting: anywhere},
	"sku.quantity":                         {subject: lineQuantity, nesting: anywhere},

	"customer.segment":             {subject: customerSegment},
	"customer.first_order":         {subject: customerHistory, field: historyFirstOrder},
	"customer.orders.count":        {subject: customerHistory, field: historyOrders},
	"customer.orders.amount":       {subject: customerHistory, field: historySpent},
	"customer.redemptions.count":   {subject: customerHistory, field: historyRedemptions},
	"customer.metadata":            {subject: customerMetadata},
	"customer.age":                 {subject: customerAge},
	"customer.name":                {subject: customerField, field: "name"},
	"customer.description":         {subject: customerField, field: "description"},
	"customer.email":               {subject: customerField, field: "email"},
	"customer.phone":               {subject: customerField, field: "phone"},
	"customer.source_id":           {subject: customerField, field: "source_id"},
	"customer.birthdate":           {subject: customerField, field: "birthdate"},
	"customer.birthday":            {subject: customerField, field: "birthdate"},
	"customer.created_at":          {subject: customerField, field: "created_at"},
	"customer.address.city":        {subject: customerField, field: "address.city"},
	"customer.address.country":     {subject: customerField, field: "address.country"},
	"customer.address.state":       {subject: customerField, field: "address.state"},
	"customer.address.postal_code": {subject: customerField, field: "address.postal_code"},
	"customer.address.line_1":      {subject: customerField, field: "address.line_1"},
	"customer.address.line_2":      {subject: customerField, field: "address.line_2"},

	"publication.redeemable_by_linked_customer": {subject: customerIsHolder},

	"redemption.metadata":    {subject: redemptionMetadata},
	"custom_event.metadata":  {subject: eventMetadata},
	"redemption.channel":     {subject: redemptionKey}, // each sales channel has its own API key
	"redemption.api_key":     {subject: redemptionKey},
	"redemption.date":        {subject: redemptionTime, field: clockDate},
	"redemption.time":        {subject: redemptionTime, field: clockHours},
	"redemption.day_of_week": {subject: redemptionTime, field: clockWeekday},
}

// limitNames lists the usage and budget rules. Each also takes a suffix from limitPeriods.
var limitNames = map[string]RuleLimit{
	"campaign.redemptions.count":           {Scope: wire.ScopePerCampaign, Measure: wire.MeasureRedemptions},
	"campaign.redemptions.customers_count": {Scope: wire.ScopePerCustomerPerCampaign, Measure: wire.MeasureRedemptions},
	"campaign.orders.amount_discounted":    {Scope: wire.ScopePerCampaign, Measure: wire.MeasureDiscountAmount},
	"campaign.orders.amount":               {Scope: wire.ScopePerCampaign, Measure: wire.MeasureOrderAmount},
	"redemption.gift.amount":               {Scope: wire.ScopePerCampaign, Measure: wire.MeasureGiftAmount},
	"redemption.count":                     {Scope: wire.ScopePerCode, Measure: wire.MeasureRedemptions},
	"redemption.count.per_customer":        {Scope: wire.ScopePerCustomerPerCode, Measure: wire.MeasureRedemptions},
	"redemption.count.per_api_key":         {Scope: wire.ScopePerIdentifier, Identifier: IdentifierAccessKey, Measure: wire.MeasureRedemptions},
}

var limitPeriods = map[string]string{".daily": wire.PeriodDay, ".weekly": wire.PeriodWeek, ".monthly": wire.PeriodMonth}

func findRuleName(text string) (name ruleName, known bool) {
	if name, known = ruleNames[text]; known {
		return name, true
	}
	limit, known := limitNames[text]
	if dot := strings.LastIndexByte(text, '.'); !known && dot > 0 {
		if limit.Period, known = limitPeriods[text[dot:]]; known {
			period := limit.Period
			limit, known = limitNames[text[:dot]]
			limit.Period = period
		}
	}
	return ruleName{subject: limitUsage, limit: limit}, known
}

func knownRuleNames() []string {
	return append(slices.Sorted(maps.Keys(ruleNames)), slices.Sorted(maps.Keys(limitNames))...)
}
