package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/wire"
)

// BeginWave marks the arrival of several requests. RedeemLater batches their writes until the wave
// ends, so end it promptly.
func (e *Engine) BeginWave() Wave { return e.redemption.BeginWave() }

// ChangeBalance credits or debits a gift or loyalty card. A source ID takes precedence over the
// idempotency header, so a retry with a fresh header does not move the money twice (P3).
func (e *Engine) ChangeBalance(ctx context.Context, c Call, ref string, req *wire.BalanceChange) (*wire.BalanceResponse, error) {
	return e.vouchers.ChangeBalance(ctx, c, ref, req)
}

// Consents lists the consents that customers can give.
func (e *Engine) Consents(ctx context.Context, c Call) (*wire.Consents, error) {
	return e.customers.Consents(ctx, c)
}

// Customer returns a customer by ID or source ID. The read is linearizable.
func (e *Engine) Customer(ctx context.Context, c Call, ref string) (*wire.CustomerAnswer, error) {
	return e.customers.Customer(ctx, c, ref)
}

// CustomerSegments lists the segments that a customer is in.
func (e *Engine) CustomerSegments(ctx context.Context, c Call, ref string) (*wire.List[wire.SegmentName], error) {
	return e.customers.CustomerSegments(ctx, c, ref)
}

// Customers lists customers. A page requested with starting_after extends to the end of its last
// millisecond, so that no customer is skipped.
func (e *Engine) Customers(ctx context.Context, c Call, q CustomerQuery) (*wire.List[wire.CustomerAnswer], error) {
	return e.customers.Customers(ctx, c, q)
}

// DeleteCustomer erases a customer by destroying the profile's encryption key, which is purged from
// the log and snapshots soon after. Earlier backups still contain it. Redemptions keep an anonymous
// ID.
func (e *Engine) DeleteCustomer(ctx context.Context, c Call, ref string) error {
	return e.customers.DeleteCustomer(ctx, c, ref)
}

// DeleteCustomerPermanently is DeleteCustomer with the response of the legacy endpoint.
func (e *Engine) DeleteCustomerPermanently(ctx context.Context, c Call, ref string) (*wire.PermanentDeletion, error) {
	return e.customers.DeleteCustomerPermanently(ctx, c, ref)
}

// Explain traces every check of a redemption with its actual and expected values, at the current or
// requested time. It writes nothing.
func (e *Engine) Explain(ctx context.Context, c Call, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	return e.redemption.Explain(ctx, c, req)
}

// Prospect reports a code's purchase requirements and any decline reason that is independent of
// cart and store. id is a code's ID, or a campaign's for a code it could issue. Customer checks are
// skipped if customer is "".
func (e *Engine) Prospect(ctx context.Context, c Call, id, customer string) (*wire.ExplainedRedeemable, error) {
	return e.redemption.Prospect(ctx, c, id, customer)
}

// Liability reports the opening and closing gift card liability and the movements in between. A
// report that ends in the past is final. An open-ended one includes every write acknowledged before
// the call.
func (e *Engine) Liability(ctx context.Context, c Call, q LiabilityQuery) (*wire.Liability, error) {
	return e.reports.Liability(ctx, c, q)
}

// MergeCustomers irreversibly merges the request's customer into ref. All identifiers then resolve
// to ref, limit usage is summed, codes of both remain usable, and empty profile fields are filled
// from the merged customer.
func (e *Engine) MergeCustomers(ctx context.Context, c Call, ref string, req *wire.CustomerMerge) (*wire.CustomerAnswer, error) {
	return e.customers.MergeCustomers(ctx, c, ref, req)
}

// Order reads an order by its id or source id.
func (e *Engine) Order(ctx context.Context, c Call, ref string) (*wire.OrderCalculated, error) {
	return e.orders.Order(ctx, c, ref)
}

// Orders lists orders, whether written by the shop or created by a redemption.
func (e *Engine) Orders(ctx context.Context, c Call, q OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	return e.orders.Orders(ctx, c, q)
}

