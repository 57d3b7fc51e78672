package wire

// Liability is the response to GET /v1/liability: outstanding gift card liability and its changes
// over a period.
type Liability struct {
	Object string `json:"object"` // liability
	// CampaignID is set if the query named a campaign.
	CampaignID string `json:"campaign_id,omitempty"`
	// From is inclusive and To exclusive.
	From Time `json:"from,omitzero"`
	To   Time `json:"to,omitzero"`
	// AsOf is the time up to which the data is complete. The report is final once it reaches To.
	AsOf Time `json:"as_of"`
	// Data has a row for each currency, in minor units.
	Data []CurrencyLiability `json:"data"`
	// Origins breaks Data down by source of funds.
	Origins []OriginLiability `json:"origins,omitempty"`
}

// CurrencyLiability is the gift card liability in one currency. Closing = Opening + Issued + Added
// + Refunded - Removed - Redeemed - Deleted.
type CurrencyLiability struct {
	Currency string `json:"currency"`
	Opening  int64  `json:"opening"`
	// Issued is the value of created, generated and imported cards.
	Issued int64 `json:"issued"`
	// Added and Removed are balance adjustments other than redemptions and rollbacks.
	Added    int64 `json:"added"`
	Removed  int64 `json:"removed"`
	Redeemed int64 `json:"redeemed"`
	// Refunded is the value restored by rollbacks.
	Refunded int64 `json:"refunded"`
	// Deleted was left on cards that were deleted, alone or with their campaign.
	Deleted int64 `json:"deleted"`
	Closing int64 `json:"closing"`

	// The remaining fields break down Issued, Added and Removed by cause. Sold value was paid by
	// orders, canceled value no longer is, and replaced value moved from lost cards to new ones.
	IssuedSold      int64 `json:"issued_sold,omitempty"`
	AddedSold       int64 `json:"added_sold,omitempty"`
	AddedGoodwill   int64 `json:"added_goodwill,omitempty"`
	AddedReplaced   int64 `json:"added_replaced,omitempty"`
	RemovedCanceled int64 `json:"removed_canceled,omitempty"`
	RemovedReplaced int64 `json:"removed_replaced,omitempty"`
}

// OriginLiability is the liability for one source of funds. For imported cards, Issued is the
// opening balance rather than a sale.
type OriginLiability struct {
	Origin string `json:"origin"` // as in Gift
	CurrencyLiability
}

// Add appends an origin and updates its currency's total.
func (l *Liability) Add(o *OriginLiability) {
	l.Origins = append(l.Origins, *o)
	n := len(l.Data)
	if n == 0 || l.Data[n-1].Currency != o.Currency {
		l.Data = append(l.Data, o.CurrencyLiability)
		return
	}
	sum := &l.Data[n-1]
	sum.Opening += o.Opening
	sum.Issued += o.Issued
	sum.Added += o.Added
	sum.Removed += o.Removed
	sum.Redeemed += o.Redeemed
	sum.Refunded += o.Refunded
	sum.Deleted += o.Deleted
	sum.Closing += o.Closing
	sum.IssuedSold += o.IssuedSold
	sum.AddedSold += o.AddedSold
	sum.AddedGoodwill += o.AddedGoodwill
	sum.AddedReplaced += o.AddedReplaced
	sum.RemovedCanceled += o.RemovedCanceled
	sum.RemovedReplaced += o.RemovedReplaced
}

// OwedCards is a page of GET /v1/liability/cards: gift cards with a balance at a given time. A
// short page is not necessarily the last.
type OwedCards struct {
	Object     string     `json:"object"`   // list
	DataRef    string     `json:"data_ref"` // data
	Data       []OwedCard `json:"data"`
	HasMore    bool       `json:"has_more"`
	NextCursor string     `json:"next_cursor,omitempty"`
}

// OwedCard is a gift card with its historical balance. All other fields are current.
type OwedCard struct {
	VoucherID      string `json:"voucher_id"`
	Code           string `json:"code"`
	CampaignID     string `json:"campaign_id,omitempty"`
	Campaign       string `json:"campaign,omitempty"`
	Origin         string `json:"origin"` // as in Gift
	Currency       string `json:"currency"`
	Owed           int64  `json:"owed"` // minor units
	CreatedAt      Time   `json:"created_at"`
	ExpirationDate Time   `json:"expiration_date,omitzero"`
	// Deleted reports whether the card has since been deleted.
	Deleted bool `json:"deleted,omitempty"`
}
