package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// What programs ask of offers about orders, redemptions and customers, under the names that this package has always had.

// BeginWave says that several requests have arrived together. What RedeemLater has to write for them
// until the wave ends, which must be soon, is written together.
func (e *Engine) BeginWave() Wave { return e.offers.BeginWave() }

// ChangeBalance adds to a gift card or a loyalty card, or takes from it. A source id names
// the change and is its key, whatever the header says: who tries again with a new header,
// as a client does that makes one for each call, does not move the money twice. Without a
// source id the key is the header's (P3).
func (e *Engine) ChangeBalance(ctx context.Context, c Call, ref string, req *wire.BalanceChange) (*wire.BalanceResponse, error) {
	return e.offers.ChangeBalance(ctx, c, ref, req)
}

// Consents lists what customers can agree to.
func (e *Engine) Consents(ctx context.Context, c Call) (*wire.Consents, error) {
	return e.offers.Consents(ctx, c)
}

// Customer reads a customer by id or source id, linearizably.
func (e *Engine) Customer(ctx context.Context, c Call, ref string) (*wire.CustomerAnswer, error) {
	return e.offers.Customer(ctx, c, ref)
}

// CustomerSegments lists the segments that a customer is in.
func (e *Engine) CustomerSegments(ctx context.Context, c Call, ref string) (*wire.List[wire.SegmentName], error) {
	return e.offers.CustomerSegments(ctx, c, ref)
}

// Customers lists customers. A page by the SDK's starting_after is extended to
// the end of its last millisecond, or those of one instant would be lost.
func (e *Engine) Customers(ctx context.Context, c Call, q CustomerQuery) (*wire.List[wire.CustomerAnswer], error) {
	return e.offers.Customers(ctx, c, q)
}

// DeleteCustomer forgets a customer: the key of the profile is destroyed, soon
// also in the log and the snapshots (node/erase.go). Backups made before still have it.
// Redemptions keep an id that means nobody.
func (e *Engine) DeleteCustomer(ctx context.Context, c Call, ref string) error {
	return e.offers.DeleteCustomer(ctx, c, ref)
}

// DeleteCustomerPermanently is DeleteCustomer, with the answer that clients of the older path read.
func (e *Engine) DeleteCustomerPermanently(ctx context.Context, c Call, ref string) (*wire.PermanentDeletion, error) {
	return e.offers.DeleteCustomerPermanently(ctx, c, ref)
}

// Explain runs the functions that decide, with a trace: every check in order,
// actual against wanted, at the present or at a time that the request names. It
// changes nothing.
func (e *Engine) Explain(ctx context.Context, c Call, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	return e.offers.Explain(ctx, c, req)
}

// Prospect says what would refuse a code now, whatever is bought and wherever, and what the code asks of a sale. id is that
// of a code, or of a campaign for a code that it could give. Without a customer, what is asked of one is left out.
func (e *Engine) Prospect(ctx context.Context, c Call, id, customer string) (*wire.ExplainedRedeemable, error) {
	return e.offers.Prospect(ctx, c, id, customer)
}

// Liability says what was owed on gift cards at two instants and what moved between
// them. Up to an instant that is past the answer is final: the same question gets the
// same answer for ever. Without one it has everything that was acknowledged before the
// call.
func (e *Engine) Liability(ctx context.Context, c Call, q LiabilityQuery) (*wire.Liability, error) {
	return e.offers.Liability(ctx, c, q)
}

// MergeCustomers makes two customers one: the one that ref names stays, and the one that
// the request names leads there from then on, with every id and name. Counts of limits
// are the sum over both, codes that either holds may be used, and what the profile of the
// first does not say is taken from the other. It cannot be undone.
func (e *Engine) MergeCustomers(ctx context.Context, c Call, ref string, req *wire.CustomerMerge) (*wire.CustomerAnswer, error) {
	return e.offers.MergeCustomers(ctx, c, ref, req)
}

// Order reads an order by its id or source id.
func (e *Engine) Order(ctx context.Context, c Call, ref string) (*wire.OrderCalculated, error) {
	return e.offers.Order(ctx, c, ref)
}

// Orders lists orders: what the shop wrote down, and what was redeemed on.
func (e *Engine) Orders(ctx context.Context, c Call, q OrderQuery) (*wire.List[wire.OrderCalculated], error) {
	return e.offers.Orders(ctx, c, q)
}

