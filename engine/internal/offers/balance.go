package offers

import (
	"context"
	"encoding/binary"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ChangeBalance credits or debits a gift or loyalty card. A source ID takes precedence over the
// idempotency header, so a retry with a fresh header does not move the money twice (P3).
func (e *Offers) ChangeBalance(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange) (*wire.BalanceResponse, error) {
	return e.ChangeBalanceUntil(ctx, c, ref, req, new(wire.PointsChange))
}

// ChangeBalanceUntil is ChangeBalance with an expiration for added points.
func (e *Offers) ChangeBalanceUntil(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange, ends *wire.PointsChange) (*wire.BalanceResponse, error) {
	return e.changeBalance(ctx, c, ref, req, ends, coupon.ID{})
}

// ChangeSoldBalance is ChangeBalance for the sale of a card by an order, or its cancellation.
func (e *Offers) ChangeSoldBalance(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange, order coupon.ID) (*wire.BalanceResponse, error) {
	return e.changeBalance(ctx, c, ref, req, new(wire.PointsChange), order)
}

func (e *Offers) changeBalance(ctx context.Context, c core.Call, ref string, req *wire.BalanceChange, ends *wire.PointsChange, soldBy coupon.ID) (*wire.BalanceResponse, error) {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	amount := req.Amount.Value
	if err := checkBalanceChange(&c, req); err != nil {
		return nil, err
	}
	whole := binary.LittleEndian.AppendUint64(nil, uint64(amount))
	if ends.ExpirationDate != 0 {
		whole = binary.LittleEndian.AppendUint64(whole, uint64(ends.ExpirationDate))
	}
	source := req.SourceID
	if listed := core.Proof(&c.Caller).Listed; listed != nil && listed.ByKey {
		source = ""
	}
	said := e.core.FingerprintOf(core.OpBalance, whole, []byte(source))
	id := e.core.Identify(&c, core.OpBalance, said)
	if !wire.Unnamed(source) {
		id = core.Identity{Key: e.core.KeyHash(c.Caller.Project, core.OpBalance, "\x00source_id\x00"+req.SourceID), Fingerprint: said}
	}
	r, l, err := e.FindToChange(ctx, &c, ref, shard.KindBalance, id.Key)
	if err != nil {
		return nil, err
	}
	if err := e.mayChangeBalance(&c, l, req); err != nil {
		return nil, err
	}
	cause, err := e.causeOf(ctx, &c, &l.View, req, soldBy)
	if err != nil {
		return nil, err
	}
	back, err := e.Above.Goodwill(ctx, &c, &l.View, amount, req.Reason, id)
	if err != nil {
		return nil, err
	}
	q := shard.Balance{Ordinal: l.View.Ordinal, Project: l.View.Project, Amount: amount}
	if l.View.InPoints() && amount > 0 {
		if q.Until, err = e.endOfAdded(&c, l, ends); err != nil {
			return nil, err
		}
	}
	q.Details = shard.AppendDetail(q.Details, shard.TagReason, []byte(req.Reason))
	q.Details = shard.AppendDetail(q.Details, shard.TagSource, []byte(req.SourceID))
	e.core.BeginAudit(ctx)
	q.Details = shard.AppendCause(withFormer(&c, e.appendActor(q.Details, &c)), cause, soldBy)
	reply, err := e.ProposeChange(ctx, &c, r.Group, nil, func(index uint64) []byte {
		return shard.AppendBalance(e.core.Command(&c, shard.KindBalance, l.View.Slot, id, index), &q)
	})
	if err != nil {
		return nil, err
	}
	if reply.Outcome != coupon.OK {
		back()
		return nil, core.Refused(&c, reply.Outcome, e.leftOn(&c, r.Group, &l.View, reply.Outcome))
	}
	out, of, err := e.renderBalance(&c, r.Group, reply.Seq)
	if err == nil {
		if out.Replayed = reply.Replayed; amount > 0 {
			out.Notice = sentences(inParts(coupon.Currency(l.View.Currency), amount), e.notSpendable(&l.View))
		}
		if !out.Replayed {
			e.noteOwn(ctx, &c, of, out)
		}
	}
	return out, err
}

func checkBalanceChange(c *core.Call, req *wire.BalanceChange) error {
	switch amount := req.Amount.Or(0); {
	case amount == 0:
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "amount", "is required and must not be 0")
	case amount < -coupon.AmountMax || amount > coupon.AmountMax:
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "amount", "is outside the allowed range for amounts")
	case amount < 0 && req.Goodwill:
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "amount", "must be at least 1")
	}
	return nil
}

