package coupon

import "strconv"

// Outcome is what became of a request that was understood: a success or the
// first refusal that applies, in the one order that every part of Scrip keeps
// (P6). The numbers are part of the log format and of metrics: never renumber,
// only append; the order of precedence is the order of refusals below. The comments
// are the reasons that docs/errors/README.md gives.
type Outcome uint16

const (
	// OK: done, durable, and the ids and amounts in the answer are final.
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
	AlreadyRolledBack   Outcome = 17 // nothing of the redemption is left to give back
	DuplicateFound      Outcome = 18 // the code, campaign or alias exists
	KeyConflict         Outcome = 19 // the idempotency key was used for a different request; an identical retry always returns the original response
	InvalidAmount       Outcome = 20 // a balance change that would go below zero or overflow
	InvalidRollback     Outcome = 21 // a rollback above what is left, or outside the window
	ResourceNotFound    Outcome = 22 // a referenced resource does not exist
	CodeBlocked         Outcome = 23 // a deleted code whose receipts are still remembered
	CapacityExceeded    Outcome = 24 // the memory for records is full
	BudgetExceeded      Outcome = 25 // the remaining budget is too low
	PointsExceeded      Outcome = 26 // the card has too few points
	LastKey             Outcome = 27 // without the key nobody would have the rights that it has
	ReferrerRedeems     Outcome = 28 // customers cannot redeem their own referral code
	NoEffect            Outcome = 29 // the code would not reduce the order total
	PINRequired         Outcome = 30 // the PIN is missing
	PINWait             Outcome = 31 // the card is locked after incorrect PINs
	WrongPIN            Outcome = 32 // the PIN is incorrect

	// The answers below never leave the engine: it acts on them and asks again.

	TooLate    Outcome = 64 // stamped after not_after: not done, and it never will be (P5)
	Stale      Outcome = 65 // evaluated before a fence was raised (P7)
	Reevaluate Outcome = 66 // outside the interval or the basis it was evaluated for (P9)
	Moved      Outcome = 67 // the slot is not owned here
	LookAgain  Outcome = 68 // looked through an older archive of the journal
)

// outcomeRow is what the world is told about one outcome.
type outcomeRow struct {
	outcome Outcome
	name    string // unique; the label in metrics and logs
	key     string // documented error key; two outcomes may share one
	status  int    // HTTP
	message string // for people; details come from the caller
}

// refusals is the one place where a refusal gets its key, its status and its text, and
// its place among the others: the winner is above (P6). What belongs to creating comes
// before what belongs to using, what belongs to giving back after it.
//
// To add a refusal:
//
//  1. Append its number above, with the reason as its comment, and its row here.
//  2. wire/keys.go: the constant of its key, for programs that branch on it.
//  3. shard/check.go: a check at the same place in the order. It decides by the state of
//     the code; a refusal that depends on the request or the campaign is found in
//     engine/internal/offers/evaluate.go, and the check tells it.
//  4. engine/internal/offers/refuse.go: the details of an answer, if there is more to say.
//  5. docs/errors/KEY.md: when it comes and what to do. `go generate ./...` brings the
//     row into the tables of docs/errors/README.md.
//
// The tests of coupon, shard and wire name each place that was forgotten; then
// `go test ./coupon -rewrite` notes the new row.
var refusals = [...]outcomeRow{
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

// others are the outcomes that refuse nothing. An internal one that reaches a caller is
// our mistake.
var others = [...]outcomeRow{
	{OK, "ok", "", 200, "Done."},
	{TooLate, "too_late", "", 500, "The command expired and was not applied."},
	{Stale, "stale", "", 500, "The command was evaluated before a change of its campaign."},
	{Reevaluate, "reevaluate", "", 500, "The command was evaluated for another state."},
	{Moved, "moved", "", 500, "The slot is owned by another shard."},
	{LookAgain, "look_again", "", 500, "The command was looked up through an older part of the journal."},
}

// Precedence returns every refusal in the order of P6, the winner first. The
// slice is the caller's.
func Precedence() []Outcome {
	order := make([]Outcome, len(refusals))
	for i := range refusals {
		order[i] = refusals[i].outcome
	}
	return order
}

// Before reports whether o is told rather than p when both apply. OK and the
// internal outcomes have no place in the order and are before nothing.
func (o Outcome) Before(p Outcome) bool {
	for i := range refusals {
		if refusals[i].outcome == p {
			return false
		}
		if refusals[i].outcome == o {
			return true
		}
	}
	return false
}

// RefusalOf returns the refusal that is told under a key, the first of those that share
// it, and whether there is one.
func RefusalOf(key string) (Outcome, bool) {
	for i := range refusals {
		if refusals[i].key == key {
			return refusals[i].outcome, true
		}
	}
	return OK, false
}

// String is the outcome's own name, unique, in the form used as a metric label.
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

// HTTPStatus is the status of the answer. Internal outcomes give 500: one that
// reaches a caller is our mistake, and so is one that is not in the table.
func (o Outcome) HTTPStatus() int {
	if row := o.row(); row != nil {
		return row.status
	}
	return 500
}

// Message is the text of the answer.
func (o Outcome) Message() string {
	if row := o.row(); row != nil {
		return row.message
	}
	return ""
}

// Internal reports whether the engine acts on o and asks again, so that no
// caller ever sees it.
func (o Outcome) Internal() bool { return o >= TooLate }

// OfPIN reports a refusal of somebody who has not shown that the card is theirs.
func (o Outcome) OfPIN() bool { return o == PINRequired || o == PINWait || o == WrongPIN }

// Final reports whether o is an answer for the caller: a success or a refusal.
func (o Outcome) Final() bool { return o == OK || o.Refused() }

// Refused reports whether o is final and not a success.
func (o Outcome) Refused() bool { return o != OK && !o.Internal() && o.row() != nil }

// row returns nil for a number without a row, which a program meets when the log comes
// from a later version.
func (o Outcome) row() *outcomeRow {
	if o == OK || o.Internal() {
		for i := range others {
			if others[i].outcome == o {
				return &others[i]
			}
		}
		return nil
	}
	for i := range refusals {
		if refusals[i].outcome == o {
			return &refusals[i]
		}
	}
	return nil
}
