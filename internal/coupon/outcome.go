package coupon

import "strconv"

// Outcome is the result of a valid request: success, or the first decline in order of Precedence
// (P6). The values are persisted in the log and used in metrics; only append. The comments of the
// constants are published in docs/errors/README.md.
type Outcome uint16

const (
	// OK means that the change is durable and its IDs and amounts are final.
	OK Outcome = 0

	NotFound            Outcome = 1  // no such code
	VoucherDisabled     Outcome = 2  // the code, its campaign or both are disabled
	VoucherNotActive    Outcome = 3  // before the start date
	VoucherExpired      Outcome = 4  // at or after the expiration date
	VoucherNotActiveNow Outcome = 5  // outside the scheduled days or hours
	MissingCustomer     Outcome = 6  // the code has an owner or a per-customer limit, but no customer is identified
	NotTheHolder        Outcome = 7  // the customer is not eligible
	MissingOrder        Outcome = 8  // the discount needs an order
	MissingAmount       Outcome = 9  // the order has no amount
	CurrencyMismatch    Outcome = 10 // the order is in another currency
	OrderRules          Outcome = 11 // the order is not eligible
	CustomerRules       Outcome = 12 // a rule about the customer
	RedemptionRules     Outcome = 13 // a redemption rule fails, or a required identifier or point amount is missing
	QuantityExceeded    Outcome = 14 // a usage limit is reached
	GiftAmountExceeded  Outcome = 15 // the card is empty or its balance is too low
	LockedBySession     Outcome = 16 // the remaining uses are reserved
	AlreadyRolledBack   Outcome = 17 // the redemption is already fully rolled back
	DuplicateFound      Outcome = 18 // the code, campaign or alias exists
	KeyConflict         Outcome = 19 // the idempotency key was used for a different request; an identical retry always returns the original response
	InvalidAmount       Outcome = 20 // a balance change that would go below zero or overflow
	InvalidRollback     Outcome = 21 // a rollback above what is left, or outside the window
	ResourceNotFound    Outcome = 22 // a referenced resource does not exist
	CodeBlocked         Outcome = 23 // a deleted code still has live idempotency receipts
	CapacityExceeded    Outcome = 24 // the memory for records is full
	BudgetExceeded      Outcome = 25 // the remaining budget is too low
	PointsExceeded      Outcome = 26 // the card has too few points
	LastKey             Outcome = 27 // no other API key has this role
	ReferrerRedeems     Outcome = 28 // customers cannot redeem their own referral code
	NoEffect            Outcome = 29 // the code would not reduce the order total
	PINRequired         Outcome = 30 // the PIN is missing
	PINWait             Outcome = 31 // the card is locked after incorrect PINs
	WrongPIN            Outcome = 32 // the PIN is incorrect

	// The remaining outcomes are internal. The engine handles them by retrying.

	TooLate    Outcome = 64 // past its deadline; never applied (P5)
	Stale      Outcome = 65 // evaluated before a fence was raised (P7)
	Reevaluate Outcome = 66 // outside the interval or the basis it was evaluated for (P9)
	Moved      Outcome = 67 // the slot is not owned here
	LookAgain  Outcome = 68 // the proposer's lookup is out of date
)

type outcomeRow struct {
	outcome Outcome
	name    string // unique; the label in metrics and logs
	key     string // documented error key; two outcomes may share one
	status  int    // HTTP
	message string // human-readable; the caller adds details
}

