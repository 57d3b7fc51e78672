package vouchers

import (
	"context"
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// ChangeBalance credits or debits a gift or loyalty card. A source ID takes precedence over the
// idempotency header, so a retry with a fresh header does not move the money twice (P3).
func (svc *Service) ChangeBalance(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange) (*wire.BalanceResponse, error) {
	return svc.ChangeBalanceUntil(ctx, c, ref, req, new(wire.PointsChange))
}

// ChangeBalanceUntil is ChangeBalance with an expiration for added points.
func (svc *Service) ChangeBalanceUntil(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange, ends *wire.PointsChange) (*wire.BalanceResponse, error) {
	return svc.changeBalance(ctx, c, ref, req, ends, nil)
}

// Sale is the origin of a balance change that was paid for.
type Sale struct {
	// Order has sold the card, or canceled it. It is zero for a top-up.
	Order coupon.ID
	// At is where a top-up was sold. An order has its own location.
	At journal.Spot
	// Admit may reject the card. It is not called for a retry, and may be nil.
	Admit func(card *tables.CodeView) error
}

// ChangeSoldBalance is ChangeBalance for a sale, or its cancellation.
func (svc *Service) ChangeSoldBalance(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange, sale Sale) (*wire.BalanceResponse, error) {
	return svc.changeBalance(ctx, c, ref, req, new(wire.PointsChange), &sale)
}

// chargeCaller counts a change toward the caller's limit: that of its sale, or else their goodwill. Call the returned
// function if the change fails.
func (svc *Service) chargeCaller(ctx context.Context, c *core.Call, l *shard.Look, req *wire.BalanceChange, id core.Identity, sale *Sale) (undo func(), err error) {
	if sale == nil {
		return svc.domain.Hooks.Team.GiveGoodwill(ctx, c, &l.View, req.Amount.Value, req.Reason, id)
	}

	if sale.Admit != nil && !l.HasReceipt {
		err = sale.Admit(&l.View)
	}

	return func() {}, err
}

// changeBalance makes a manual change if sale is nil.
func (svc *Service) changeBalance(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange, expiry *wire.PointsChange, sale *Sale) (*wire.BalanceResponse, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	amount := req.Amount.Value
	if err := checkBalanceChange(&c, req); err != nil {
		return nil, err
	}
	id := svc.identifyBalanceChange(&c, req, expiry)
	r, l, err := svc.domain.FindToChange(ctx, &c, ref, journal.KindBalance, id.Key)
	if err != nil {
		return nil, err
	}
	if err := svc.checkBalanceChange(&c, l, req); err != nil {
		return nil, err
	}
	undoGoodwill, err := svc.chargeCaller(ctx, &c, l, req, id, sale)
	if err != nil {
		return nil, err
	}
	q := shard.Balance{Ordinal: l.View.Ordinal, Project: l.View.Project, Amount: amount}
	if l.View.InPoints() && amount > 0 {
		if q.Until, err = svc.domain.AddedPointsExpiry(&c, l, expiry); err != nil {
			return nil, err
		}
	}
	q.Details = journal.AppendDetail(q.Details, journal.TagReason, []byte(req.Reason))
	q.Details = journal.AppendDetail(q.Details, journal.TagSource, []byte(req.SourceID))
	q.Details = appendOrigin(domain.WithFormer(&c, svc.domain.AppendActor(q.Details, &c)), causeOf(&c, &l.View, req, sale), sale)
	reply, err := svc.domain.ProposeChange(ctx, &c, r.Group, nil, func(index uint64) []byte {
		return shard.AppendBalance(svc.core.Command(&c, journal.KindBalance, l.View.Slot, id, index), &q)
	})
	if err != nil {
		return nil, err
	}
	if reply.Outcome != coupon.OK {
		undoGoodwill()
		return nil, core.Declined(&c, reply.Outcome, svc.describeBalance(&c, r.Group, &l.View, reply.Outcome))
	}
	out, of, err := svc.RenderBalance(&c, r.Group, reply.Seq)
	if err == nil {
		if out.Replayed = reply.Replayed; amount > 0 {
			out.Notice = domain.JoinSentences(minorUnitNotice(money.Currency(l.View.Currency), amount), svc.orders.UnspendableNotice(&l.View))
		}
		if !out.Replayed {
			svc.auditOwnBalanceChange(ctx, &c, of, out)
		}
	}
	return out, err
}

// identifyBalanceChange returns the identity of a change, whose source ID takes the place of an idempotency key.
func (svc *Service) identifyBalanceChange(c *core.Call, req *wire.BalanceChange, expiry *wire.PointsChange) core.Identity {
	whole := binary.LittleEndian.AppendUint64(nil, uint64(req.Amount.Value))
	if expiry.ExpirationDate != 0 {
		whole = binary.LittleEndian.AppendUint64(whole, uint64(expiry.ExpirationDate))
	}

	source := req.SourceID
	if listed := core.CallerState(&c.Caller).Reconciled; listed != nil && listed.ByKey {
		source = ""
	}

	fingerprint := svc.core.FingerprintOf(core.OpBalance, whole, []byte(source))

	id := svc.core.Identify(c, core.OpBalance, fingerprint)
	if !wire.Unnamed(source) {
		id = core.Identity{Key: svc.core.KeyHash(c.Caller.Project, core.OpBalance, "\x00source_id\x00"+req.SourceID), Fingerprint: fingerprint}
	}

	return id
}

func checkBalanceChange(c *core.Call, req *wire.BalanceChange) error {
	switch amount := req.Amount.Or(0); {
	case amount == 0:
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "amount", "is required and must not be 0")
	case amount < -money.AmountMax || amount > money.AmountMax:
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "amount", "is outside the allowed range for amounts")
	case amount < 0 && req.Goodwill:
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "amount", "must be at least 1")
	}
	return nil
}

