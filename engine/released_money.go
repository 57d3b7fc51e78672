package engine

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// OwedCardsQuery asks for the gift cards that had money at an instant.
type OwedCardsQuery = offers.OwedCardsQuery

// OwedCards lists the cards that had money at an instant, the newest first. All pages together sum up to the closing of Liability.
func (e *Engine) OwedCards(ctx context.Context, c Call, q OwedCardsQuery) (*wire.OwedCards, error) {
	return e.offers.OwedCards(ctx, c, q)
}

// OwedCardsCSV streams all of these cards. Its memory is that of one step, however many they are.
func (e *Engine) OwedCardsCSV(ctx context.Context, c Call, q OwedCardsQuery, w io.Writer) error {
	return e.offers.OwedCardsCSV(ctx, c, q, w)
}

// DiscountCosts says what discounts have cost on some days, by campaign. It has everything that was acknowledged before the call.
func (e *Engine) DiscountCosts(ctx context.Context, c Call, q ReportQuery) (*wire.DiscountCosts, error) {
	return e.offers.DiscountCosts(ctx, c, q)
}

// OrderChanges lists when a redeemed order was changed or goods of it came back, and what was due for that, from the first to the newest.
func (e *Engine) OrderChanges(ctx context.Context, c Call, order string) (*wire.List[wire.OrderChanged], error) {
	return e.offers.OrderChanges(ctx, c, order)
}

// PutBranch changes the branch that ref names. Without ref it creates one, or changes the one with that source id.
func (e *Engine) PutBranch(ctx context.Context, c Call, ref string, req *wire.BranchPut) (*wire.Branch, error) {
	return e.offers.PutBranch(ctx, c, ref, req)
}

// Branch reads a branch by its id or source id.
func (e *Engine) Branch(ctx context.Context, c Call, ref string) (*wire.Branch, error) {
	return e.offers.Branch(ctx, c, ref)
}

// Branches lists branches, also those that are closed.
func (e *Engine) Branches(ctx context.Context, c Call, p Page) (*wire.List[wire.Branch], error) {
	return e.offers.Branches(ctx, c, p)
}

// PutTill is PutBranch for a till.
func (e *Engine) PutTill(ctx context.Context, c Call, ref string, req *wire.TillPut) (*wire.Till, error) {
	return e.offers.PutTill(ctx, c, ref, req)
}

// Till reads a till by its id or source id.
func (e *Engine) Till(ctx context.Context, c Call, ref string) (*wire.Till, error) {
	return e.offers.Till(ctx, c, ref)
}

// Tills lists tills, also those that are closed.
func (e *Engine) Tills(ctx context.Context, c Call, p Page) (*wire.List[wire.Till], error) {
	return e.offers.Tills(ctx, c, p)
}

// BranchBudgets lists the open branches in which the codes of a campaign hold, with what each has taken of its limits.
func (e *Engine) BranchBudgets(ctx context.Context, c Call, campaign string) (*wire.List[wire.BranchBudget], error) {
	return e.offers.BranchBudgets(ctx, c, campaign)
}

// DaySums says what was redeemed, sold and undone on a day of the project's time zone, by branch and by till. date is as
// 2026-11-30; "" is today.
func (e *Engine) DaySums(ctx context.Context, c Call, date string) (*wire.DaySums, error) {
	return e.offers.DaySums(ctx, c, date)
}

// TillDay is DaySums of today for the caller's own till, also if that is closed. A member of the team who is at none
// gets what she has done herself, and a key no rows.
func (e *Engine) TillDay(ctx context.Context, c Call) (*wire.DaySums, error) {
	return e.offers.TillDay(ctx, c)
}
