package bulk

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// A restored directory lacks redemptions, refunds and top-ups after the restore point.
// Reconciliation replays them from the shop's records before the codes can be reused.

// KnownRedemption is an externally recorded redemption. Code and one of Key, ID and Order are
// required.
type KnownRedemption struct {
	Key      string // idempotency key
	ID       string // a Scrip ID stays valid; other IDs only distinguish redemptions of one order
	Code     string
	Order    string // the shop's order number
	Customer string // source ID or Scrip ID
	// OrderAmount and Credits (the gift card charge) are in minor units, or 0 if unknown.
	OrderAmount, Credits int64

	// FreeOrder and PaidNothing mark OrderAmount and Credits as zero rather than unknown.
	FreeOrder, PaidNothing bool
	// Currency is the order currency. It defaults to the card's, or the project's for a discount.
	Currency string
	// Stack is the ID of the parent redemption, if any.
	Stack string
	// GivenBack is the refunded part of Credits. RolledBack marks a full rollback.
	GivenBack  int64
	RolledBack bool
	// BackOnly marks a refund-only record, which never recreates a missing redemption.
	BackOnly bool
	// BackInAll is the total of the redemption's known refunds, or 0 if unspecified.
	BackInAll int64
	// BackLater indicates that a BackOnly call will follow.
	BackLater bool
	// Project is a project name or ID. Empty selects the default project.
	Project string
}

// ErrPaidNothing means that the card paid nothing, so there is no redemption to restore.
var ErrPaidNothing = errors.New("the card paid nothing")

// ErrNoCode means that the code is missing, possibly because it was issued after the restore point.
// Nothing was applied.
var ErrNoCode = errors.New("there is no such code")

// KnownCredits is an externally recorded balance change other than a redemption. It requires Code,
// Amount and one of ID, Source and Key.
type KnownCredits struct {
	ID       string // ledger entry ID
	Source   string // the caller's source ID
	Key      string // idempotency key, if there is no source ID
	Code     string
	Amount   int64  // minor units or points; negative for a debit
	Currency string // defaults to the card's
	Reason   string
	Project  string // as in KnownRedemption
	// Oldest is the entry's time if it is the card's oldest in the file, and 0 otherwise.
	Oldest wire.Time
}

// reconciledRows maps redemptions to the identified rows they matched, since a card may pay several
// times per order.
type reconciledRows struct {
	mu       sync.Mutex
	byRecord map[string]string // guarded by mu; keyed by record ID
}

func (l *reconciledRows) claim(record, row string) {
	if row == "" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byRecord == nil {
		l.byRecord = map[string]string{}
	}
	l.byRecord[record] = row
}

// isFree reports whether no other row has claimed record.
func (l *reconciledRows) isFree(record, row string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	by, taken := l.byRecord[record]
	return !taken || by == row
}

// Reconcile reports whether a redemption and its refunds exist. If not, apply recreates them
// idempotently; without apply, an error explains why that would fail. It requires Config.Reconcile.
func (b *Bulk) Reconcile(ctx context.Context, k *KnownRedemption, apply bool) (exists bool, err error) {
	c, err := b.reconcileCall(k.Project, k.OrderAmount, k.ID, k.Stack)
	if err != nil {
		return false, err
	}
	v, err := b.reconcileVoucher(ctx, c, k.Code)
	if errors.Is(err, ErrNoCode) {
		return b.reconcileDeleted(ctx, c, k, apply, err)
	}
	if err != nil {
		return false, err
	}
	if isCard(v) && k.PaidNothing {
		return false, ErrPaidNothing
	}
	found, err := b.findKnown(ctx, c, k, v.Code)
	switch {
	case err != nil:
		return false, err
	case found != nil:
		return b.replayRefund(ctx, c, k, found, apply)
	case k.RolledBack && (k.BackOnly || k.Key == ""):
		return true, nil // no net effect; keyed rows are replayed to consume the key
	case k.BackOnly:
		return false, fmt.Errorf("%d were refunded from an %w: add the redemption to the file", k.GivenBack, messages.ErrUnknownRedemption)
	}
	if err := b.checkUnclaimed(ctx, c, k, v.Code); err != nil {
		return false, err
	}
	if exists, err = b.replayRedemption(ctx, c, k, v, apply); err != nil || !apply || k.GivenBack == 0 && !k.RolledBack {
		return exists, err
	}
	if found, err = b.findKnown(ctx, c, k, v.Code); found == nil {
		return false, err
	}
	_, err = b.replayRefund(ctx, c, k, found, true)
	return false, err
}