// checkBalanceChange rejects codes without a balance, currency mismatches and top-ups that need
// approval.
func (svc *Service) checkBalanceChange(c *core.Call, l *shard.Look, req *wire.BalanceChange) error {
	if !l.View.IsGift {
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "", "The voucher is not a gift or loyalty card, so it has no balance")
	}
	if err := domain.CheckCurrency(c, wire.KeyInvalidAddBalanceParams, "currency", req.Currency, l.View.Currency); err != nil {
		return err
	}
	return svc.checkTopUpApproval(c, l, req)
}

// describeBalance describes a card's balance after a debit exceeded it.
func (svc *Service) describeBalance(c *core.Call, g *core.ShardGroup, v *tables.CodeView, o coupon.Outcome) string {
	if o.Key() != wire.KeyInvalidAmount {
		return ""
	}
	card, err := svc.voucherAt(c, g, v.Slot, v.Ordinal)
	if err != nil {
		return ""
	}
	left, locked, currency := int64(0), int64(0), "" // points have none
	if w := card.Gift; w != nil {
		left, locked, currency = w.Balance.Or(0), w.LockedBalance.Or(0), money.Currency(v.Currency).String()
	} else if w := card.LoyaltyCard; w != nil {
		left, locked = w.Balance.Or(0), w.LockedBalance.Or(0)
	}
	if locked == 0 {
		return fmt.Sprintf("The card has %s", wire.Money(left, currency))
	}
	return fmt.Sprintf("The card has %s, of which %s are reserved", wire.Money(left, currency), wire.Money(locked, currency))
}

func (svc *Service) RenderBalance(c *core.Call, g *core.ShardGroup, seq uint64) (*wire.BalanceResponse, coupon.ID, error) {
	var rec journal.Record
	if ok, err := domain.Record(g, seq, &rec); !ok {
		return nil, coupon.ID{}, domain.HistoryError(c, err)
	}
	balance, debt := domain.NetBalance(&rec)
	return &wire.BalanceResponse{Amount: rec.Gift, Total: balance, Balance: balance, Debt: debt,
		Type: balanceType(&rec), Object: "balance", OperationType: "MANUAL",
		RelatedObject: wire.ObjectRef{Type: "voucher", ID: svc.domain.VoucherID(rec.ID.Slot, rec.Ordinal)}}, rec.ID, nil
}

// TransactionOf renders a ledger entry. It returns false if rec moves no credits.
func (svc *Service) TransactionOf(g *core.ShardGroup, rec *journal.Record) (wire.Transaction, bool) {
	out := wire.Transaction{
		ID:        svc.core.Secret.FormatID(coupon.PrefixTransaction, rec.ID),
		SourceID:  wire.Nullable(journal.DetailOf(rec.Details, journal.TagSource)),
		VoucherID: svc.domain.VoucherID(rec.ID.Slot, rec.Ordinal), Source: "API",
		Reason: wire.Nullable(journal.DetailOf(rec.Details, journal.TagReason)), CreatedAt: wire.Time(rec.Stamp),
	}
	operation := "MANUAL"
	if svc.RenderCause(rec, &out.Details); rec.IsTransfer() && out.Details.Cause == "" {
		operation, out.Reason = "AUTOMATIC", "moved between the cards of one customer"
	}
	if domain.IsRepayment(rec) {
		operation, out.Reason = "AUTOMATIC", "debt repayment"
	}
	switch {
	case rec.Kind == journal.KindBalance && rec.Gift >= 0, rec.Kind == journal.KindCreate:
		out.Type = wire.CreditsAddition
	case rec.Kind == journal.KindBalance:
		out.Type = wire.CreditsRemoval
	case rec.Kind == journal.KindExpire:
		out.Type, operation = wire.PointsExpired, "AUTOMATIC"
	case rec.Kind == journal.KindRedeem && rec.IsPast():
		return out, false // the card was imported with its remaining balance
	case rec.Kind == journal.KindRollback && rec.IsPast() && rec.Gift == 0:
		return out, false // an order change left the payment as it was
	case rec.Kind == journal.KindRedeem:
		out.Type, operation = wire.CreditsRedemption, "AUTOMATIC"
		out.Details.Redemption = &wire.IDRef{ID: svc.domain.PublicID(rec)}
	case rec.Kind == journal.KindRollback:
		out.Type, operation = wire.CreditsRefund, "AUTOMATIC"
		out.Details.Redemption = &wire.IDRef{ID: svc.domain.ReversedID(rec)}
		out.Details.Rollback = &wire.IDRef{ID: svc.core.Secret.FormatID(coupon.PrefixRollback, rec.ID)}
		out.RelatedTransactionID = wire.Nullable(svc.core.Secret.FormatID(coupon.PrefixTransaction, rec.Ref))
	default:
		return out, false
	}
	if c := svc.core.Catalog.View().Campaign(rec.Campaign); c != nil {
		out.CampaignID = wire.Nullable(c.ID)
	}
	out.Details.Balance = wire.TransactionBalance{Type: balanceType(rec), Total: rec.Balance, Amount: domain.CreditsOf(rec), Object: "balance",
		Balance: rec.Balance, OperationType: operation, RelatedObject: wire.ObjectRef{Type: "voucher", ID: out.VoucherID}}
	out.Details.Balance.Debt, out.Details.Balance.DebtChange = domain.RenderDebt(rec)
	if rec.Currency == money.Points.Numeric() {
		out.Type = pointEntries[out.Type]
		out.Details.Balance.Points = wire.Some(out.Details.Balance.Amount)
	}
	if entry, ok := rec.Earned(); ok {
		svc.domain.RenderEarningSource(rec, &entry, &out)
	}
	return out, true
}
