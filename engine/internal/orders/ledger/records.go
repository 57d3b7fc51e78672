package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Records are the decoded records of one order.
type Records struct {
	Write    *Write    // the shop's latest, or nil
	Requests []Request // oldest first

	// PaidSale is the sale that the order's payment refers to. It is needed only if that sale's
	// request may have been rolled back.
	PaidSale *Sale
}

// Write is the order as the shop stored it.
type Write struct {
	At       Moment
	Items    []wire.OrderItem
	Amount   int64
	Discount int64 // the shop's own; ignored once the order has a request

	OverLimit OverLimits // of reports without a record, or as the shop has restated them
	Restates  int        // the number of leading requests whose over-limit amounts those replace

	// IsDraft lets a later request replace the lines, since a customer may edit the cart at checkout.
	IsDraft bool
}

// Sale is a cart with the steps that priced it.
type Sale struct {
	Order      *discount.Order  // nil for a redemption without an order
	Items      []wire.OrderItem // Order.Items in request form
	AddedItems []wire.OrderItem // the lines that the steps appended
	Steps      []discount.Step
	OverLimit  OverLimits // on Items
}

// Request is a redemption request or an order change.
type Request struct {
	Sale
	At       Moment
	IsChange bool

	// ContinuesSale is set if the request takes over a sale whose codes were all rolled back.
	ContinuesSale bool

	// Unlisted are the units of a change's lines that Scrip added, because they are charged gifts.
	Unlisted []wire.OrderItem

	// Redemptions has an entry for each step. A cart that got no promotion has one without a step.
	Redemptions Redemptions

	// Successor is the change that replaced the request and removed all codes, or nil.
	Successor *Sale
	// Return is the latest return from the request or its successor, or nil.
	Return *Return
}

// Redemption is one code's or promotion's deduction from an order, with its rollbacks.
type Redemption struct {
	ID         coupon.ID
	IsDiscount bool // lowers the price; includes a payment with points
	IsPayment  bool // spends a gift card's balance or points

	Deduction int64
	Refunded  int64 // by returns and rollbacks

	LastRollback coupon.ID // partial or full; zero if it has none
	EndedAt      Moment    // of the full rollback; zero while active
	ReplacedBy   coupon.ID // the order change that ended it, or zero
	IsRetained   bool      // that change redeemed the code again
}

// IsActive reports whether the redemption is neither fully rolled back nor replaced.
func (r Redemption) IsActive() bool { return r.EndedAt == Moment{} }

// IsReplaced reports whether an order change ended the redemption.
func (r Redemption) IsReplaced() bool { return r.ReplacedBy != coupon.ID{} }

// HasRollback reports whether any part was rolled back, refunded or replaced.
func (r Redemption) HasRollback() bool { return r.LastRollback != coupon.ID{} }

// Remaining returns the deduction less returns and rollbacks.
func (r Redemption) Remaining() int64 {
	if !r.IsActive() {
		return 0
	}

	return max(r.Deduction-r.Refunded, 0)
}

// Redemptions are the redemptions of one request.
type Redemptions []Redemption

// AreReplaced reports whether an order change superseded the request.
func (all Redemptions) AreReplaced() bool {
	return slices.ContainsFunc(all, Redemption.IsReplaced)
}

// HaveRollbacks reports whether any part was rolled back, refunded or replaced.
func (all Redemptions) HaveRollbacks() bool {
	return slices.ContainsFunc(all, Redemption.HasRollback)
}

// EndedAt returns when the request was fully rolled back or replaced, or zero.
func (all Redemptions) EndedAt() (at Moment) {
	for i := range all {
		// Points spent on a reward outlive a change.
		if all[i].IsActive() && !all.AreReplaced() {
			return Moment{}
		}

		at = Latest(at, all[i].EndedAt)
	}

	return at
}

// IsActive reports whether the request is neither fully rolled back nor replaced.
func (r *Request) IsActive() bool { return r.Redemptions.EndedAt() == Moment{} }

// IsRolledBack reports whether rollbacks, and not a change, ended the request.
func (r *Request) IsRolledBack() bool { return !r.IsActive() && !r.Redemptions.AreReplaced() }

// PricesOrder reports whether the request has an order with active redemptions.
func (r *Request) PricesOrder() bool { return r.Order != nil && len(r.Redemptions) > 0 && r.IsActive() }

// Amount returns the order's amount without gifts.
func (s *Sale) Amount() int64 {
	if s.Order == nil {
		return 0
	}

	return s.Order.Amount
}

// lines returns the purchased lines.
func (s *Sale) lines() []discount.Item {
	if s.Order == nil {
		return nil
	}

	return s.Order.Items
}

// item returns the purchased or added line at a position.
func (s *Sale) item(position int) *wire.OrderItem {
	if position < len(s.Items) {
		return &s.Items[position]
	}

	return &s.AddedItems[position-len(s.Items)]
}

func (s *Sale) positions() int { return len(s.Items) + len(s.AddedItems) }
