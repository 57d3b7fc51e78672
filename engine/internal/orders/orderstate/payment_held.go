package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/settlement"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// HeldCash is what the shop holds for an order, other than by card.
type HeldCash struct {
	IsPaid     bool // otherwise Amount is the balance due
	WasPaid    bool // before a cancellation
	IsInferred bool // no record states the payment

	Amount     int64
	RolledBack int64 // of codes and cards, since payment
	Uncaptured int64 // reserved on gift cards but not charged; not part of Amount
	Reserved   int64 // held by open multi-capture reservations
}

// CashOf returns the cash of an order with a ledger and its requests. unpaid is the shortfall of an
// imported order.
func (svc *Service) CashOf(project uint32, name []byte, l *ledger.Ledger, requests []*OrderRequest, unpaid int64) (HeldCash, error) {
	held := HeldCash{Reserved: svc.Reserved(project, name)}

	payment, err := svc.PaymentOf(project, name, requests, nil)
	if err != nil {
		return held, err
	}

	if held.RolledBack, err = payment.follow(l, requests, unpaid); err != nil {
		return held, err
	}

	payment.reserve(held.Reserved)
	held.IsPaid, held.WasPaid, held.IsInferred = payment.Settled, payment.wasSettled, payment.Inferred
	held.Amount, held.Uncaptured = max(payment.Cash()-l.Totals().OverLimit, 0), payment.Uncaptured

	return held, nil
}

// PayerOf returns the source of a redemption's amount.
func PayerOf(red *journal.Record) settlement.Payer {
	switch {
	case red.Flags&journal.RecordIsGift == 0:
		return settlement.Budget
	case red.Currency == money.Points.Numeric():
		return settlement.Points
	}

	return settlement.GiftCard
}