// PutCustomer creates a customer, or with a known id or source id changes the
// fields that the request has. Without both the key decides who is created.
func (e *Engine) PutCustomer(ctx context.Context, c Call, req *wire.Customer) (*wire.CustomerAnswer, error) {
	return e.offers.PutCustomer(ctx, c, req)
}

// PutOrder creates an order, or changes the one that has the id or source id of the request.
func (e *Engine) PutOrder(ctx context.Context, c Call, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return e.offers.PutOrder(ctx, c, req)
}

// Qualify finds what a customer may use on an order: the best deal first, each offer alone on the
// order as it came. Limits, budgets, dates and rules are those of a redemption.
func (e *Engine) Qualify(ctx context.Context, c Call, req *wire.QualificationRequest) (*wire.Qualification, error) {
	return e.offers.Qualify(ctx, c, req)
}

// Redeem uses the codes of a request once, durably, all or none of them, or says why not.
// out is filled on success.
func (e *Engine) Redeem(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	return e.offers.Redeem(ctx, c, req, out)
}

// RedeemBatch redeems up to wire.BatchMax items, each on its own, and answers
// all of them in order. Commands of one shard travel in as few log entries as
// fit; a key that comes twice is answered the second time with the first's
// outcome.
func (e *Engine) RedeemBatch(ctx context.Context, c Call, req *wire.BatchRequest, out *wire.BatchResponse) error {
	return e.offers.RedeemBatch(ctx, c, req, out)
}

// RedeemLater is Redeem for who does not wait for the disk. A waiting goroutine
// keeps its stack and its buffers while hundreds of others pass through the
// processor's cache, and pays for that when it wakes up.
//
// With later false the redemption is over, out is filled or the error says why not,
// and to is not told. With later true to will be told; until then req and out belong
// to the engine. What has no need of the log is never later.
func (e *Engine) RedeemLater(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse, to Answered) (isLater bool, err error) {
	return e.offers.RedeemLater(ctx, c, req, out, to)
}

// Redemption reads a redemption, a rollback or a return by its id, linearizably.
func (e *Engine) Redemption(ctx context.Context, c Call, id string) (*wire.RedemptionEntry, error) {
	return e.offers.Redemption(ctx, c, id)
}

// Redemptions lists redemptions by what the query filters. Rollbacks are in the list of
// their code, and here if the query asks for them.
func (e *Engine) Redemptions(ctx context.Context, c Call, q RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	return e.offers.Redemptions(ctx, c, q)
}

// RefusalCounts counts what the nodes refused. The answer says of which time all
// counters are kept, how many seconds crashes may have taken out of it, and which nodes are
// missing in it.
func (e *Engine) RefusalCounts(ctx context.Context, c Call, q RefusalCountQuery) (*wire.RefusalCounts, error) {
	return e.offers.RefusalCounts(ctx, c, q)
}

// Refusals lists the redemptions that the nodes refused lately, the newest
// first. They are in memory only: Kept says since when, how many have been
// dropped, and which nodes did not answer.
func (e *Engine) Refusals(ctx context.Context, c Call, q RefusalQuery) (*wire.List[wire.Refusal], error) {
	return e.offers.Refusals(ctx, c, q)
}

// ReleaseSession lets go what a session holds of a code. It is done also where nothing
// is held any more: a session that was over is no error of who lets it go.
func (e *Engine) ReleaseSession(ctx context.Context, c Call, code string, key string) error {
	return e.offers.ReleaseSession(ctx, c, code, key)
}

// EndSession lets go all that a session holds. It is done also where that is nothing.
func (e *Engine) EndSession(ctx context.Context, c Call, key string) error {
	return e.offers.EndSession(ctx, c, key)
}

// BeyondLimitQuery asks for what was sold beyond the limit.
type BeyondLimitQuery = offers.BeyondLimitQuery

// BeyondLimit lists what shops have given, and what could not be redeemed.
func (e *Engine) BeyondLimit(ctx context.Context, c Call, q BeyondLimitQuery) (*wire.List[wire.BeyondLimit], error) {
	return e.offers.BeyondLimit(ctx, c, q)
}

// UpdateBeyondLimit says whether somebody has dealt with an entry.
func (e *Engine) UpdateBeyondLimit(ctx context.Context, c Call, id string, req *wire.BeyondLimitUpdate) (*wire.BeyondLimit, error) {
	return e.offers.UpdateBeyondLimit(ctx, c, id, req)
}

// ChangeOrder changes an order that codes were redeemed on: other lines, another amount, other codes. What the order has
// taken is its own, and nobody else can take it in between. ref is its id or source id; out is filled on success.
func (e *Engine) ChangeOrder(ctx context.Context, c Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	return e.offers.ChangeOrder(ctx, c, ref, req, out)
}

