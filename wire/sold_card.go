package wire

// ProductGiftCard marks a product as a gift card. Scrip extension.
type ProductGiftCard struct {
	// Campaign is the ID or name of a gift campaign. Responses use the ID.
	Campaign string `json:"campaign" max:"255"`
	// MinAmount and MaxAmount bound what one card is worth, in the currency of the campaign.
	MinAmount int64 `json:"min_amount"`
	MaxAmount int64 `json:"max_amount"`
}

// CardWishField is the line metadata key that holds a CardWish.
const CardWishField = "gift_card"

// CardWish holds the delivery options for a line's gift cards. As metadata, it is erased with the
// buyer.
type CardWish struct {
	Email   string `json:"email,omitempty"` // of the recipient
	To      string `json:"to,omitempty"`    // recipient's name
	From    string `json:"from,omitempty"`
	Message string `json:"message,omitempty"`
	// Language applies to the email and the printable page.
	Language string `json:"language,omitempty"`
	// DeliverAt is a timestamp, or a date with optional time in the project's time zone. Absent
	// means immediately.
	DeliverAt string `json:"deliver_at,omitempty"`
	// Channel defaults to mail if Email is set, and to page otherwise.
	Channel string `json:"channel,omitempty"`
	// Code identifies a blank physical card to load.
	Code string `json:"code,omitempty"`
}

// Notification channels. Each also emits an event.
const (
	ChannelMail  = "mail"  // Scrip sends an email
	ChannelPage  = "page"  // the buyer prints a page
	ChannelEvent = "event" // the shop handles delivery
)

// Values of SoldCard.Status.
const (
	CardPending   = "PENDING"   // about to be issued
	CardScheduled = "SCHEDULED" // issued, awaiting its delivery time
	CardDelivered = "DELIVERED"
	CardEnded     = "ENDED"
	CardFailed    = "FAILED"
)

// SoldCard is a gift card sold in an order. Scrip extension.
type SoldCard struct {
	// Number is the card's stable sequence number in the order, from 1.
	Number  int64  `json:"number"`
	OrderID string `json:"order_id"`
	// Line is the zero-based item index. It is absent if the line was removed.
	Line       Opt[int64] `json:"line,omitzero"`
	Status     string     `json:"status"`
	CampaignID string     `json:"campaign_id"`
	Amount     int64      `json:"amount"`
	Currency   string     `json:"currency"`
	Channel    string     `json:"channel"`
	DeliverAt  Time       `json:"deliver_at,omitzero"`
	VoucherID  string     `json:"voucher_id,omitempty"`
	Code       string     `json:"code,omitempty"`
	// PageURL is the printable card. It needs no API key.
	PageURL string `json:"page_url,omitempty"`
	// TakenBack is the unspent balance at cancellation.
	TakenBack Opt[int64] `json:"taken_back,omitzero"`
	Error     string     `json:"error,omitempty"` // failure reason
	Object    string     `json:"object"`          // sold_gift_card
}

// CardActivation is the body of POST /v1/vouchers/{code}/activation, which sells a blank card at a
// register. Scrip extension.
type CardActivation struct {
	Amount int64 `json:"amount"`
	// SourceID deduplicates the sale, for example by receipt number.
	SourceID string `json:"source_id" max:"200"`
}

// CardTopUp is the body of POST /v1/vouchers/{code}/top-ups.
type CardTopUp struct {
	Amount int64 `json:"amount"`
	// SourceID deduplicates the sale, for example by receipt number.
	SourceID string `json:"source_id" max:"200"`
}