// PutCustomer creates a customer, or updates the one with the request's ID or source ID. Without
// either, the idempotency key identifies the new customer.
func (e *Engine) PutCustomer(ctx context.Context, c Call, req *wire.Customer) (*wire.CustomerAnswer, error) {
	return e.customers.PutCustomer(ctx, c, req)
}

// PutOrder creates an order, or changes the one that has the id or source id of the request.
func (e *Engine) PutOrder(ctx context.Context, c Call, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return e.orders.PutOrder(ctx, c, req)
}

// Qualify lists the offers a customer can use on an order, best first. Each is evaluated
// independently, with the same checks as a redemption.
func (e *Engine) Qualify(ctx context.Context, c Call, req *wire.QualificationRequest) (*wire.Qualification, error) {
	return e.redemption.Qualify(ctx, c, req)
}

// Redeem redeems the request's codes atomically, durably and at most once. It fills out on success.
func (e *Engine) Redeem(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	return e.redemption.Redeem(ctx, c, req, out)
}

// RedeemBatch redeems up to wire.BatchMax independent items and returns their results in order.
// Each shard's commands share as few log entries as possible. A repeated key replays the first
// outcome.
func (e *Engine) RedeemBatch(ctx context.Context, c Call, req *wire.BatchRequest, out *wire.BatchResponse) error {
	return e.redemption.RedeemBatch(ctx, c, req, out)
}

// RedeemLater is an asynchronous Redeem that avoids parking a goroutine, whose stack and buffers
// would go cold in the CPU cache.
//
// If isLater is false, the result is in out or err and the callback is not called; that is always
// so when no log write is needed. Otherwise the engine owns req and out until it calls the
// callback.
func (e *Engine) RedeemLater(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to Answered) (isLater bool, err error) {
	return e.redemption.RedeemLater(ctx, c, req, out, to)
}

// Redemption returns a redemption, rollback or return by ID. The read is linearizable.
func (e *Engine) Redemption(ctx context.Context, c Call, id string) (*wire.RedemptionEntry, error) {
	return e.orders.Redemption(ctx, c, id)
}

// Redemptions lists matching redemptions, and rollbacks if the query requests them.
func (e *Engine) Redemptions(ctx context.Context, c Call, q RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	return e.reports.Redemptions(ctx, c, q)
}

// RefusalCounts counts declines across nodes. The result includes the retained time range, the
// seconds possibly lost to crashes, and any missing nodes.
func (e *Engine) RefusalCounts(ctx context.Context, c Call, q RefusalCountQuery) (*wire.RefusalCounts, error) {
	return e.reports.RefusalCounts(ctx, c, q)
}

// Refusals lists recent declines of all nodes, newest first. They are held only in memory; Kept
// reports since when, how many were dropped and which nodes did not respond.
func (e *Engine) Refusals(ctx context.Context, c Call, q RefusalQuery) (*wire.List[wire.Refusal], error) {
	return e.reports.Refusals(ctx, c, q)
}

// ReleaseSession releases a session's reservation of a code. It succeeds even if the reservation
// has expired.
func (e *Engine) ReleaseSession(ctx context.Context, c Call, code string, key string) error {
	return e.redemption.ReleaseSession(ctx, c, code, key)
}

// EndSession releases all of a session's reservations. It succeeds even if there are none.
func (e *Engine) EndSession(ctx context.Context, c Call, key string) error {
	return e.redemption.EndSession(ctx, c, key)
}

// BeyondLimitQuery filters the list of over-limit sales.
type BeyondLimitQuery = redemption.BeyondLimitQuery

// BeyondLimit lists the amounts that offline sales granted but that could not be redeemed.
func (e *Engine) BeyondLimit(ctx context.Context, c Call, q BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	return e.redemption.BeyondLimit(ctx, c, q)
}

// UpdateBeyondLimit marks an over-limit sale as open or resolved.
func (e *Engine) UpdateBeyondLimit(ctx context.Context, c Call, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	return e.redemption.UpdateBeyondLimit(ctx, c, id, req)
}

// ChangeOrder changes a redeemed order's items, amount or codes, without releasing its usage to
// other orders in between. ref is an ID or source ID. It fills out on success.
func (e *Engine) ChangeOrder(ctx context.Context, c Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	return e.redemption.ChangeOrder(ctx, c, ref, req, out)
}