// reconcileDeleted is Reconcile for a code that does not exist. If it was deleted, its earlier redemptions
// can still be refunded. Otherwise the result is missing.
func (b *Bulk) reconcileDeleted(ctx context.Context, c core.Call, k *KnownRedemption, apply bool, missing error) (exists bool, err error) {
	found, err := b.findKnown(ctx, c, k, k.Code)
	if found == nil {
		return false, cmp.Or(err, missing)
	}

	return b.replayRefund(ctx, c, k, found, apply)
}

func (b *Bulk) reconcileVoucher(ctx context.Context, c core.Call, code string) (*wire.Voucher, error) {
	v, err := b.vouchers.Voucher(ctx, c, code)
	if known := new(wire.Error); errors.As(err, &known) && known.Key == wire.KeyNotFound {
		err = fmt.Errorf("%w: %w", ErrNoCode, err)
		if _, isID := b.core.Secret.ParseID(coupon.PrefixVoucher, code); isID {
			err = fmt.Errorf("%w. A reissued code has a new ID: use the code itself (voucher_code in exports)", err)
		}
	}
	return v, err
}

func isCard(v *wire.Voucher) bool { return v.Gift != nil || v.LoyaltyCard != nil }

// reconcileCall returns a call under which the original IDs remain valid.
func (b *Bulk) reconcileCall(project string, orderAmount int64, ids ...string) (core.Call, error) {
	c := b.campaigns.Default()
	if project != "" {
		p, ok := b.core.Catalog.View().ProjectByRef(project)
		if !ok {
			return c, fmt.Errorf("there is no project %q", project)
		}
		c.Caller.Project = p.Ordinal
	}
	listed := &core.Reconciled{OrderAmount: orderAmount}
	for i, id := range ids {
		listed.Former[i], _ = b.reports.ParseRedemptionID(id) // non-Scrip IDs are never looked up here
	}
	core.CallerState(&c.Caller).Reconciled = listed
	return c, nil
}

// findKnown finds a redemption by ID or order, or returns nil.
func (b *Bulk) findKnown(ctx context.Context, c core.Call, k *KnownRedemption, code string) (*reports.RedemptionMatch, error) {
	var other error // why an unclaimed redemption did not match
	row := k.row(code)
	found, err := b.reports.MatchRedemption(ctx, c, code, k.ID, k.Order, func(u *reports.RedemptionMatch) bool {
		switch {
		case k.BackOnly && k.ID == "":
			return true
		case k.ID != "" && !b.reconciled.isFree(u.CurrentID, row):
			return false
		case k.differs(u):
			other = fmt.Errorf("the order %s charged %d to this card, not %d: if it was paid twice, list both payments, each with a redemption_id",
				k.Order, u.Amount.Value, k.Credits)
		case u.Status == wire.StatusRolledBack && !k.BackOnly && !k.BackLater && !k.RolledBack && k.GivenBack == 0:
			other = fmt.Errorf("the redemption on the order %s was refunded: list the refund too or, if this is a different redemption, list both, each with a redemption_id", k.Order)
		default:
			return true
		}
		return false
	})
	switch {
	case err != nil:
		return nil, err
	case found == nil:
		return nil, other
	case found.ByID && k.differs(found):
		return nil, fmt.Errorf("the redemption charged %d to this card, not %d", found.Amount.Value, k.Credits)
	}
	b.reconciled.claim(found.CurrentID, row)
	return found, nil
}

