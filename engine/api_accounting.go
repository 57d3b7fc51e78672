package engine

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/wire"
)

// OwedCardsQuery selects the gift cards that had a balance at a given time.
type OwedCardsQuery = reports.OwedCardsQuery

// OwedCards lists cards with a balance at a given time, newest first. Their total equals the
// closing balance of Liability.
func (e *Engine) OwedCards(ctx context.Context, c Call, q OwedCardsQuery) (*wire.OwedCards, error) {
	return e.reports.OwedCards(ctx, c, q)
}

// OwedCardsCSV streams all of OwedCards in constant memory.
func (e *Engine) OwedCardsCSV(ctx context.Context, c Call, q OwedCardsQuery, w io.Writer) error {
	return e.reports.OwedCardsCSV(ctx, c, q, w)
}

// DiscountCosts reports discount costs by campaign for a date range, including all previously
// acknowledged writes.
func (e *Engine) DiscountCosts(ctx context.Context, c Call, q ReportQuery) (*wire.DiscountCosts, error) {
	return e.reports.DiscountCosts(ctx, c, q)
}

// OrderChanges lists a redeemed order's edits and returns with the amounts due, oldest first.
func (e *Engine) OrderChanges(ctx context.Context, c Call, order string) (*wire.List[wire.OrderChanged], error) {
	return e.orders.OrderChanges(ctx, c, order)
}

// PutBranch updates the store named by ref. Without ref it upserts by source ID.
func (e *Engine) PutBranch(ctx context.Context, c Call, ref string, req *wire.BranchPut) (*wire.Branch, error) {
	return e.campaigns.PutBranch(ctx, c, ref, req)
}

// Branch returns a store by ID or source ID.
func (e *Engine) Branch(ctx context.Context, c Call, ref string) (*wire.Branch, error) {
	return e.campaigns.Branch(ctx, c, ref)
}

// Branches lists stores, including closed ones.
func (e *Engine) Branches(ctx context.Context, c Call, p Page) (*wire.List[wire.Branch], error) {
	return e.campaigns.Branches(ctx, c, p)
}

// PutTill is PutBranch for a register.
func (e *Engine) PutTill(ctx context.Context, c Call, ref string, req *wire.TillPut) (*wire.Till, error) {
	return e.campaigns.PutTill(ctx, c, ref, req)
}

// Till returns a register by ID or source ID.
func (e *Engine) Till(ctx context.Context, c Call, ref string) (*wire.Till, error) {
	return e.campaigns.Till(ctx, c, ref)
}

// Tills lists registers, including closed ones.
func (e *Engine) Tills(ctx context.Context, c Call, p Page) (*wire.List[wire.Till], error) {
	return e.campaigns.Tills(ctx, c, p)
}

// BranchBudgets lists the open stores where a campaign is valid, with each store's limit usage.
func (e *Engine) BranchBudgets(ctx context.Context, c Call, campaign string) (*wire.List[wire.BranchBudget], error) {
	return e.campaigns.BranchBudgets(ctx, c, campaign)
}

// DaySums totals a day's redemptions, sales and rollbacks by store and register, in the project's
// time zone. date has the form 2026-11-30; "" means today.
func (e *Engine) DaySums(ctx context.Context, c Call, date string) (*wire.DaySums, error) {
	return e.reports.DaySums(ctx, c, date)
}

// StorePromotions returns the promotion tiers that a point of sale redeems before the request's codes.
func (e *Engine) StorePromotions(ctx context.Context, c Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error) {
	return e.redemption.StorePromotions(ctx, c, req)
}

// TillDay returns today's totals for the caller's register, even if it is closed. Without a
// register, a team member gets their own totals and an API key gets no rows.
func (e *Engine) TillDay(ctx context.Context, c Call) (*wire.DaySums, error) {
	return e.reports.TillDay(ctx, c)
}
