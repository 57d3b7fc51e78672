package wire

// AsyncPromotionsUpdate is the stored type of a promotion plan's job. Responses report it as
// AsyncCampaignUpdate, which clients recognize.
const (
	AsyncPromotionsUpdate = "PROMOTIONS.BULK_UPDATE"
	AsyncCampaignUpdate   = "CAMPAIGN.VOUCHERS_UPDATE"
)

// ObjectPromotionPlan is the object of a PromotionPlan, and the subject of its approval request.
const ObjectPromotionPlan = "promotion_plan"

// Values of PromotionPlan.Origin.
const (
	PlanOfFile = "file"
	PlanOfBulk = "bulk"
	PlanOfUndo = "undo"
)

// PromotionPlan is a set of changes to promotions that take effect together.
type PromotionPlan struct {
	// ID is empty in a preview. A plan is stored when it is applied, or its approval is requested.
	ID     string `json:"id,omitempty"`
	Object string `json:"object"`
	Origin string `json:"origin" enum:"file,bulk,undo"`
	// Name is set for a file. Its job reports it as File.Name.
	Name string `json:"name,omitempty"`
	// AsyncActionID is set once the plan is applied.
	AsyncActionID string `json:"async_action_id,omitempty"`
	// Selection identifies the changes, and the state that they apply to. It is empty if the plan
	// cannot be applied.
	Selection     string `json:"selection,omitempty"`
	NeedsApproval bool   `json:"needs_approval"`
	Currency      string `json:"currency"`

	Counts  PlanCounts   `json:"counts"`
	Changes []PlanChange `json:"changes"`
	// Prices lists the changed promotions that will run, with the largest reduction first. It is absent
	// from plans that were stored before format 7.
	Prices []PlanPrice `json:"prices,omitempty"`
	// PriceChanges lists the prices that applying the plan now would change, with the largest fall first. It
	// is absent once the plan is applied or outdated. MorePriceChanges reports that it may be incomplete.
	PriceChanges     []PlanPriceChange `json:"price_changes,omitempty"`
	MorePriceChanges bool              `json:"more_price_changes,omitempty"`

	// Errors lists the invalid rows of a file. Skipped lists the promotions that an undo leaves alone.
	Errors  []PlanProblem `json:"errors"`
	Skipped []PlanProblem `json:"skipped"`

	// Overlaps holds the first of Counts.Overlaps.
	Overlaps  []PlanOverlap   `json:"overlaps"`
	NeverWins []PlanPromotion `json:"never_wins"`
	// NoEffect holds those of NeverWins that would save nothing even without other promotions, such as
	// a price above the regular one, and that replace no lower price.
	NoEffect []PlanPromotion `json:"no_effect,omitempty"`
	// Notes are warnings that do not stop the plan.
	Notes []string `json:"notes"`
	// FileNotes describe how the file was read, and name what was not imported. They are absent from
	// plans that were stored before format 8.
	FileNotes []string `json:"file_notes,omitempty"`

	// File describes how the file of a preview was read.
	File *ImportReport `json:"file,omitempty"`
}

// PlanCounts summarizes a plan.
type PlanCounts struct {
	New       int64 `json:"new"`
	Changed   int64 `json:"changed"`
	Ended     int64 `json:"ended"`
	Unchanged int64 `json:"unchanged"`
	Overlaps  int64 `json:"overlaps"`
}

// PlanPromotion identifies a promotion.
type PlanPromotion struct {
	// ID is the campaign's source ID, or else its ID.
	ID   string `json:"id"`
	Name string `json:"name"`
	// CampaignID is empty for a promotion that the plan creates. Changes and Prices have it once the plan
	// is applied.
	CampaignID string `json:"campaign_id,omitempty"`
}

// Values of PlanChange.Action.
const (
	PlanNew     = "new"
	PlanChanged = "changed"
	PlanEnded   = "ended"
)

// PlanChange is the effect of a plan on one promotion.
type PlanChange struct {
	PlanPromotion
	Line   int64       `json:"line,omitempty"` // in the file
	Action string      `json:"action" enum:"new,changed,ended"`
	Fields []PlanField `json:"fields"`

	// Offer describes all terms of a promotion that the change starts, as an approval request does. It is
	// absent once the plan is applied or outdated.
	Offer []RequestChange `json:"offer,omitempty"`
}

// PlanPrice describes when and where a promotion applies, and its most reduced product.
type PlanPrice struct {
	PlanPromotion
	StartDate      Time `json:"start_date,omitzero"`
	ExpirationDate Time `json:"expiration_date,omitzero"`

	// Sale reports whether product pages show the discount. Otherwise it appears only in the cart.
	Sale    bool `json:"sale"`
	InStore bool `json:"in_store"`
	// Stores restricts the promotion to these stores, named as in a file.
	Stores []string `json:"stores,omitempty"`

	// Product is nil if the promotion reduces no product that has a catalog price.
	Product *PlanProduct `json:"product,omitempty"`
}