// checkUnclaimed fails if the order has an active, unclaimed redemption of the code. If the order
// changed after the restore point, both are the same payment.
func (b *Bulk) checkUnclaimed(ctx context.Context, c core.Call, k *KnownRedemption, code string) error {
	if k.ID == "" || k.Order == "" {
		return nil
	}
	unlisted, err := b.reports.MatchRedemption(ctx, c, code, "", k.Order, func(u *reports.RedemptionMatch) bool {
		return u.Status != wire.StatusRolledBack && !u.IsReconciled && b.reconciled.isFree(u.CurrentID, k.row(code))
	})
	if unlisted == nil {
		return err
	}
	return fmt.Errorf("the order %s already has the redemption %s of this code: list that one first, and its full refund if the order has changed since", k.Order, unlisted.ID)
}

// row returns a key that distinguishes rows of one order, or "" without an ID.
func (k *KnownRedemption) row(code string) string {
	if k.ID == "" {
		return ""
	}
	return reconcileKey("row", code, k.ID)
}

func (k *KnownRedemption) differs(u *reports.RedemptionMatch) bool {
	return k.Credits != 0 && u.Amount.Or(k.Credits) != k.Credits
}

// replayRedemption does a dry run unless apply is set.
func (b *Bulk) replayRedemption(ctx context.Context, c core.Call, k *KnownRedemption, v *wire.Voucher, apply bool) (exists bool, err error) {
	req, err := k.request(v, !apply)
	if err != nil {
		return false, err
	}
	if c.Key = k.Key; c.Key == "" {
		c.Key = reconcileKey(v.Code, k.Order, k.ID)
	}
	var out wire.RedeemResponse
	if err := b.redemption.Redeem(ctx, c, req, &out); err != nil {
		return false, err
	}
	r := &out.Redemptions[0]
	if apply {
		b.reconciled.claim(r.ID, k.row(v.Code))
	}
	return r.Replayed, nil
}

func reconcileKey(parts ...string) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", parts))
	return "reconcile-" + hex.EncodeToString(sum[:16])
}

// replayRefund applies any missing refund and reports whether none was missing.
func (b *Bulk) replayRefund(ctx context.Context, c core.Call, k *KnownRedemption, r *reports.RedemptionMatch, apply bool) (exists bool, err error) {
	req := new(wire.RollbackRequest)
	missing := k.GivenBack - r.RolledBackAmount.Or(0)
	switch {
	case isCard(r.Voucher) && k.GivenBack > r.Amount.Or(k.GivenBack):
		return false, fmt.Errorf("%d were refunded from a redemption of %d", k.GivenBack, r.Amount.Value)
	case r.Status != wire.StatusRolledBack && k.BackInAll > 0 && k.BackInAll < r.RolledBackAmount.Or(0):
		return false, fmt.Errorf("%d were already refunded, but the file totals %d: list all its refunds, including those for returned items", r.RolledBackAmount.Value, k.BackInAll)
	case r.Status == wire.StatusRolledBack, !k.RolledBack && missing <= 0:
		return true, nil
	case !k.RolledBack && !isCard(r.Voucher):
		return false, fmt.Errorf("%d were refunded from a discount, which suggests returned items: record the return once the server is running", k.GivenBack)
	case !apply:
		return false, nil
	case !k.RolledBack:
		req.Amount = wire.Some(missing)
	}
	if c.Key = k.Key; c.Key == "" || !k.BackOnly { // otherwise keep the refund's key, which the shop may retry
		c.Key = reconcileKey("back", r.CurrentID, fmt.Sprint(k.RolledBack, k.GivenBack))
	}
	_, err = b.orders.Rollback(ctx, c, r.CurrentID, req)
	return false, err
}