// declines defines each decline's key, status and message, in order of precedence (P6): creation,
// then redemption, then rollback.
//
// To add a decline:
//
//   - Append its constant above, with the reason as its comment, and add its row here.
//   - Add its key to wire/keys.go.
//   - Add a check at the same position in shard/check.go. Declines that depend on the request or
//     campaign are found by the engine's evaluation and reported by that check.
//   - Add any response details where the engine renders declines.
//   - Write docs/errors/KEY.md and run `go generate ./...`.
//
// The tests of coupon, shard and wire report missing steps. Finally, run `go test ./internal/coupon
// -rewrite`.
var declines = [...]outcomeRow{
	{KeyConflict, "idempotency_key_conflict", "idempotency_key_conflict", 409, "The idempotency key was used for another request."},
	{NotFound, "not_found", "not_found", 404, "There is no such resource."},
	{DuplicateFound, "duplicate_found", "duplicate_found", 409, "A resource with this name or code already exists."},
	{CodeBlocked, "code_blocked", "code_blocked", 409, "The code was deleted and cannot be used again yet."},
	{ResourceNotFound, "resource_not_found", "resource_not_found", 404, "A referenced resource does not exist."},
	{LastKey, "last_admin_key", "last_admin_key", 409, "The project's last admin key cannot be revoked."},
	{PINRequired, "pin_required", "pin_required", 400, "The card requires a PIN."},
	{PINWait, "pin_attempts_exceeded", "pin_attempts_exceeded", 400, "The card is temporarily locked after too many incorrect PINs."},
	{WrongPIN, "wrong_pin", "wrong_pin", 400, "The PIN is incorrect."},
	{VoucherDisabled, "voucher_disabled", "voucher_disabled", 400, "The voucher or its campaign is disabled."},
	{VoucherNotActive, "voucher_not_active", "voucher_not_active", 400, "The voucher is not active yet."},
	{VoucherExpired, "voucher_expired", "voucher_expired", 400, "The voucher has expired."},
	{VoucherNotActiveNow, "voucher_not_active_now", "voucher_not_active_now", 400, "The voucher is not active at this time."},
	{MissingCustomer, "missing_customer", "missing_customer", 400, "The voucher can only be redeemed by a known customer."},
	{NotTheHolder, "not_the_holder", "customer_rules_violated", 400, "The customer may not redeem this voucher."},
	{ReferrerRedeems, "referrer_not_permitted_to_redeem", "referrer_not_permitted_to_redeem", 400, "Referrers may not redeem their own code."},
	{MissingOrder, "missing_order", "missing_order", 400, "The voucher requires an order."},
	{MissingAmount, "missing_amount", "missing_amount", 400, "The order has no amount."},
	{CurrencyMismatch, "currency_mismatch", "currency_mismatch", 400, "The order is in another currency."},
	{OrderRules, "order_rules_violated", "order_rules_violated", 400, "The order does not meet the voucher's rules."},
	{CustomerRules, "customer_rules_violated", "customer_rules_violated", 400, "The customer may not redeem this voucher."},
	{RedemptionRules, "redemption_rules_violated", "redemption_rules_violated", 400, "The redemption does not meet the voucher's rules."},
	{QuantityExceeded, "quantity_exceeded", "quantity_exceeded", 400, "The voucher or its campaign has reached a usage limit."},
	{BudgetExceeded, "budget_exceeded", "budget_exceeded", 400, "The discount exceeds the remaining budget."},
	{GiftAmountExceeded, "gift_amount_exceeded", "gift_amount_exceeded", 400, "The gift card's balance is below the requested credits."},
	{PointsExceeded, "loyalty_card_points_exceeded", "loyalty_card_points_exceeded", 400, "The loyalty card does not have enough points."},
	{NoEffect, "no_effect", "no_effect", 400, "The voucher does not reduce the order total."},
	{LockedBySession, "locked_by_session", "locked_by_session", 423, "The voucher's remaining uses are reserved by other sessions."},
	{AlreadyRolledBack, "already_rolled_back", "already_rolled_back", 400, "The redemption has been rolled back."},
	{InvalidRollback, "invalid_rollback_params", "invalid_rollback_params", 400, "The rollback is not valid."},
	{InvalidAmount, "invalid_amount", "invalid_amount", 400, "The amount is not valid."},
	{CapacityExceeded, "capacity", "capacity", 503, "The server has reached a capacity limit."},
}

// nonDeclines holds OK and the internal outcomes, which must never reach a caller.
var nonDeclines = [...]outcomeRow{
	{OK, "ok", "", 200, "Done."},
	{TooLate, "too_late", "", 500, "The command expired and was not applied."},
	{Stale, "stale", "", 500, "The command was evaluated before a change of its campaign."},
	{Reevaluate, "reevaluate", "", 500, "The command was evaluated for another state."},
	{Moved, "moved", "", 500, "The slot is owned by another shard."},
	{LookAgain, "look_again", "", 500, "The command was looked up through an older part of the journal."},
}

// Precedence returns a new slice of all declines, highest precedence first (P6).
func Precedence() []Outcome {
	order := make([]Outcome, len(declines))
	for i := range declines {
		order[i] = declines[i].outcome
	}
	return order
}

// Before reports whether o takes precedence over p. OK and internal outcomes precede nothing.
func (o Outcome) Before(p Outcome) bool {
	for i := range declines {
		if declines[i].outcome == p {
			return false
		}
		if declines[i].outcome == o {
			return true
		}
	}
	return false
}

// RefusalOf returns the first decline with an error key, if any.
func RefusalOf(key string) (Outcome, bool) {
	for i := range declines {
		if declines[i].key == key {
			return declines[i].outcome, true
		}
	}
	return OK, false
}

// String returns the unique name used as a metric label.
func (o Outcome) String() string {
	if row := o.row(); row != nil {
		return row.name
	}
	return "outcome_" + strconv.Itoa(int(o))
}

// Key is the documented error key, as in "voucher_expired"; empty for OK and for
// outcomes that never leave the engine.
func (o Outcome) Key() string {
	if row := o.row(); row != nil {
		return row.key
	}
	return ""
}

// HTTPStatus returns the response status. It is 500 for internal and unknown outcomes.
func (o Outcome) HTTPStatus() int {
	if row := o.row(); row != nil {
		return row.status
	}
	return 500
}

// Message returns the human-readable message.
func (o Outcome) Message() string {
	if row := o.row(); row != nil {
		return row.message
	}
	return ""
}

// Internal reports whether the engine handles o by retrying instead of returning it.
func (o Outcome) Internal() bool { return o >= TooLate }

// OfPIN reports whether o is a PIN decline.
func (o Outcome) OfPIN() bool { return o == PINRequired || o == PINWait || o == WrongPIN }

// Final reports whether o is a success or a decline.
func (o Outcome) Final() bool { return o == OK || o.Refused() }

// Refused reports whether o is a decline.
func (o Outcome) Refused() bool { return o != OK && !o.Internal() && o.row() != nil }

// row returns nil for an unknown outcome, such as one from a newer version.
func (o Outcome) row() *outcomeRow {
	if o == OK || o.Internal() {
		for i := range nonDeclines {
			if nonDeclines[i].outcome == o {
				return &nonDeclines[i]
			}
		}
		return nil
	}
	for i := range declines {
		if declines[i].outcome == o {
			return &declines[i]
		}
	}
	return nil
}
