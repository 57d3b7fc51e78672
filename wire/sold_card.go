package wire

// ProductGiftCard says that a product is a gift card. Ours.
type ProductGiftCard struct {
	// Campaign is one of gift cards, by its id or name. An answer has the id.
	Campaign string `json:"campaign" max:"255"`
	// MinAmount and MaxAmount bound what one card is worth, in the currency of the campaign.
	MinAmount int64 `json:"min_amount"`
	MaxAmount int64 `json:"max_amount"`
}

// CardWishField is the member of a line's metadata that has a CardWish.
const CardWishField = "gift_card"

// CardWish is what the buyer says of the gift cards of a line. It is metadata, so its texts are erased with her.
type CardWish struct {
	Email   string `json:"email,omitempty"` // of the recipient
	To      string `json:"to,omitempty"`    // her name
	From    string `json:"from,omitempty"`
	Message string `json:"message,omitempty"`
	// Language is that of the mail and the page.
	Language string `json:"language,omitempty"`
	// DeliverAt is an instant, or a day with or without a time by the clocks of the project. Absent is at once.
	DeliverAt string `json:"deliver_at,omitempty"`
	// Channel is absent for mail where there is an address, and else for page.
	Channel string `json:"channel,omitempty"`
	// Code is that of a blank card of plastic, which gets the amount.
	Code string `json:"code,omitempty"`
}

// How somebody is told of something that is due. There is an event each time.
const (
	ChannelMail  = "mail"  // Scrip sends a mail
	ChannelPage  = "page"  // the buyer prints a page
	ChannelEvent = "event" // a system of the shop does it
)

// Values of SoldCard.Status.
const (
	CardPending   = "PENDING"   // it is made in a moment
	CardScheduled = "SCHEDULED" // it is there, and its hour has not come
	CardDelivered = "DELIVERED"
	CardEnded     = "ENDED"
	CardFailed    = "FAILED"
)

// SoldCard is a gift card that an order has sold. Ours.
type SoldCard struct {
	// Number counts the cards of the order from 1, and stays.
	Number  int64  `json:"number"`
	OrderID string `json:"order_id"`
	// Line is the place among the items of the order, from 0; absent when the line is gone.
	Line       Opt[int64] `json:"line,omitzero"`
	Status     string     `json:"status"`
	CampaignID string     `json:"campaign_id"`
	Amount     int64      `json:"amount"`
	Currency   string     `json:"currency"`
	Channel    string     `json:"channel"`
	DeliverAt  Time       `json:"deliver_at,omitzero"`
	VoucherID  string     `json:"voucher_id,omitempty"`
	Code       string     `json:"code,omitempty"`
	// PageURL opens the card as a page to print, without a key.
	PageURL string `json:"page_url,omitempty"`
	// TakenBack is what was unspent when it ended.
	TakenBack Opt[int64] `json:"taken_back,omitzero"`
	Error     string     `json:"error,omitempty"` // why it has failed
	Object    string     `json:"object"`          // sold_gift_card
}

// CardActivation is the body of POST /v1/vouchers/{code}/activation: a blank card is sold at a till. Ours.
type CardActivation struct {
	Amount int64 `json:"amount"`
	// SourceID names the sale, as the number of a receipt does. The same again activates nothing.
	SourceID string `json:"source_id" max:"200"`
}