// ReconcileCredits is Reconcile for a balance change.
func (b *Bulk) ReconcileCredits(ctx context.Context, k *KnownCredits, apply bool) (exists bool, err error) {
	c, err := b.reconcileCall(k.Project, 0, k.ID)
	if err != nil {
		return false, err
	}
	v, err := b.reconcileVoucher(ctx, c, k.Code)
	switch {
	case err != nil:
		return false, err
	case !isCard(v):
		return false, fmt.Errorf("%s is not a card", v.Code)
	case v.Gift != nil && k.Currency != "" && k.Currency != v.Gift.Currency:
		return false, fmt.Errorf("the card is in %s, not in %s", v.Gift.Currency, k.Currency)
	}
	source := cmp.Or(k.Source, k.Key)
	amount, exists, err := b.reports.MatchLedgerEntry(ctx, c, v.Code, k.ID, source, k.Key)
	if exists && amount.Or(k.Amount) != k.Amount {
		return false, fmt.Errorf("the card's ledger records %d, not %d", amount.Value, k.Amount)
	}
	if !exists && err == nil && k.Oldest != 0 && k.Oldest < v.CreatedAt && k.Source == "" {
		exists, err = b.isOpeningBalance(ctx, c, v.Code, k.Amount)
	}
	if exists || err != nil || !apply {
		return exists, err
	}
	if c.Key = reconcileKey("credits", v.Code, k.ID); k.Source == "" && k.Key != "" {
		c.Key, core.CallerState(&c.Caller).Reconciled.ByKey = k.Key, true
	}
	_, err = b.vouchers.ChangeBalance(ctx, c, v.Code, &wire.BalanceChange{Amount: wire.Some(k.Amount), SourceID: source, Reason: k.Reason})
	return false, err
}

// isOpeningBalance reports whether amount is the opening balance of a card reissued after the restore,
// and so already applied.
func (b *Bulk) isOpeningBalance(ctx context.Context, c core.Call, card string, amount int64) (bool, error) {
	first := int64(0)
	for page, more := (queries.Page{Limit: coupon.ListLimitMax}), true; more; {
		ledger, err := b.vouchers.Transactions(ctx, c, card, page) // newest first
		if err != nil {
			return false, err
		}
		if n := len(ledger.Data); n > 0 {
			first = ledger.Data[n-1].Details.Balance.Amount
		}
		page.Cursor, more = ledger.NextCursor, ledger.HasMore
	}
	if first != 0 && first != amount {
		return false, fmt.Errorf("the card was sold with %d but reissued with %d: adjust its balance by the difference and remove this row", amount, first)
	}
	return first == amount, nil
}

func (k *KnownRedemption) request(v *wire.Voucher, dry bool) (*wire.RedeemRequest, error) {
	code := map[string]any{"object": "voucher", "id": v.Code}
	if v.Gift != nil && k.Credits > 0 {
		code["gift"] = map[string]any{"credits": k.Credits}
	}
	if v.LoyaltyCard != nil && k.Credits > 0 {
		code["reward"] = map[string]any{"points": k.Credits}
	}
	body := map[string]any{"redeemables": []any{code}}
	order := map[string]any{}
	if k.Order != "" {
		order["source_id"] = k.Order
	}
	// the order is at least what the card paid
	if amount := max(k.OrderAmount, k.Credits); amount > 0 || k.FreeOrder {
		order["amount"] = amount
	}
	if currency := k.Currency; currency != "" {
		order["currency"] = currency
	} else if v.Gift != nil {
		order["currency"] = v.Gift.Currency
	}
	if k.Order != "" || order["amount"] != nil {
		body["order"] = order
	}
	if strings.HasPrefix(k.Customer, coupon.PrefixCustomer) {
		body["customer"] = map[string]any{"id": k.Customer}
	} else if k.Customer != "" {
		body["customer"] = map[string]any{"source_id": k.Customer}
	}
	if dry {
		body["dry"] = true
	}
	text, err := json.Marshal(body)
	if err != nil {
		return nil, err
	}
	req := new(wire.RedeemRequest)
	return req, req.Decode(text)
}