// Return records returned items, reports the customer's refund, and atomically credits gift cards
// and budgets. Codes stay used; use Rollback to undo the order. The two can be combined in any
// order without refunding anything twice.
//
// Amounts are computed from stored records, and the shard accepts them only if no other return has
// intervened.
func (e *Engine) Return(ctx context.Context, c Call, id string, req *wire.ReturnRequest) (*wire.Return, error) {
	return e.orders.Return(ctx, c, id, req)
}

// Rollback reverses a redemption, restoring its counters and all or part of its credits. Rolling
// back a parent reverses all its children. Without an idempotency key, a retry fails with
// already_rolled_back.
func (e *Engine) Rollback(ctx context.Context, c Call, id string, req *wire.RollbackRequest) (*wire.Rollback, error) {
	return e.orders.Rollback(ctx, c, id, req)
}

// Rollbacks is Rollback with a result for each reversed redemption.
func (e *Engine) Rollbacks(ctx context.Context, c Call, id string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	return e.orders.Rollbacks(ctx, c, id, req)
}

// SetEarlierOrders sets a customer's order totals from before the migration to Scrip, replacing
// earlier values. They are stored as one aggregate order that no list shows.
func (e *Engine) SetEarlierOrders(ctx context.Context, c Call, ref string, req *wire.EarlierOrders) (*wire.CustomerAnswer, error) {
	return e.customers.SetEarlierOrders(ctx, c, ref, req)
}

// Timeline lists everything that happened to a code.
func (e *Engine) Timeline(ctx context.Context, c Call, code string, p Page) (*wire.List[wire.Event], error) {
	return e.reports.Timeline(ctx, c, code, p)
}

// Transactions lists a gift or loyalty card's ledger. The entries add up to its balance.
func (e *Engine) Transactions(ctx context.Context, c Call, code string, p Page) (*wire.List[wire.Transaction], error) {
	return e.vouchers.Transactions(ctx, c, code, p)
}

// UpdateConsents grants or withdraws a customer's consents.
func (e *Engine) UpdateConsents(ctx context.Context, c Call, customer string, consents map[string]bool) error {
	return e.customers.UpdateConsents(ctx, c, customer, consents)
}

// UpdateCustomer applies a partial update; null clears a field. Metadata is merged by key, and the
// address is replaced as a whole.
func (e *Engine) UpdateCustomer(ctx context.Context, c Call, ref string, req *wire.CustomerUpdate) (*wire.CustomerAnswer, error) {
	return e.customers.UpdateCustomer(ctx, c, ref, req)
}

// UpdateOrder applies a partial update. Metadata is merged by key.
func (e *Engine) UpdateOrder(ctx context.Context, c Call, ref string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return e.orders.UpdateOrder(ctx, c, ref, req)
}

// Validate returns the result that redeeming the request would have now. It guarantees nothing for
// later unless the request has a session, which reserves the applicable codes.
func (e *Engine) Validate(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	return e.redemption.Validate(ctx, c, req, out)
}

// ValidatePromotions lists the promotion tiers that apply to an order, best first, each evaluated
// independently.
func (e *Engine) ValidatePromotions(ctx context.Context, c Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return e.redemption.ValidatePromotions(ctx, c, req)
}

// ValidateVoucher is Validate in the legacy format of /vouchers/{code}/validate.
func (e *Engine) ValidateVoucher(ctx context.Context, c Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return e.redemption.ValidateVoucher(ctx, c, code, req)
}

// VoucherRedemptions lists the redemptions and rollbacks of one code.
func (e *Engine) VoucherRedemptions(ctx context.Context, c Call, code string, p Page) (*wire.List[wire.RedemptionEntry], error) {
	return e.reports.VoucherRedemptions(ctx, c, code, p)
}

// ValidateTier is Validate for one promotion tier, in the older shape of /promotions/tiers/{id}/validation.
func (e *Engine) ValidateTier(ctx context.Context, c Call, id string, req *wire.RedeemRequest) (*wire.TierValidation, error) {
	return e.redemption.ValidateTier(ctx, c, id, req)
}