// PlanProduct is the price of a product or SKU in a cart of its own.
type PlanProduct struct {
	// ID is the source ID, or else the ID.
	ID   string `json:"id"`
	Name string `json:"name"`

	// Quantity is the fewest units to which the promotion applies. The amounts are for all of them.
	Quantity      int64 `json:"quantity"`
	RegularAmount int64 `json:"regular_amount"`
	FinalAmount   int64 `json:"final_amount"`

	// StackedWith lists the other promotions that contribute to FinalAmount.
	StackedWith []PlanPromotion `json:"stacked_with,omitempty"`
}

// PlanPriceChange is what a product or SKU costs in a cart of its own, without and with a plan.
type PlanPriceChange struct {
	// ID is the source ID, or else the ID.
	ID   string `json:"id"`
	Name string `json:"name"`

	// The amounts are for Quantity units.
	Quantity     int64 `json:"quantity"`
	BeforeAmount int64 `json:"before_amount"`
	AfterAmount  int64 `json:"after_amount"`

	StartDate      Time `json:"start_date,omitzero"`
	ExpirationDate Time `json:"expiration_date,omitzero"`
	// Channel is set if the change applies only online, or only in some or all stores.
	Channel string `json:"channel,omitempty" enum:"online,stores"`
}

// PlanField is a changed column. Its values are written as in an exported plan.
type PlanField struct {
	Field  string `json:"field"`
	Before string `json:"before"`
	After  string `json:"after"`
}

// PlanProblem explains why a promotion cannot be changed.
type PlanProblem struct {
	Line    int64  `json:"line,omitempty"` // in the file
	ID      string `json:"id"`
	Field   string `json:"field,omitempty"`
	Reason  string `json:"reason"` // an error key
	Details string `json:"details"`
}

// PlanOverlap is a group of products that have the same promotions in a period, with the same winners.
type PlanOverlap struct {
	// Products holds the source IDs of the first of ProductsCount products and SKUs.
	Products       []string        `json:"products"`
	ProductsCount  int64           `json:"products_count"`
	StartDate      Time            `json:"start_date,omitzero"`
	ExpirationDate Time            `json:"expiration_date,omitzero"`
	Promotions     []PlanContender `json:"promotions"`
}

// PlanContender is one promotion of an overlap.
type PlanContender struct {
	PlanPromotion
	// WinsAt is the smallest quantity of the product for which checkout selects the promotion, or 0.
	WinsAt int64 `json:"wins_at"`
	// Conditional marks a promotion with rules, hours or stores. WinsAt assumes that it is available.
	// For the other promotions, WinsAt assumes that it is not.
	Conditional bool `json:"conditional,omitempty"`
	// Channel is set if it wins only online, or only in stores.
	Channel string `json:"channel,omitempty" enum:"online,stores"`
	// Exhausted marks a promotion whose budget, or another limit that never resets, had no room for the
	// product when the plan was checked. It does not compete.
	Exhausted bool `json:"exhausted,omitempty"`
}

// Values of PlanContender.Channel.
const (
	PlanOnline   = "online"
	PlanInStores = "stores"
)

// PlanImport holds the options of a plan file.
type PlanImport struct {
	// Map is as in ImportHints.
	Map []string `json:"map,omitempty"`
	// Selection is the token from a preview. The import is rejected if its effect has changed.
	Selection string `json:"selection,omitempty"`
	// Name labels the plan, its job and its approval request. It need not be unique.
	Name string `json:"name,omitempty"`
	// FileName is the default of Name. A retry may use another.
	FileName string `json:"-"`
}

// Values of PromotionsChange.Action.
const (
	PromotionsEnd     = "end"
	PromotionsDisable = "disable"
)

// PromotionsChange ends or disables promotions. Drafts and ended promotions never match.
type PromotionsChange struct {
	Action string `json:"action" enum:"end,disable"`
	// IDs are campaign IDs or source IDs. Filters and Search work as when listing campaigns.
	IDs     []string `json:"ids,omitempty" max:"255" most:"5000"`
	Filters Raw      `json:"filters,omitempty"`
	Search  string   `json:"search,omitempty" max:"255"`
	// All selects every promotion in the project. Omitting the filters does not.
	All bool `json:"all,omitempty"`
	// Selection is the token from a preview. The request is rejected if its effect has changed.
	Selection string `json:"selection,omitempty" max:"255"`
}
