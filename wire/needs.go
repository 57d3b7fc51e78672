package wire

// Lacks lists the unmet requirements of a declined code.
type Lacks struct {
	// NotYet reports that no other obstacle is known, so the customer could qualify with a
	// different cart.
	NotYet bool   `json:"not_yet"`
	Needs  []Need `json:"needs"`
}

// Need is one requirement of a code. Amounts are in minor units of the order's currency.
type Need struct {
	Kind string `json:"kind" enum:"order,amount,quantity,item,no_item,only_items,shipping,customer,first_order,other"`
	// Of and Except include and exclude items. If both are empty, all items count.
	Of     []NamedGoods `json:"of,omitempty"`
	Except []NamedGoods `json:"except,omitempty"`
	// Least and Most are the minimum and maximum amount or quantity.
	Least Opt[int64] `json:"least,omitzero"`
	Most  Opt[int64] `json:"most,omitzero"`
	// Actual is the order's value and Missing the shortfall. Both are absent if unknown.
	Actual  Opt[int64] `json:"actual,omitzero"`
	Missing Opt[int64] `json:"missing,omitzero"`
	// Message is the rule's custom message, if any.
	Message string `json:"message,omitempty"`
}

// Values of Need.Kind.
const (
	NeedOrder      = "order"       // an order with an amount
	NeedAmount     = "amount"      // amount of the items
	NeedQuantity   = "quantity"    // quantity of the items
	NeedItem       = "item"        // one of the items
	NeedNoItem     = "no_item"     // none of the items
	NeedOnlyItems  = "only_items"  // only the items
	NeedShipping   = "shipping"    // a line for shipping
	NeedCustomer   = "customer"    // an identified customer
	NeedFirstOrder = "first_order" // a customer who has not ordered before
	NeedOther      = "other"       // any other condition
)

// NamedGoods is a product, SKU or collection. If it is not in the catalog, Name is the offer's
// reference.
type NamedGoods struct {
	Object string `json:"object" enum:"product,sku,products_collection"`
	ID     string `json:"id"`
	Name   string `json:"name"`
}

// Terms describes a code's discount, targets and requirements, whether or not the request meets
// them.
type Terms struct {
	Campaign       string       `json:"campaign,omitempty"`
	Discount       *Discount    `json:"discount,omitempty"`
	For            []NamedGoods `json:"for,omitempty"`
	NotFor         []NamedGoods `json:"not_for,omitempty"`
	Needs          []Need       `json:"needs,omitempty"`
	ExpirationDate Time         `json:"expiration_date,omitzero"`
	// Branches names the stores where the code is valid. Absent means all.
	Branches []string `json:"branches,omitempty"`
	// Collections previews the collections in For and Needs, for the customer portal.
	Collections []CollectionNames `json:"collections,omitempty"`
	// Limits lists campaign and rule limits, for the customer portal.
	Limits []TermsLimit `json:"limits,omitempty"`
	// Units lists free units and quantity caps.
	Units []TermsUnits `json:"units,omitempty"`
}

// TermsUnits is a unit count for Of, or for all of the code's targets.
type TermsUnits struct {
	Kind  string       `json:"kind" enum:"free,most,most_of_each,cheapest,dearest,repeat"`
	Count int64        `json:"count,omitempty"`
	Of    []NamedGoods `json:"of,omitempty"`
}

// Values of TermsUnits.Kind.
const (
	UnitsFree       = "free"
	UnitsMost       = "most"         // maximum discounted units
	UnitsMostOfEach = "most_of_each" // maximum per line
	UnitsCheapest   = "cheapest"     // only the product with the lowest price
	UnitsDearest    = "dearest"
	UnitsRepeat     = "repeat" // how often per order the other counts apply, once per qualifying purchase
)

// TermsLimit is a limit as shown to a customer.
type TermsLimit struct {
	Scope   string `json:"scope"`
	Measure string `json:"measure" enum:"redemptions,discount_amount,gift_amount,order_amount"`
	Period  string `json:"period,omitempty"`
	// Most and Left are hidden for campaign and store limits, unless below the customer's card
	// balance.
	Most Opt[int64] `json:"most,omitzero"`
	// Left is set once the limit is partly used.
	Left Opt[int64] `json:"left,omitzero"`
}

// CollectionNames names the first items of a static collection. More counts the rest.
type CollectionNames struct {
	Name  string   `json:"name"`
	Goods []string `json:"goods"`
	More  int64    `json:"more,omitempty"`
}

// Source IDs for order lines without a specific product.
const (
	// SourceOfCollection, followed by a collection ID or name, denotes an item in only that
	// collection.
	SourceOfCollection = "scrip:collection:"
	// SourceOther denotes an item in no collection.
	SourceOther = "scrip:other"
)
