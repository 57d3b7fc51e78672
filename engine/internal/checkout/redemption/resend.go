package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A request that names the order and the code of a reconciled redemption is the lost original, and
// supersedes it. It is first evaluated as if that redemption did not exist. Only if it would commit is
// the redemption rolled back, and the request then takes the ordinary path (docs/adr/0096).

// supersededReason is the reason of that rollback.
const supersededReason = "Replaced by the resent request"

// resend is the state of a request on an order with reconciled redemptions.
type resend struct {
	superseded []journal.Record // to roll back before the commit
	hidden     []coupon.ID      // those, and the ones that are already rolled back

	// paid is the most that each card has paid according to reconciliation, by its requested name.
	paid map[string]int64

	hasRolledBack bool // any further redemption of the same card belongs to another request
}

func (s *resend) supersedes(rec *journal.Record) bool {
	return rec != nil && slices.ContainsFunc(s.superseded, func(red journal.Record) bool { return red.ID == rec.ID })
}

// loadReconciled finds the redemptions that the request supersedes, and hides them from its evaluation.
func (r *Redemption) loadReconciled() error {
	r.resend.superseded, r.resend.hidden = nil, nil

	reconciled := r.reconciledRedemptions()
	if len(reconciled) == 0 {
		return nil
	}

	if err := r.requireBarrier(); err != nil {
		return err
	}

	active, err := r.hideRolledBack(reconciled)
	if err != nil {
		return domain.HistoryError(r.Call, err)
	}

	if !r.resend.hasRolledBack {
		r.selectSuperseded(active, reconciled)
	}

	if order := r.priorOrder.order; order != nil {
		order.DropRedemptions(r.resend.hidden)
	}

	return nil
}

// mayBeResent reports whether the request is a shop's own checkout, rather than a past order, a
// reconciled row or a request with a public key.
func (r *Redemption) mayBeResent() bool {
	return !r.req.Past && r.reconciled() == nil && !r.isPublic()
}

// reconciledRedemptions returns the reconciled redemptions that the request may repeat, oldest first.
func (r *Redemption) reconciledRedemptions() (found []journal.Record) {
	order := r.priorOrder.order
	mayFindRecords := order != nil || r.isKeyedByOrder()
	if !mayFindRecords || !r.mayBeResent() {
		return nil
	}

	if order != nil {
		for i := range order.Redemptions {
			if rec := &order.Redemptions[i].Rec; orderstate.IsReconciled(rec) {
				found = append(found, *rec)
			}
		}
	}

	// One that has only a key cannot be replayed either, if the request keeps its key with its order.
	for i := range r.named() {
		look := r.Codes[i].Look
		if look.HasReceipt && orderstate.IsReconciled(&look.Receipt) && r.isKeyedByOrder() && !journal.HasField(look.Receipt.Details, journal.TagOrderSource) {
			found = append(found, look.Receipt)
		}
	}

	return found
}

// hideRolledBack hides the redemptions that are rolled back, and returns the others.
func (r *Redemption) hideRolledBack(reconciled []journal.Record) (active []journal.Record, err error) {
	for i := range reconciled {
		red := &reconciled[i]

		status, err := orderstate.ReadRedemption(r.Service.core.ShardOf(red.ID.Slot), red)
		if err != nil {
			return nil, err
		}

		if status.IsActive() {
			active = append(active, *red)
		} else {
			r.resend.hidden = append(r.resend.hidden, red.ID)
		}
	}

	return active, nil
}

// selectSuperseded selects at most one of the active redemptions for each of the request's codes.
func (r *Redemption) selectSuperseded(active, all []journal.Record) {
	s := &r.resend
	s.paid = map[string]int64{}

	for i := range r.named() {
		code := &r.Codes[i]
		code.Requested = &r.requested[i] // see capPayments

		red := r.placeholderFor(code, active, all)
		if red == nil {
			continue
		}

		s.superseded, s.hidden = append(s.superseded, *red), append(s.hidden, red.ID)

		for k := range all {
			if r.codeFor(&all[k]) == code && code.IsGiftCard() {
				s.paid[code.Requested.ID] = max(s.paid[code.Requested.ID], all[k].Gift)
			}
		}
	}
}

// capPayments limits a card that is to pay as much as possible to what it has paid. Its balance may have
// been lower then, and the customer has paid the rest by other means.
func (r *Redemption) capPayments() {
	if len(r.resend.paid) == 0 || r.req.Sold {
		return
	}

	for i := range r.named() {
		code, requested := &r.Codes[i], r.requested[i]

		paid := r.resend.paid[requested.ID]
		if !requested.Gift.Credits.Set && paid > 0 && paid < code.Look.View.Balance {
			requested.Gift.Credits = wire.Some(paid)
			code.Requested = &requested
		}
	}
}

