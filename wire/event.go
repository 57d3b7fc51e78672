package wire

// Values of the parameter category of a customer's activity.
const (
	ActivityAction = "ACTION" // what she did: orders, redemptions, rollbacks, returns and custom events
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

	// EventOfAutomation begins the types of what happens by itself.
	EventOfAutomation = "automation."
	EventBirthday     = EventOfAutomation + AutomationBirthday
	EventAfterOrder   = EventOfAutomation + AutomationAfterOrder
	EventAbsence      = EventOfAutomation + AutomationAbsence
	EventBalanceEnds  = EventOfAutomation + AutomationBalanceEnds
	EventPointsEnd    = EventOfAutomation + AutomationPointsEnd
	EventCodeEnds     = EventOfAutomation + AutomationCodeEnds
	EventBudget       = EventOfAutomation + AutomationBudget
)

// EventTypes are all that a webhook or a queue can be for.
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

// Event is one change, in the envelope of webhooks. GET /v1/events lists them;
// GET /v1/events/stream sends them as they happen, with Cursor as the id of each
// server-sent event. Order is promised per code. Several codes on one order make one
// event for the order, which names no voucher, and one for each code. So does a return of
// goods: one for the order, and one for each code that gave something back.
type Event struct {
	ID        string `json:"id"`
	Object    string `json:"object"` // event
	ProjectID string `json:"project_id"`
	Type      string `json:"type"`
	// Source is API, or the name of the job.
	Source string `json:"source"`
	// Test is true if nothing has happened: somebody tries whether events arrive, and data names things that are nowhere.
	Test bool `json:"test,omitempty"`
	// By is who made the change; absent where that was not kept yet.
	By   *Actor    `json:"by,omitempty"`
	Data EventData `json:"data"`
	// Why is there in the timeline of a code alone.
	Why *EventWhy `json:"why,omitempty"`
	// Cursor resumes GET /v1/events and GET /v1/events/stream right behind this
	// event.
	Cursor    string `json:"cursor"`
	CreatedAt Time   `json:"created_at"`
}

// EventWhy says why something happened to a code. People write reasons, so no webhook and no queue gets them.
type EventWhy struct {
	Reason string `json:"reason,omitempty"`
	// Cause, the order and OtherVoucherID are those of the entry in the ledger.
	Cause          string `json:"cause,omitempty"`
	OrderID        string `json:"order_id,omitempty"`
	OrderSourceID  string `json:"order_source_id,omitempty"`
	OtherVoucherID string `json:"other_voucher_id,omitempty"`
	// ReturnID names the return that says which goods came back.
	ReturnID string `json:"return_id,omitempty"`
}

// Actor is who made a change.
type Actor struct {
	Type string `json:"type"`         // staff, key, customer, program or server
	ID   string `json:"id,omitempty"` // of a member of the team, or of a key
	// Name is the e-mail address of a member of the team, or the name of a key, for who may read the audit log.
	Name string `json:"name,omitempty"`
	// DisplayName is what a member of the team is called. Her colleagues read it beside a balance that she has changed by hand.
	DisplayName string `json:"display_name,omitempty"`
}

// Others who may have made a change, beside those of the audit log.
const (
	ActorCustomer = "customer" // on her own page
	ActorProgram  = "program"  // the Go program that embeds the engine
)

// EventData is what changed. Customers are named by id only.
type EventData struct {
	VoucherID     string     `json:"voucher_id,omitempty"`
	Code          string     `json:"code,omitempty"`
	CampaignID    string     `json:"campaign_id,omitempty"`
	TierID        string     `json:"promotion_tier_id,omitempty"` // instead of a voucher
	CustomerID    string     `json:"customer_id,omitempty"`
	SourceID      string     `json:"source_id,omitempty"`  // of a customer who was created or changed, as it is now
	MergedIDs     []string   `json:"merged_ids,omitempty"` // customers who became this one
	RedemptionID  string     `json:"redemption_id,omitempty"`
	RollbackID    string     `json:"rollback_id,omitempty"`
	PublicationID string     `json:"publication_id,omitempty"`
	Codes         []string   `json:"codes,omitempty"` // of a publication of several
	OrderID       string     `json:"order_id,omitempty"`
	JobID         string     `json:"async_action_id,omitempty"`
	Amount        Opt[int64] `json:"amount,omitzero"`  // in the smallest unit of the currency, or in points
	Balance       Opt[int64] `json:"balance,omitzero"` // of a card, after the change
	Count         Opt[int64] `json:"count,omitzero"`   // of codes
	Currency      string     `json:"currency,omitempty"`
	Past          bool       `json:"past,omitempty"`            // of an order from before the shop moved here
	Event         string     `json:"event,omitempty"`           // the name of a custom event
	Metadata      Raw        `json:"metadata,omitempty"`        // of a custom event; of a gift card that is due, its CardWish
	MessageID     string     `json:"message_id,omitempty"`      // of a message of a queue whose command was refused
	Command       string     `json:"command,omitempty"`         // what that asked for
	Error         string     `json:"error,omitempty"`           // and the key of the error; why a gift card has failed
	CardNumber    Opt[int64] `json:"card_number,omitzero"`      // among the gift cards that the order has sold
	Channel       string     `json:"channel,omitempty"`         // by which somebody is told
	PageURL       string     `json:"page_url,omitempty"`        // of a gift card, to print
	StopURL       string     `json:"stop_url,omitempty"`        // by which the customer ends such messages
	EndsAt        Time       `json:"ends_at,omitzero"`          // when the code, the balance or the points end
	Percent       Opt[int64] `json:"percent,omitzero"`          // of a budget that is taken: 50, 80 or 100
	Limit         Opt[int64] `json:"limit,omitzero"`            // the whole of that budget
	OrderSourceID string     `json:"order_source_id,omitempty"` // the shop's number of the order
	RefundAmount  Opt[int64] `json:"refund_amount,omitzero"`    // what the customer gets back in money for goods
	DifferenceDue Opt[int64] `json:"difference_due,omitzero"`   // after a change of the order, as in its answer
	SpentAmount   Opt[int64] `json:"spent_amount,omitzero"`     // of a gift card that has ended
	Measure       string     `json:"measure,omitempty"`         // what it counts: redemptions, discount_amount, gift_amount or order_amount
	// Debt is the card's debt afterwards. DebtChange is negative for a repayment.
	Debt       Opt[int64] `json:"debt,omitzero"`
	DebtChange Opt[int64] `json:"debt_change,omitzero"`
}
