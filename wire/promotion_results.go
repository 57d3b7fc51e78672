package wire

// PromotionResults are a promotion's totals for all time, net of returns, rollbacks and order changes.
type PromotionResults struct {
	Object     string `json:"object"` // promotion_results
	CampaignID string `json:"campaign_id"`
	Uses       int64  `json:"uses"`
	Units      int64  `json:"units"`
	// Currencies starts with the project's currency, even if it is unused.
	Currencies []CurrencyResults `json:"currencies"`
}

// CurrencyResults are a promotion's results for the orders in one currency, in its minor units.
type CurrencyResults struct {
	Currency string `json:"currency"`
	Uses     int64  `json:"uses"`
	// Units were discounted, or required by the discount's buy or bundle.
	Units int64 `json:"units"`
	// ItemSalesAmount is the price of those units before any discount.
	ItemSalesAmount int64 `json:"item_sales_amount"`
	CostAmount      int64 `json:"cost_amount"`
}

// Values of ProductPromotion.Role.
const (
	ProductDiscounted = "discounted"
	ProductGift       = "gift"
	ProductRequired   = "required" // only counts toward the discount's buy or bundle
)

// ProductPromotion is a running or scheduled promotion tier that covers a product or SKU.
type ProductPromotion struct {
	Object       string `json:"object"` // product_promotion
	CampaignID   string `json:"campaign_id"`
	CampaignName string `json:"campaign_name"`
	Automatic    bool   `json:"automatic"`
	State        string `json:"state"` // StateRunning or StateScheduled
	// StartDate and ExpirationDate bound the time in which both the campaign and the tier are valid.
	StartDate      Time   `json:"start_date,omitzero"`
	ExpirationDate Time   `json:"expiration_date,omitzero"`
	Role           string `json:"role"`
	// Collections are those of the discount that contain the product.
	Collections []CollectionName `json:"collections"`
	// SKUIDs is set if the tier covers only some of the product's SKUs.
	SKUIDs []string       `json:"sku_ids,omitempty"`
	Tier   *PromotionTier `json:"tier"`
}

// CollectionName identifies a product collection.
type CollectionName struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}
