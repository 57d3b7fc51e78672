package wire

// Lacks is what a request would need for a code that was refused.
type Lacks struct {
	// NotYet: nothing else is known to stand in the way, so the same customer gets the code with another cart.
	NotYet bool   `json:"not_yet"`
	Needs  []Need `json:"needs"`
}

// Need is one thing that a code asks of a sale. Amounts are in minor units of the order's currency.
type Need struct {
	Kind string `json:"kind" enum:"order,amount,quantity,item,no_item,only_items,shipping,customer,first_order,other"`
	// Of is the goods that count, and Except those that do not. Without both, all count.
	Of     []NamedGoods `json:"of,omitempty"`
	Except []NamedGoods `json:"except,omitempty"`
	// Least and Most bound an amount or a quantity.
	Least Opt[int64] `json:"least,omitzero"`
	Most  Opt[int64] `json:"most,omitzero"`
	// Actual is what the order has, and Missing how much more it needs. Both are absent where the order does not say.
	Actual  Opt[int64] `json:"actual,omitzero"`
	Missing Opt[int64] `json:"missing,omitzero"`
	// Message is the rule's own, if it has one.
	Message string `json:"message,omitempty"`
}

// Values of Need.Kind.
const (
	NeedOrder      = "order"       // an order with an amount
	NeedAmount     = "amount"      // of the goods
	NeedQuantity   = "quantity"    // of the goods
	NeedItem       = "item"        // one of the goods
	NeedNoItem     = "no_item"     // none of the goods
	NeedOnlyItems  = "only_items"  // nothing but the goods
	NeedShipping   = "shipping"    // a line for shipping
	NeedCustomer   = "customer"    // somebody who is named
	NeedFirstOrder = "first_order" // a customer who has not ordered before
	NeedOther      = "other"       // a condition that has none of these shapes
)

// NamedGoods is a product, a SKU or a collection. What the catalog does not know has the name by which the offer calls it.
type NamedGoods struct {
	Object string `json:"object" enum:"product,sku,products_collection"`
	ID     string `json:"id"`
	Name   string `json:"name"`
}

// Terms say what a code gives, what it is for and what it needs, whether the request has that or not.
type Terms struct {
	Campaign       string       `json:"campaign,omitempty"`
	Discount       *Discount    `json:"discount,omitempty"`
	For            []NamedGoods `json:"for,omitempty"`
	NotFor         []NamedGoods `json:"not_for,omitempty"`
	Needs          []Need       `json:"needs,omitempty"`
	ExpirationDate Time         `json:"expiration_date,omitzero"`
	// Branches are the names of those in which it holds; absent means everywhere.
	Branches []string `json:"branches,omitempty"`
	// Collections say, on a customer's page, what is in those that For and Needs name.
	Collections []CollectionNames `json:"collections,omitempty"`
	// Limits are, on a customer's page, those of the campaign and of its rules.
	Limits []TermsLimit `json:"limits,omitempty"`
	// Units are what it gives for free, and to how many articles it is limited.
	Units []TermsUnits `json:"units,omitempty"`
}

// TermsUnits counts articles of some goods, or of all that the code is for.
type TermsUnits struct {
	Kind  string       `json:"kind" enum:"free,most,most_of_each,cheapest,dearest,repeat"`
	Count int64        `json:"count,omitempty"`
	Of    []NamedGoods `json:"of,omitempty"`
}

// Values of TermsUnits.Kind.
const (
	UnitsFree       = "free"
	UnitsMost       = "most"         // so many are discounted
	UnitsMostOfEach = "most_of_each" // so many of each line
	UnitsCheapest   = "cheapest"     // only the product with the lowest price
	UnitsDearest    = "dearest"
	UnitsRepeat     = "repeat" // the others hold for each purchase that the code needs, so many times in an order
)

// TermsLimit is a limit as a customer reads it.
type TermsLimit struct {
	Scope   string `json:"scope"`
	Measure string `json:"measure" enum:"redemptions,discount_amount,gift_amount,order_amount"`
	Period  string `json:"period,omitempty"`
	// Most and Left of a campaign or a branch are the shop's own business, unless they are below what is on her card.
	Most Opt[int64] `json:"most,omitzero"`
	// Left is there once something of it is taken.
	Left Opt[int64] `json:"left,omitzero"`
}

// CollectionNames are the first goods of a collection that lists them, by their names, and how many More it has.
type CollectionNames struct {
	Name  string   `json:"name"`
	Goods []string `json:"goods"`
	More  int64    `json:"more,omitempty"`
}

// Source ids of lines for which no product is named.
const (
	// SourceOfCollection, with the id or the name of a collection behind it, is something of that collection, and of no other.
	SourceOfCollection = "scrip:collection:"
	// SourceOther is something of no collection.
	SourceOther = "scrip:other"
)
