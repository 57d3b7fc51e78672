package vouchers

import (
	"context"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// This file handles the owner and prior usage of a new code.

// HolderOf resolves a new code's owner, creating the customer if necessary.
func (svc *Service) HolderOf(ctx context.Context, c *core.Call, p *catalog.Project, w *wire.VoucherCreate) (coupon.ID, error) {
	owner, err := svc.FindOwner(c, p, w.HolderID, w.Holder)
	if err == nil && owner.ID == (coupon.ID{}) {
		err = svc.customers.EnsureCustomer(ctx, c, &owner, nil)
	}
	return owner.ID, err
}

// FindOwner resolves an owner without creating one. For another server's ID, it uses the other
// identifiers.
func (svc *Service) FindOwner(c *core.Call, p *catalog.Project, id string, person *wire.Person) (customers.CustomerRef, error) {
	_, ours := svc.core.Secret.ParseID(coupon.PrefixCustomer, id)
	if foreign := !ours && strings.HasPrefix(id, coupon.PrefixCustomer); id != "" && !foreign || person == nil {
		owner, err := svc.findHolder(c, p, id)
		if person == nil || !core.IsKey(err, wire.KeyResourceNotFound) {
			return owner, err
		}
	}
	return svc.findPerson(c, p, *person, "holder")
}

// findPerson resolves a customer by portable identifiers, ignoring another server's ID.
func (svc *Service) findPerson(c *core.Call, p *catalog.Project, owner wire.Person, field string) (found customers.CustomerRef, err error) {
	if _, ours := svc.core.Secret.ParseID(coupon.PrefixCustomer, owner.ID); !ours {
		owner.ID = ""
	}
	if owner == (wire.Person{}) {
		return found, core.Field(c, wire.KeyInvalidCustomer, field, "does not identify a customer: provide a source_id, email or phone")
	}
	found, err = svc.customers.IdentifyCustomer(c, p, owner.Customer())
	switch {
	case err != nil:
		return found, err
	case found.Missing != nil:
		return found, found.Missing
	case found.Anonymous:
		return found, core.Field(c, wire.KeyInvalidCustomer, field, "has no source_id, email or phone to identify a customer")
	case found.ID != (coupon.ID{}):
		found.Requested = nil // nothing to store
	}
	return found, nil
}

// resolvePerson is findPerson that creates a missing customer.
func (svc *Service) resolvePerson(ctx context.Context, c *core.Call, p *catalog.Project, owner wire.Person, field string) (coupon.ID, error) {
	found, err := svc.findPerson(c, p, owner, field)
	if err == nil && found.ID == (coupon.ID{}) {
		err = svc.customers.EnsureCustomer(ctx, c, &found, nil)
	}
	return found.ID, err
}

// PriorUsageNotAllowed is the error message for prior usage on a template for many codes.
const PriorUsageNotAllowed = "can only be set on individual codes, because it records past usage"

// cardInput is a card's requested initial and remaining balance.
type cardInput struct {
	initial, balance int64
	set              bool
	opens            bool // imported with an opening balance
}

// cardOf derives a card from any two of amount, balance and spent.
func cardOf(c *core.Call, amount, balance, spent wire.Opt[int64], key, amountField, balanceField string) (card cardInput, err error) {
	card.set, card.opens = amount.Set || balance.Set, balance.Set || spent.Value > 0
	card.initial, card.balance = amount.Value, amount.Value-spent.Value
	if balance.Set {
		card.balance = balance.Value
	}
	if !amount.Set {
		card.initial = card.balance + spent.Value
	}
	if card.set && (card.balance < 0 || card.balance > card.initial) {
		return card, core.Field(c, key, balanceField, fmt.Sprintf("would be %d of %d: set %s to the total ever loaded onto the card", card.balance, card.initial, amountField))
	}
	return card, nil
}

func (s *cardInput) fill(sp *tables.Spec, currency uint16) {
	sp.Mask |= tables.SpecGift
	sp.Gift, sp.Currency = s.initial, currency
	if s.opens {
		sp.Mask |= tables.SpecOpening
		sp.Opening = &tables.Opening{Balance: s.balance}
	}
}

// priorUsage is the requested prior usage of a new code.
type priorUsage struct {
	Uses        int64
	By          wire.Users
	PerCustomer int64 // effective limit
}

// EarlierUses parses prior usage, rejecting input that would restore uses or money.
func EarlierUses(c *core.Call, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *tables.Spec) (requested priorUsage, err error) {
	r := &w.Redemption
	var by wire.Users
	if r.RedeemedBy != nil {
		by = *r.RedeemedBy
	}
	named := int64(0)
	for i := range by {
		named += by[i].Uses()
	}
	uses := r.RedeemedQuantity.Or(named)
	if uses == 0 && named == 0 {
		return requested, nil
	}
	limit, perCustomer := int64(1), sp.PerCustomer
	if campaign != nil {
		limit = campaign.Voucher.Quantity
		if sp.Mask&tables.SpecPerCustomer == 0 {
			perCustomer = campaign.Voucher.PerCustomer
		}
	}
	reject := func(field, text string, args ...any) (priorUsage, error) {
		return requested, core.Field(c, wire.KeyInvalidVoucher, field, fmt.Sprintf(text, args...))
	}
	switch {
	case named > uses:
		return reject("redemption.redeemed_by", "lists %d uses, but the total is %d", named, uses)
	case uses > money.IntMax:
		return reject("redemption.redeemed_quantity", "must be at most %d", int64(money.IntMax))
	case len(by) > coupon.CarriedCustomersMax:
		return reject("redemption.redeemed_by", "has more than %d customers", coupon.CarriedCustomersMax)
	case sp.Opening == nil && domain.VoucherKind(campaign, w) != wire.VoucherDiscount:
		return reject("gift.balance", "is missing: the card was used %s, so its remaining balance is unknown", domain.FormatTimes(uses))
	case sp.Mask&tables.SpecLimit == 0 && limit != tables.Unlimited && uses > limit:
		return reject("redemption.quantity", "is missing: the code was used %s, but by default it can be used %s; write null for no limit", domain.FormatTimes(uses), domain.FormatTimes(limit))
	case perCustomer > 0 && r.RedeemedBy == nil:
		return reject("redemption.redeemed_by", "is missing: each customer can use the code %s, so past users could use "+
			"it again. List them, or accept this with an empty list (for a file, --drop 'Redeemed By')", domain.FormatTimes(perCustomer))
	}
	return priorUsage{uses, by, perCustomer}, nil
}

// CompileOpening adds prior usage, per customer if needed, to sp.
func (svc *Service) CompileOpening(ctx context.Context, c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *tables.Spec) error {
	requested, err := EarlierUses(c, campaign, w, sp)
	if err != nil || requested.Uses == 0 {
		return err
	}
	if sp.Opening == nil {
		sp.Mask |= tables.SpecOpening
		sp.Opening = new(tables.Opening)
	}
	if sp.Opening.Uses = requested.Uses; requested.PerCustomer == 0 {
		return nil // no per-customer limit
	}
	by := requested.By
	for i := range by {
		id, err := svc.resolvePerson(ctx, c, p, by[i].Person(), fmt.Sprintf("redemption.redeemed_by[%d]", i))
		if err != nil {
			return err
		}
		sp.Opening.By = append(sp.Opening.By, tables.CustomerUses{Customer: id, Uses: by[i].Uses()})
	}
	return nil
}

// clearCopiedUsage clears the usage of a request copied from an existing discount code, and returns that
// code or "". A copy of a deleted or foreign code is a migration and retains its usage.
func (svc *Service) clearCopiedUsage(ctx context.Context, c *core.Call, req **wire.VoucherCreate) (copied string) {
	w := **req
	if _, ours := svc.core.Secret.ParseID(coupon.PrefixVoucher, w.CopyOf); !ours || !w.Redemption.IsUsed() || w.Gift != nil || w.LoyaltyCard != nil {
		return ""
	}
	_, l, err := svc.domain.FindCode(ctx, c, w.CopyOf)
	if err != nil || l.View.Deleted {
		return "" // a migration
	}
	w.Redemption.RedeemedQuantity, w.Redemption.RedeemedBy = wire.Opt[int64]{}, nil
	*req = &w
	return string(l.View.Code)
}

// initialUsageNotices returns a notice about a new code's initial usage, which may be unintended.
func initialUsageNotices(v *wire.Voucher, copied string) []string {
	used := v.Redemption.RedeemedQuantity
	switch limit, limited := v.Redemption.Quantity.Get(); {
	case copied != "":
		return []string{"The code is a copy of " + copied + " and starts unused."}
	case used == 0 || limited && used >= limit: // reported by unredeemableNotices
		return nil
	default:
		return []string{"The code starts as already used " + domain.FormatTimes(used) + ", as set in redemption.redeemed_quantity. Omit that field for an unused code."}
	}
}