// Return takes goods of an order back: it says what the customer gets for them, and gives
// gift cards and budgets theirs, in one step. The codes stay used; who undoes the order
// rolls it back. Both may happen to one order, in any sequence: what went back once is
// not there to go back again.
//
// What the units are worth is computed here, from the records, and decided by the shard:
// it takes the command only when no other return came in between.
func (e *Engine) Return(ctx context.Context, c Call, id string, req *wire.ReturnRequest) (*wire.Return, error) {
	return e.offers.Return(ctx, c, id, req)
}

// Rollback gives a redemption back: every counter that it took, and the credits,
// all of them or a part. A key makes a retry safe; without one a second rollback
// is already_rolled_back. The redemption that stands for several gives all of them back.
func (e *Engine) Rollback(ctx context.Context, c Call, id string, req *wire.RollbackRequest) (*wire.Rollback, error) {
	return e.offers.Rollback(ctx, c, id, req)
}

// Rollbacks is Rollback with an answer for each redemption that was given back.
func (e *Engine) Rollbacks(ctx context.Context, c Call, id string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	return e.offers.Rollbacks(ctx, c, id, req)
}

// SetEarlierOrders says what a customer ordered before the shop moved here. It is an order of the
// journal that stands for many, and no list of orders has it. Saying it again replaces it.
func (e *Engine) SetEarlierOrders(ctx context.Context, c Call, ref string, req *wire.EarlierOrders) (*wire.CustomerAnswer, error) {
	return e.offers.SetEarlierOrders(ctx, c, ref, req)
}

// Timeline lists everything that happened to a code.
func (e *Engine) Timeline(ctx context.Context, c Call, code string, p Page) (*wire.List[wire.Event], error) {
	return e.offers.Timeline(ctx, c, code, p)
}

// Transactions lists the ledger of a gift card or a loyalty card. The amounts of all its entries sum up
// to what the card holds.
func (e *Engine) Transactions(ctx context.Context, c Call, code string, p Page) (*wire.List[wire.Transaction], error) {
	return e.offers.Transactions(ctx, c, code, p)
}

// UpdateConsents keeps what a customer agrees to, and what not.
func (e *Engine) UpdateConsents(ctx context.Context, c Call, customer string, said map[string]bool) error {
	return e.offers.UpdateConsents(ctx, c, customer, said)
}

// UpdateCustomer changes the fields that the request names, and of metadata the keys; null
// clears one. An address is one field: half of two would be nobody's.
func (e *Engine) UpdateCustomer(ctx context.Context, c Call, ref string, req *wire.CustomerUpdate) (*wire.CustomerAnswer, error) {
	return e.offers.UpdateCustomer(ctx, c, ref, req)
}

// UpdateOrder changes the fields that the request has, and of metadata the keys.
func (e *Engine) UpdateOrder(ctx context.Context, c Call, ref string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	return e.offers.UpdateOrder(ctx, c, ref, req)
}

// Validate says what a redemption of the same request would get now. It changes
// nothing and promises nothing for later: only redeeming counts, or a session, which
// reserves what is applicable.
func (e *Engine) Validate(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	return e.offers.Validate(ctx, c, req, out)
}

// ValidatePromotions finds the promotion tiers that apply to an order now, the best first: each
// to the order as it came, as if it were the only one.
func (e *Engine) ValidatePromotions(ctx context.Context, c Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return e.offers.ValidatePromotions(ctx, c, req)
}

// ValidateVoucher is Validate in the older shape of /vouchers/{code}/validate.
func (e *Engine) ValidateVoucher(ctx context.Context, c Call, code string, req *wire.RedeemRequest) (*wire.VoucherValidation, error) {
	return e.offers.ValidateVoucher(ctx, c, code, req)
}

// VoucherRedemptions lists the redemptions and rollbacks of one code.
func (e *Engine) VoucherRedemptions(ctx context.Context, c Call, code string, p Page) (*wire.List[wire.RedemptionEntry], error) {
	return e.offers.VoucherRedemptions(ctx, c, code, p)
}

// ValidateTier is Validate for one promotion tier, in the older shape of /promotions/tiers/{id}/validation.
func (e *Engine) ValidateTier(ctx context.Context, c Call, id string, req *wire.RedeemRequest) (*wire.TierValidation, error) {
	return e.offers.ValidateTier(ctx, c, id, req)
}
