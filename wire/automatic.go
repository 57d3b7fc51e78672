package wire

// ChangeOptions controls how an order change is priced.
type ChangeOptions struct {
	// AutomaticPromotions lets new promotions apply to the added units. Those on the order stay either
	// way.
	AutomaticPromotions bool `json:"automatic_promotions,omitempty"`
	// UnavailableGifts is as in Options. It is a pointer so that the struct is comparable.
	UnavailableGifts *[]string `json:"unavailable_gifts,omitempty" most:"100" max:"255"`
}

// Values of AppliedOffer.Level.
const (
	LevelItem    = "ITEM"    // the lines list it in their adjustments
	LevelOrder   = "ORDER"   // a discount on the whole order
	LevelPayment = "PAYMENT" // a gift card or points
)

// AppliedOffer is a promotion, code or card that a request applied to its order.
type AppliedOffer struct {
	ID        string `json:"id"` // the tier's ID, or the code
	Object    string `json:"object"`
	Name      string `json:"name,omitempty"` // of a tier
	Automatic bool   `json:"automatic,omitempty"`
	Sale      bool   `json:"sale,omitempty"`
	Level     string `json:"level"`
	Amount    int64  `json:"amount"` // including the value of added free units

	// Points is what a loyalty card spends.
	Points int64 `json:"points,omitempty"`

	// DisplayName is the campaign's customer-facing name in the request's language, if it has one.
	DisplayName string `json:"display_name,omitempty"`
}

// Adjustment is one offer's discount on a line.
type Adjustment struct {
	Offer    string `json:"offer"` // AppliedOffer.ID
	Quantity int64  `json:"quantity"`
	Amount   int64  `json:"amount"`
}

// Values of ExplainedPromotion.Reason.
const (
	LostIneligible = "ineligible"  // a date, rule or limit declines it
	LostExhausted  = "exhausted"   // its discount exceeds its remaining budget
	LostBetterTier = "better_tier" // another tier of its campaign applies
	LostOutbid     = "outbid"      // other promotions save more on its units
	LostExcluded   = "excluded"    // it cannot be combined with the offers that apply
	LostLimit      = "limit"       // the order has as many offers as it may
	LostNoEffect   = "no_effect"   // it would take nothing off this cart
)

// ExplainedPromotion is the result of one automatic promotion that matches a cart.
type ExplainedPromotion struct {
	ID         string `json:"id"`
	Name       string `json:"name"`
	CampaignID string `json:"campaign_id"`
	Applied    bool   `json:"applied"`
	Amount     int64  `json:"amount"`

	// PriceList is the name of the list that has it as a row, while that plan is stored.
	PriceList string `json:"price_list,omitempty"`

	// Reason is set if it was not applied. With LostIneligible, Key, Details and Lacks are those of
	// the decline.
	Reason  string `json:"reason,omitempty"`
	Key     string `json:"key,omitempty"`
	Details string `json:"details,omitempty"`
	Lacks   *Lacks `json:"lacks,omitempty"`

	Lines  []int    `json:"lines,omitempty"`   // indexes of the lines that an item promotion matches
	LostTo []string `json:"lost_to,omitempty"` // the tiers that applied in its place
}