// placeholderFor returns the active redemption that stands for the request's use of a code, or nil. A card
// can have several, of which the one with the request's key or amount is preferred.
func (r *Redemption) placeholderFor(code *loadedCode, active, all []journal.Record) *journal.Record {
	credits, hasCredits := code.Requested.Gift.Credits.Get()

	var (
		oldest, sameAmount *journal.Record
		paid               int64
	)

	for i := range active {
		red := &active[i]

		switch {
		case r.codeFor(red) != code:
			continue
		case red.Key == r.id.Key:
			return red
		case hasCredits && red.Gift == credits:
			sameAmount = cmp.Or(sameAmount, red)
		}

		oldest, paid = cmp.Or(oldest, red), paid+red.Gift
	}

	// An amount that was never reconciled, and that the order still needs, is an installment.
	isWholeSale := r.req.Sold || r.automatic.enabled
	wasReconciled := slices.ContainsFunc(all, func(red journal.Record) bool { return r.codeFor(&red) == code && red.Gift == credits })

	if hasCredits && !isWholeSale && !wasReconciled && paid+credits <= ledger.OrderAmount(r.req.Order) {
		return nil
	}

	return cmp.Or(sameAmount, oldest)
}

// skipReconciledReceipt keeps the request from replaying a redemption that it supersedes. If that has the
// request's key, which a code holds only once, the request and its retries use a derived one.
func (r *Redemption) skipReconciledReceipt() error {
	if r.receipt == nil || !orderstate.IsReconciled(r.receipt) {
		return nil
	}

	r.endSpeculation()

	isSuperseded, err := r.isSuperseded(r.receipt)
	if !isSuperseded || err != nil {
		return domain.WireError(r.Call, err)
	}

	if r.receipt.Key != r.id.Key {
		r.receipt = nil
		return nil
	}

	r.id.Key = r.Service.core.KeyHash(r.Project.Ordinal, core.OpRedeem, "\x00resent\x00"+r.Call.Key)
	r.queryCodes()

	return errReload
}

// isSuperseded reports whether this request or an earlier one supersedes a reconciled redemption.
func (r *Redemption) isSuperseded(red *journal.Record) (bool, error) {
	// The receipt can also be the redemption that an order change had replaced.
	if r.resend.supersedes(red) || len(r.resend.superseded) > 0 && slices.Contains(r.resend.hidden, red.ID) {
		return true, nil
	}

	var rollback journal.Record

	found, err := domain.NewestRollback(r.Group, red, &rollback)

	return found && rollback.FPVersion == coupon.ListedFingerprintVersion, err
}

// excludeSuperseded subtracts the superseded redemptions from the loaded state.
func (r *Redemption) excludeSuperseded() error {
	if len(r.resend.superseded) == 0 {
		return nil
	}

	r.endSpeculation()

	for i := range r.resend.superseded {
		red := &r.resend.superseded[i]

		status, err := orderstate.ReadRedemption(r.Group, red)
		if err != nil {
			return domain.HistoryError(r.Call, err)
		}

		units, err := HeldUnits(r.Group, red)
		if err != nil {
			return domain.HistoryError(r.Call, err)
		}

		r.excludeFromCode(&r.codeFor(red).Look.View, red, status.Refunded)

		for k := range r.Codes {
			r.excludeFromLimits(&r.Codes[k], red, status.Refunded, units, false)
		}
	}

	return nil
}

// supersede rolls back the superseded redemptions in one proposal, and returns errReload. After a crash,
// the request's retry finds them rolled back.
func (r *Redemption) supersede(ctx context.Context) error {
	if err := r.requireBarrier(); err != nil {
		return err
	}

	engine := r.Service.core
	if err := engine.CheckWritable(r.Call); err != nil {
		return err
	}

	commands := make([][]byte, len(r.resend.superseded))
	for i := range commands {
		var err error
		if commands[i], err = r.supersedingRollback(&r.resend.superseded[i]); err != nil {
			return domain.HistoryError(r.Call, err)
		}
	}

	replies := make([]shard.Reply, len(commands))
	if _, err := engine.ProposeAll(ctx, r.Group, commands, replies); err != nil {
		return core.Replication(r.Call, err)
	}

	r.resend.hasRolledBack = true

	for i := range replies {
		switch outcome := replies[i].Outcome; outcome {
		case coupon.OK, coupon.AlreadyRolledBack:
		case coupon.LookAgain, coupon.Stale, coupon.TooLate:
			r.resend.hasRolledBack = false
		default:
			return core.Declined(r.Call, outcome, "")
		}
	}

	return errReload
}

func (r *Redemption) supersedingRollback(red *journal.Record) ([]byte, error) {
	q := shard.Rollback{Project: r.Project.Ordinal, Redemption: red.ID, Amount: shard.RollbackAll}
	q.Details = journal.AppendDetail(nil, journal.TagReason, []byte(supersededReason))

	if ids, n := red.Former(); n > 0 {
		q.Details = journal.AppendFormer(q.Details, ids[0])
	}

	// The customer keeps the goods, and is owed no cash.
	if red.Order > 0 {
		q.Details = journal.AppendDetail(journal.AppendRefund(q.Details, red.OrderName(), 0), journal.TagKeepsSale, []byte{1})
	}

	if err := orderstate.AttachArchived(r.Group, &q); err != nil {
		return nil, err
	}

	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}
	h := r.Service.core.Header(core.WithoutMessage(r.Call), journal.KindRollback, red.ID.Slot, id, r.View.Index())
	h.ValidUntil, h.Seen, h.FingerprintVersion = tables.AlwaysUntil, r.journalPos, coupon.ListedFingerprintVersion

	return shard.AppendRollback(core.StartCommand(&h), &q), nil
}
