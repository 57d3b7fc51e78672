package wire

// Values of the parameter category of a customer's activity.
const (
	// the customer's orders, redemptions, rollbacks, returns and custom events
	ActivityAction = "ACTION"
	ActivityEffect = "EFFECT" // all the rest
)

// Types of events.
const (
	EventRedemptionSucceeded  = "redemption.succeeded"
	EventRollbackSucceeded    = "redemption.rollback.succeeded"
	EventGoodsReturned        = "redemption.returned"
	EventVoucherCreated       = "voucher.created"
	EventVoucherUpdated       = "voucher.updated"
	EventVoucherDeleted       = "voucher.deleted"
	EventVoucherEnabled       = "voucher.enabled"
	EventVoucherDisabled      = "voucher.disabled"
	EventVoucherPublished     = "voucher.published"
	EventPublicationSucceeded = "publication.succeeded"
	EventGiftTransaction      = "voucher.gift.transaction.created"
	EventLoyaltyTransaction   = "voucher.loyalty_card.transaction.created"
	EventPendingAdded         = "voucher.loyalty_card.pending_points.added"
	EventPendingUpdated       = "voucher.loyalty_card.pending_points.updated"
	EventPendingActivated     = "voucher.loyalty_card.pending_points.activated"
	EventPendingCanceled      = "voucher.loyalty_card.pending_points.canceled"
	EventCampaignCreated      = "campaign.created"
	EventCampaignUpdated      = "campaign.updated"
	EventCampaignDeleted      = "campaign.deleted"
	EventCampaignEnabled      = "campaign.enabled"
	EventCampaignDisabled     = "campaign.disabled"
	EventVouchersGenerated    = "campaign.vouchers.generation.completed"
	EventCustomerCreated      = "customer.created"
	EventCustomerUpdated      = "customer.updated"
	EventCustomerDeleted      = "customer.deleted"
	EventOrderCreated         = "order.created"
	EventOrderUpdated         = "order.updated"
	EventOrderPaid            = "order.paid"
	EventOrderCanceled        = "order.canceled"
	EventSoldBeyondLimit      = "order.sold_beyond_limit"
	EventCustom               = "customer.custom_event"
	EventMessageRefused       = "message.refused"
	EventCardSold             = "gift_card.sold"
	EventCardDue              = "gift_card.due"
	EventCardEnded            = "gift_card.ended"
	EventCardFailed           = "gift_card.failed"
	EventCanceledCardRefunded = "gift_card.refunded_after_cancel"
	EventRewardOwed           = "referral.reward_owed"

	// EventOfAutomation is the prefix of automation event types.
	EventOfAutomation = "automation."
	EventBirthday     = EventOfAutomation + AutomationBirthday
	EventAfterOrder   = EventOfAutomation + AutomationAfterOrder
	EventAbsence      = EventOfAutomation + AutomationAbsence
	EventBalanceEnds  = EventOfAutomation + AutomationBalanceEnds
	EventPointsEnd    = EventOfAutomation + AutomationPointsEnd
	EventCodeEnds     = EventOfAutomation + AutomationCodeEnds
	EventBudget       = EventOfAutomation + AutomationBudget
)

// EventTypes returns all event types that a webhook or queue can subscribe to.
func EventTypes() []string {
	return []string{
		EventRedemptionSucceeded, EventRollbackSucceeded, EventGoodsReturned,
		EventVoucherCreated, EventVoucherUpdated, EventVoucherDeleted, EventVoucherEnabled, EventVoucherDisabled, EventVoucherPublished, EventPublicationSucceeded,
		EventGiftTransaction, EventLoyaltyTransaction, EventPendingAdded, EventPendingUpdated, EventPendingActivated, EventPendingCanceled,
		EventCampaignCreated, EventCampaignUpdated, EventCampaignDeleted, EventCampaignEnabled, EventCampaignDisabled, EventVouchersGenerated,
		EventCustomerCreated, EventCustomerUpdated, EventCustomerDeleted, EventCustom,
		EventOrderCreated, EventOrderUpdated, EventOrderPaid, EventOrderCanceled, EventSoldBeyondLimit,
		EventMessageRefused,
		EventCardSold, EventCardDue, EventCardEnded, EventCardFailed, EventCanceledCardRefunded, EventRewardOwed,
		EventBirthday, EventAfterOrder, EventAbsence, EventBalanceEnds, EventPointsEnd, EventCodeEnds, EventBudget,
	}
}

// Event is one change, in the webhook envelope. GET /v1/events lists events, and GET
// /v1/events/stream sends them live with Cursor as the SSE ID. Ordering is guaranteed per code. A
// stacked redemption or a return emits one event for the order, without a voucher, and one for each
// affected code.
type Event struct {
	ID        string `json:"id"`
	Object    string `json:"object"` // event
	ProjectID string `json:"project_id"`
	Type      string `json:"type"`
	// Source is API, or the name of the job.
	Source string `json:"source"`
	// Test is true for a test event, whose data refers to fictitious objects.
	Test bool `json:"test,omitempty"`
	// By is the author of the change. Omitted for events that predate this field.
	By   *Actor    `json:"by,omitempty"`
	Data EventData `json:"data"`
	// Why is the reason for the event. Included only in voucher timelines.
	Why *EventWhy `json:"why,omitempty"`
	// Cursor resumes GET /v1/events and GET /v1/events/stream immediately after this
	// event.
	Cursor    string `json:"cursor"`
	CreatedAt Time   `json:"created_at"`
}