// mayChangeBalance rejects codes without a balance, currency mismatches and top-ups that need
// approval.
func (e *Offers) mayChangeBalance(c *core.Call, l *shard.Look, req *wire.BalanceChange) error {
	if !l.View.IsGift {
		return core.Field(c, wire.KeyInvalidAddBalanceParams, "", "The voucher is not a gift or loyalty card, so it has no balance")
	}
	if err := inCurrency(c, wire.KeyInvalidAddBalanceParams, "currency", req.Currency, l.View.Currency); err != nil {
		return err
	}
	return e.mayTopUp(c, l, req)
}

// leftOn describes a card's balance after a debit exceeded it.
func (e *Offers) leftOn(c *core.Call, g *core.ShardGroup, v *shard.CodeView, o coupon.Outcome) string {
	if o.Key() != wire.KeyInvalidAmount {
		return ""
	}
	card, err := e.voucherAt(c, g, v.Slot, v.Ordinal)
	if err != nil {
		return ""
	}
	left, locked, currency := int64(0), int64(0), "" // points have none
	if w := card.Gift; w != nil {
		left, locked, currency = w.Balance.Or(0), w.LockedBalance.Or(0), coupon.Currency(v.Currency).String()
	} else if w := card.LoyaltyCard; w != nil {
		left, locked = w.Balance.Or(0), w.LockedBalance.Or(0)
	}
	if locked == 0 {
		return fmt.Sprintf("The card has %s", wire.Money(left, currency))
	}
	return fmt.Sprintf("The card has %s, of which %s are reserved", wire.Money(left, currency), wire.Money(locked, currency))
}

// notSpendable explains why a card's balance cannot currently be spent, or returns "".
func (e *Offers) notSpendable(v *shard.CodeView) string {
	var why, until []string
	stands := func(is bool, against, remedy string) {
		if is {
			why, until = append(why, against), append(until, remedy)
		}
	}
	now := e.core.Clock.UnixMilli()
	stands(v.Disabled, "it is disabled", "it is enabled")
	stands(v.Until <= now, "it expired at "+coupon.FormatInstant(v.Until), "its expiration date is extended")
	stands(v.Limit != shard.Unlimited && v.Used >= v.Limit, "it was redeemed "+times(v.Used)+" and can be redeemed only "+times(v.Limit), "its limit is raised")
	m := e.core.Catalog.View().Campaign(v.Campaign)
	forHolder := v.Mask&shard.SpecHolderOnly != 0 || m != nil && m.Voucher.HolderOnly
	stands(forHolder && v.Holder == (coupon.ID{}), "it is restricted to its owner but has none", "it is assigned to a customer")
	if m != nil {
		stands(!m.Active, "its campaign is disabled", "the campaign is enabled")
		stands(m.End != 0 && m.End <= now, "its campaign ended at "+coupon.FormatInstant(m.End), "the campaign is extended")
	}
	if len(why) == 0 {
		return ""
	}
	return "The balance cannot be spent: " + strings.Join(why, ", and ") + ". It becomes available once " + strings.Join(until, " and ") + "."
}

// backOnCard is notSpendable for a card credited by a rollback or return.
func (e *Offers) backOnCard(g *core.ShardGroup, rec *shard.Record) string {
	if rec.Gift == 0 {
		return ""
	}
	var l shard.Look
	g.State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: rec.ID.Slot, Ordinal: rec.Ordinal}, &l)
	if !l.View.Found || l.View.Deleted {
		return "The balance cannot be spent: the card was deleted."
	}
	return sentences(e.canceledCardNotice(rec), e.notSpendable(&l.View))
}

