package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// cardRules changes the balances, points and PIN attempts of gift and loyalty cards.
type cardRules struct {
	gate     *gate
	recorder *recorder
	reviver  *reviver
	guards   *conflictGuards
	ledger   *cardLedger
	editor   *codeEditor

	clock        *tables.Clock
	budget       *tables.Budget
	campaigns    *tables.Campaigns
	codes        *tables.Codes
	customers    *tables.Customers
	reservations *tables.Reservations

	view tables.CodeView
}

// applyBalance adjusts a card's balance within [0, money.AmountMax].
func (c *cardRules) applyBalance(h *Header, body []byte, r *Reply) error {
	var q Balance
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	v := &c.view

	card, err := c.editor.beginChange(h, q.Project, q.Ordinal, v, r)
	if !card.Exists() {
		return err
	}

	if !c.guards.earningsUnchanged(h, card.Place(), q.Details) {
		r.Outcome = coupon.LookAgain
		return nil
	}

	if outcome := c.checkBalance(v, &q); outcome != coupon.OK {
		r.Outcome, r.Balance = outcome, v.Balance
		return nil
	}

	// ---- no declines below this line ----
	c.ledger.recordDuePoints(h, card, v)
	card.SetBalance(v.Balance+q.Amount, v.Issued+q.Amount, c.clock.Now())
	moved := moveLots(card, tables.CardLots(v), &q)

	debt := min(v.Debt+q.Debt, money.AmountMax)
	if debt != v.Debt {
		card.SetDebt(debt)
	}

	rec := c.recorder.begin(h)
	rec.Gift = q.Amount
	rec.Details = journal.AppendDebt(journal.AppendLots(slices.Clip(q.Details), moved), debt-v.Debt, debt)
	c.editor.finishChange(card, v, rec, r)

	c.ledger.repay(h, card)
	c.campaigns.CountAdjustment(v.Campaign, q.Amount)

	return nil
}

func (c *cardRules) checkBalance(v *tables.CodeView, q *Balance) coupon.Outcome {
	// All operands are within AmountMax, so the sums cannot overflow.
	balance, issued := v.Balance+q.Amount, v.Issued+q.Amount

	expiresMoney := q.Until != 0 && !v.InPoints()
	owesWithBalance := q.Debt > 0 && balance > 0

	switch {
	case !v.IsGift, balance < 0, issued > money.AmountMax, expiresMoney, owesWithBalance:
		return coupon.InvalidAmount
	case q.Amount < 0 && balance < c.reservations.Credits(placeOf(v)):
		return coupon.LockedBySession
	}

	return coupon.OK
}

// moveLots applies a balance change to the card's lots and returns the lots moved.
func moveLots(card tables.Code, lots journal.Lots, q *Balance) (moved journal.Lots) {
	switch {
	case q.Amount < 0 && lots != nil:
		lots, moved = lots.Take(-q.Amount, q.Until)
	case q.Amount > 0 && q.Until != 0:
		lots, moved = lots.With(q.Until, q.Amount), moved.With(q.Until, q.Amount)
	default:
		return nil
	}

	card.SetLots(lots)

	return moved
}