// EventWhy is the reason for an event. It contains free text, so webhooks and queues omit it.
type EventWhy struct {
	Reason string `json:"reason,omitempty"`
	// Cause is copied from the ledger entry, as are the order and the other voucher.
	Cause          string `json:"cause,omitempty"`
	OrderID        string `json:"order_id,omitempty"`
	OrderSourceID  string `json:"order_source_id,omitempty"`
	OtherVoucherID string `json:"other_voucher_id,omitempty"`
	// ReturnID is the ID of the return that lists the returned items.
	ReturnID string `json:"return_id,omitempty"`
}

// Actor is the author of a change.
type Actor struct {
	Type string `json:"type"`         // staff, key, customer, program or server
	ID   string `json:"id,omitempty"` // the user or API key ID
	// Name is the user's email address or the API key's name. Requires permission to read the audit log.
	Name string `json:"name,omitempty"`
	// DisplayName is the user's name, shown to other users next to manual balance adjustments.
	DisplayName string `json:"display_name,omitempty"`
}

// Actor types in addition to those of the audit log.
const (
	ActorCustomer = "customer" // in the customer portal
	ActorProgram  = "program"  // the Go program that embeds the engine
)

// EventData is the payload of an event. Customers are referenced by ID only.
type EventData struct {
	VoucherID         string     `json:"voucher_id,omitempty"`
	Code              string     `json:"code,omitempty"`
	CampaignID        string     `json:"campaign_id,omitempty"`
	TierID            string     `json:"promotion_tier_id,omitempty"` // set instead of voucher_id for a promotion
	CustomerID        string     `json:"customer_id,omitempty"`
	SourceID          string     `json:"source_id,omitempty"`  // the current source ID of the created or updated customer
	MergedIDs         []string   `json:"merged_ids,omitempty"` // the customers merged into this one
	RedemptionID      string     `json:"redemption_id,omitempty"`
	RollbackID        string     `json:"rollback_id,omitempty"`
	PublicationID     string     `json:"publication_id,omitempty"`
	Codes             []string   `json:"codes,omitempty"` // the codes of a multi-code publication
	OrderID           string     `json:"order_id,omitempty"`
	JobID             string     `json:"async_action_id,omitempty"`
	Amount            Opt[int64] `json:"amount,omitzero"`  // the amount, in minor units or points
	Balance           Opt[int64] `json:"balance,omitzero"` // the card's balance after the change
	Count             Opt[int64] `json:"count,omitzero"`   // the number of codes
	Currency          string     `json:"currency,omitempty"`
	Past              bool       `json:"past,omitempty"`               // whether the order predates migration
	Event             string     `json:"event,omitempty"`              // the name of a custom event
	Metadata          Raw        `json:"metadata,omitempty"`           // custom event metadata, or a gift card's delivery details
	MessageID         string     `json:"message_id,omitempty"`         // the ID of the rejected queue message
	Command           string     `json:"command,omitempty"`            // the command in the rejected message
	Error             string     `json:"error,omitempty"`              // the error key, or the reason a gift card failed
	CardNumber        Opt[int64] `json:"card_number,omitzero"`         // the gift card's sequence number within the order
	Channel           string     `json:"channel,omitempty"`            // the notification channel
	PageURL           string     `json:"page_url,omitempty"`           // the URL of the printable gift card
	StopURL           string     `json:"stop_url,omitempty"`           // the customer's unsubscribe URL
	EndsAt            Time       `json:"ends_at,omitzero"`             // when the code, balance or points expire
	Percent           Opt[int64] `json:"percent,omitzero"`             // the budget threshold reached: 50, 80 or 100
	Limit             Opt[int64] `json:"limit,omitzero"`               // the total budget
	OrderSourceID     string     `json:"order_source_id,omitempty"`    // the shop's order number
	RefundAmount      Opt[int64] `json:"refund_amount,omitzero"`       // the cash to refund
	Fee               Opt[int64] `json:"fee,omitzero"`                 // kept from the refund of a return
	StoreCreditAmount Opt[int64] `json:"store_credit_amount,omitzero"` // the part of a refund that was paid onto a new gift card
	DifferenceDue     Opt[int64] `json:"difference_due,omitzero"`      // the amount to charge after an order change; negative for a refund
	SpentAmount       Opt[int64] `json:"spent_amount,omitzero"`        // the amount already spent from a canceled gift card
	Measure           string     `json:"measure,omitempty"`            // the budget's measure: redemptions, discount_amount, gift_amount, order_amount, units or customers
	// Debt is the card's debt after the change.
	Debt       Opt[int64] `json:"debt,omitzero"`
	DebtChange Opt[int64] `json:"debt_change,omitzero"` // the change in debt; negative for a repayment
}