func (e *Offers) renderBalance(c *core.Call, g *core.ShardGroup, seq uint64) (*wire.BalanceResponse, coupon.ID, error) {
	var rec shard.Record
	if ok, err := Record(g, seq, &rec); !ok {
		return nil, coupon.ID{}, HistoryError(c, err)
	}
	balance, debt := netBalance(&rec)
	return &wire.BalanceResponse{Amount: rec.Gift, Total: balance, Balance: balance, Debt: debt,
		Type: balanceType(&rec), Object: "balance", OperationType: "MANUAL",
		RelatedObject: wire.ObjectRef{Type: "voucher", ID: e.VoucherID(rec.ID.Slot, rec.Ordinal)}}, rec.ID, nil
}

// creditsOf returns the signed balance change of a ledger entry.
func creditsOf(rec *shard.Record) int64 {
	if rec.Kind == shard.KindRedeem {
		return -rec.Gift
	}
	return rec.Gift
}

// TransactionOf renders a ledger entry. It returns false if rec moves no credits.
func (e *Offers) TransactionOf(g *core.ShardGroup, rec *shard.Record) (wire.Transaction, bool) {
	out := wire.Transaction{
		ID:        e.core.Secret.FormatID(coupon.PrefixTransaction, rec.ID),
		SourceID:  wire.Nullable(shard.DetailOf(rec.Details, shard.TagSource)),
		VoucherID: e.VoucherID(rec.ID.Slot, rec.Ordinal), Source: "API",
		Reason: wire.Nullable(shard.DetailOf(rec.Details, shard.TagReason)), CreatedAt: wire.Time(rec.Stamp),
	}
	operation := "MANUAL"
	if e.nameCause(rec, &out.Details); rec.IsTransfer() && out.Details.Cause == "" {
		operation, out.Reason = "AUTOMATIC", "moved between the cards of one customer"
	}
	if IsRepayment(rec) {
		operation, out.Reason = "AUTOMATIC", "debt repayment"
	}
	switch {
	case rec.Kind == shard.KindBalance && rec.Gift >= 0, rec.Kind == shard.KindCreate:
		out.Type = wire.CreditsAddition
	case rec.Kind == shard.KindBalance:
		out.Type = wire.CreditsRemoval
	case rec.Kind == shard.KindExpire:
		out.Type, operation = wire.PointsExpired, "AUTOMATIC"
	case rec.Kind == shard.KindRedeem && rec.IsPast():
		return out, false // the card was imported with its remaining balance
	case rec.Kind == shard.KindRollback && rec.IsPast() && rec.Gift == 0:
		return out, false // an order change left the payment as it was
	case rec.Kind == shard.KindRedeem:
		out.Type, operation = wire.CreditsRedemption, "AUTOMATIC"
		out.Details.Redemption = &wire.IDRef{ID: e.knownID(rec)}
	case rec.Kind == shard.KindRollback:
		out.Type, operation = wire.CreditsRefund, "AUTOMATIC"
		out.Details.Redemption = &wire.IDRef{ID: e.backOf(rec)}
		out.Details.Rollback = &wire.IDRef{ID: e.core.Secret.FormatID(coupon.PrefixRollback, rec.ID)}
		out.RelatedTransactionID = wire.Nullable(e.core.Secret.FormatID(coupon.PrefixTransaction, rec.Ref))
	default:
		return out, false
	}
	if c := e.core.Catalog.View().Campaign(rec.Campaign); c != nil {
		out.CampaignID = wire.Nullable(c.ID)
	}
	out.Details.Balance = wire.TransactionBalance{Type: balanceType(rec), Total: rec.Balance, Amount: creditsOf(rec), Object: "balance",
		Balance: rec.Balance, OperationType: operation, RelatedObject: wire.ObjectRef{Type: "voucher", ID: out.VoucherID}}
	out.Details.Balance.Debt, out.Details.Balance.DebtChange = renderDebt(rec)
	if rec.Currency == coupon.Points.Numeric() {
		out.Type = pointEntries[out.Type]
		out.Details.Balance.Points = wire.Some(out.Details.Balance.Amount)
	}
	if entry, ok := rec.Earned(); ok {
		e.nameEarned(rec, &entry, &out)
	}
	return out, true
}
