package wire

// Liability is the answer of GET /v1/liability: what is owed on gift cards, and what
// changed it from one instant to another.
type Liability struct {
	Object string `json:"object"` // liability
	// CampaignID is there when the question was about one campaign.
	CampaignID string `json:"campaign_id,omitempty"`
	// From and To are the instants that were asked for: From inclusive, To not.
	From Time `json:"from,omitzero"`
	To   Time `json:"to,omitzero"`
	// AsOf is the instant up to which nothing is missing. Once it has reached To, the
	// answer never changes.
	AsOf Time `json:"as_of"`
	// Data has a row for each currency, in minor units.
	Data []CurrencyLiability `json:"data"`
	// Origins splits the same by where the money came from: the rows of a currency sum up to that
	// in Data.
	Origins []OriginLiability `json:"origins,omitempty"`
}

// CurrencyLiability is what is owed on the gift cards of one currency. Closing is
// Opening and Issued, Added and Refunded, less Removed, Redeemed and Deleted.
type CurrencyLiability struct {
	Currency string `json:"currency"`
	Opening  int64  `json:"opening"`
	// Issued came with new cards: created, generated or imported.
	Issued int64 `json:"issued"`
	// Added and Removed were changed on cards that were there, but not by redemptions and rollbacks.
	Added    int64 `json:"added"`
	Removed  int64 `json:"removed"`
	Redeemed int64 `json:"redeemed"`
	// Refunded was given back by rollbacks.
	Refunded int64 `json:"refunded"`
	// Deleted was left on cards that were deleted, alone or with their campaign.
	Deleted int64 `json:"deleted"`
	Closing int64 `json:"closing"`

	// The others are parts of Issued, Added and Removed, by their causes. Orders have paid for IssuedSold and AddedSold, and do not pay for
	// RemovedCanceled any more. What is replaced has moved from lost cards to new ones.
	IssuedSold      int64 `json:"issued_sold,omitempty"`
	AddedSold       int64 `json:"added_sold,omitempty"`
	AddedGoodwill   int64 `json:"added_goodwill,omitempty"`
	AddedReplaced   int64 `json:"added_replaced,omitempty"`
	RemovedCanceled int64 `json:"removed_canceled,omitempty"`
	RemovedReplaced int64 `json:"removed_replaced,omitempty"`
}

// OriginLiability is what is owed on cards whose money came from one origin. What was issued on
// cards that were brought along is what they held when they came: an opening balance, and no sale.
type OriginLiability struct {
	Origin string `json:"origin"` // as in Gift
	CurrencyLiability
}

// Add adds what is owed on the cards of one more origin.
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

// OwedCards is the answer of GET /v1/liability/cards: a page of the gift cards that had money at an instant. A page may
// have fewer than were asked for though there are more.
type OwedCards struct {
	Object     string     `json:"object"`   // list
	DataRef    string     `json:"data_ref"` // data
	Data       []OwedCard `json:"data"`
	HasMore    bool       `json:"has_more"`
	NextCursor string     `json:"next_cursor,omitempty"`
}

// OwedCard is a gift card with what it held at an instant. Everything else is said of it as it is now.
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
	// Deleted says that it was deleted since.
	Deleted bool `json:"deleted,omitempty"`
}
