package offers

import (
	"context"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// What a new code brings along that was used before, here or on another server.

// HolderOf finds the customer that a new code is for, and makes one who was not seen yet.
func (e *Offers) HolderOf(ctx context.Context, c *core.Call, p *catalog.Project, w *wire.VoucherCreate) (coupon.ID, error) {
	who, err := e.FindNamed(c, p, w.HolderID, w.Holder)
	if err == nil && who.ID == (coupon.ID{}) {
		err = e.SettleCustomer(ctx, c, &who, nil)
	}
	return who.ID, err
}

// FindNamed finds the holder of a code without creating anybody. An id leads to somebody on the server that
// gave it, and nowhere else: there the other names count.
func (e *Offers) FindNamed(c *core.Call, p *catalog.Project, id string, person *wire.Person) (CustomerRef, error) {
	_, ours := e.core.Secret.ParseID(coupon.PrefixCustomer, id)
	if foreign := !ours && strings.HasPrefix(id, coupon.PrefixCustomer); id != "" && !foreign || person == nil {
		who, err := e.findHolder(c, p, id)
		if person == nil || !core.IsKey(err, wire.KeyResourceNotFound) {
			return who, err
		}
	}
	return e.findPerson(c, p, *person, "holder")
}

// findPerson finds a customer by what other servers know, too. An id of another server leads nowhere, and
// is passed over.
func (e *Offers) findPerson(c *core.Call, p *catalog.Project, who wire.Person, field string) (found CustomerRef, err error) {
	if _, ours := e.core.Secret.ParseID(coupon.PrefixCustomer, who.ID); !ours {
		who.ID = ""
	}
	if who == (wire.Person{}) {
		return found, core.Field(c, wire.KeyInvalidCustomer, field, "does not identify a customer: provide a source_id, email or phone")
	}
	found, err = e.IdentifyCustomer(c, p, who.Customer())
	switch {
	case err != nil:
		return found, err
	case found.Missing != nil:
		return found, found.Missing
	case found.nameless:
		return found, core.Field(c, wire.KeyInvalidCustomer, field, "has no source_id, email or phone to identify a customer")
	case found.ID != (coupon.ID{}):
		found.Said = nil // there is nothing new to write down
	}
	return found, nil
}

// resolvePerson is findPerson that makes a customer who was not seen yet.
func (e *Offers) resolvePerson(ctx context.Context, c *core.Call, p *catalog.Project, who wire.Person, field string) (coupon.ID, error) {
	found, err := e.findPerson(c, p, who, field)
	if err == nil && found.ID == (coupon.ID{}) {
		err = e.SettleCustomer(ctx, c, &found, nil)
	}
	return found.ID, err
}

// UsedIsOfCodes refuses earlier uses where many codes are made alike.
const UsedIsOfCodes = "can only be set on individual codes, because it records past usage"

// cardSaid is what a request says of a card: what it was given first, and what is left.
type cardSaid struct {
	first, left int64
	said        bool
	opens       bool // it is a card of before, with what it had left then
}

// cardOf reads a card of which two of three are enough: what it was given, what is left, and what
// was spent.
func cardOf(c *core.Call, amount, balance, spent wire.Opt[int64], key, amountField, balanceField string) (card cardSaid, err error) {
	card.said, card.opens = amount.Set || balance.Set, balance.Set || spent.Value > 0
	card.first, card.left = amount.Value, amount.Value-spent.Value
	if balance.Set {
		card.left = balance.Value
	}
	if !amount.Set {
		card.first = card.left + spent.Value
	}
	if card.said && (card.left < 0 || card.left > card.first) {
		return card, core.Field(c, key, balanceField, fmt.Sprintf("would be %d of %d: set %s to the total ever loaded onto the card", card.left, card.first, amountField))
	}
	return card, nil
}

func (s *cardSaid) fill(sp *shard.Spec, currency uint16) {
	sp.Mask |= shard.SpecGift
	sp.Gift, sp.Currency = s.first, currency
	if s.opens {
		sp.Mask |= shard.SpecOpening
		sp.Opening = &shard.Opening{Balance: s.left}
	}
}

// originMasks are the switches for where the money of a card came from. That it was brought along
// follows from what the card has left.
var originMasks = map[string]shard.SpecMask{wire.OriginSold: shard.SpecGiven | shard.SpecGoodwill,
	wire.OriginGiven: shard.SpecGiven, wire.OriginGoodwill: shard.SpecGoodwill}

// originShown is the word for it; "" where nobody said anything.
func originShown(mask shard.SpecMask) string {
	said := mask & (shard.SpecGiven | shard.SpecGoodwill)
	for _, name := range []string{wire.OriginSold, wire.OriginGiven, wire.OriginGoodwill} {
		if said == originMasks[name] {
			return name
		}
	}
	if mask&shard.SpecOpening != 0 {
		return wire.OriginBrought
	}
	return ""
}

// usesSaid is what a request says of the earlier uses of a new code.
type usesSaid struct {
	Uses        int64
	By          wire.Users
	PerCustomer int64 // the limit that counts for the code
}

// EarlierUses reads them, or refuses what would give uses or money back.
func EarlierUses(c *core.Call, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *shard.Spec) (said usesSaid, err error) {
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
		return said, nil
	}
	limit, perCustomer := int64(1), sp.PerCustomer
	if campaign != nil {
		limit = campaign.Voucher.Quantity
		if sp.Mask&shard.SpecPerCustomer == 0 {
			perCustomer = campaign.Voucher.PerCustomer
		}
	}
	refuse := func(field, text string, args ...any) (usesSaid, error) {
		return said, core.Field(c, wire.KeyInvalidVoucher, field, fmt.Sprintf(text, args...))
	}
	switch {
	case named > uses:
		return refuse("redemption.redeemed_by", "lists %d uses, but the total is %d", named, uses)
	case uses > coupon.IntMax:
		return refuse("redemption.redeemed_quantity", "must be at most %d", int64(coupon.IntMax))
	case len(by) > coupon.CarriedCustomersMax:
		return refuse("redemption.redeemed_by", "has more than %d customers", coupon.CarriedCustomersMax)
	case sp.Opening == nil && VoucherKind(campaign, w) != wire.VoucherDiscount:
		return refuse("gift.balance", "is missing: the card was used %s, so its remaining balance is unknown", times(uses))
	case sp.Mask&shard.SpecLimit == 0 && limit != shard.Unlimited && uses > limit:
		return refuse("redemption.quantity", "is missing: the code was used %s, but by default it can be used %s; write null for no limit", times(uses), times(limit))
	case perCustomer > 0 && r.RedeemedBy == nil:
		return refuse("redemption.redeemed_by", "is missing: each customer can use the code %s, so past users could use "+
			"it again. List them, or accept this with an empty list (for a file, --drop 'Redeemed By')", times(perCustomer))
	}
	return usesSaid{uses, by, perCustomer}, nil
}

// CompileOpening adds to a compiled code how often it was used before, and by whom.
func (e *Offers) CompileOpening(ctx context.Context, c *core.Call, p *catalog.Project, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *shard.Spec) error {
	said, err := EarlierUses(c, campaign, w, sp)
	if err != nil || said.Uses == 0 {
		return err
	}
	if sp.Opening == nil {
		sp.Mask |= shard.SpecOpening
		sp.Opening = new(shard.Opening)
	}
	if sp.Opening.Uses = said.Uses; said.PerCustomer == 0 {
		return nil // who it was limits nothing
	}
	by := said.By
	for i := range by {
		id, err := e.resolvePerson(ctx, c, p, by[i].Person(), fmt.Sprintf("redemption.redeemed_by[%d]", i))
		if err != nil {
			return err
		}
		sp.Opening.By = append(sp.Opening.By, shard.CustomerUses{Customer: id, Uses: by[i].Uses()})
	}
	return nil
}

// leaveUses takes from a request for a discount code how often another code was used whose answer the request was made
// of, and returns the text of that code; "" for no copy. A code of another server, or one that was deleted here, moves
// with its uses.
func (e *Offers) leaveUses(ctx context.Context, c *core.Call, req **wire.VoucherCreate) (copied string) {
	w := **req
	if _, ours := e.core.Secret.ParseID(coupon.PrefixVoucher, w.CopyOf); !ours || !w.Redemption.IsUsed() || w.Gift != nil || w.LoyaltyCard != nil {
		return ""
	}
	_, l, err := e.FindCode(ctx, c, w.CopyOf)
	if err != nil || l.View.Deleted {
		return "" // it moves
	}
	w.Redemption.RedeemedQuantity, w.Redemption.RedeemedBy = wire.Opt[int64]{}, nil
	*req = &w
	return string(l.View.Code)
}

// usesAtFirst says with how many uses a new code begins, which may be as its maker wants it, or not.
func usesAtFirst(v *wire.Voucher, copied string) []string {
	used := v.Redemption.RedeemedQuantity
	switch limit, limited := v.Redemption.Quantity.Get(); {
	case copied != "":
		return []string{"The code is a copy of " + copied + " and starts unused."}
	case used == 0 || limited && used >= limit: // closedNotices has it
		return nil
	default:
		return []string{"The code starts as already used " + times(used) + ", as set in redemption.redeemed_quantity. Omit that field for an unused code."}
	}
}

// usersShownMax is of how many customers an answer says that they used a code: more would make
// it long. Exports have coupon.CarriedCustomersMax.
const usersShownMax = 100

// ShowPast adds what another server needs to take the code over: its holder and its users by
// names that are known there, too.
func (e *Offers) ShowPast(out *wire.Voucher, code *shard.CodeView, most int) {
	if code.Holder != (coupon.ID{}) && code.Holder.Slot < coupon.Slots {
		if who := e.personOf(code.Project, code.Holder); who != (wire.Person{}) {
			out.Holder = &who
		}
	}
	if code.PerCustomer == 0 || code.Used == 0 || code.Used > int64(most)*code.PerCustomer {
		return
	}
	found, whole := e.core.ShardOf(code.Slot).State.UsedBy(code.Slot, code.Ordinal, code.Used, most)
	if !whole {
		return
	}
	users := make(wire.Users, 0, len(found))
	for _, u := range found {
		if who := e.personOf(code.Project, u.Customer); who != (wire.Person{}) {
			users = append(users, wire.UsedBy{ID: who.ID, SourceID: who.SourceID, Email: who.Email, Phone: who.Phone, Quantity: u.Uses})
		}
	}
	out.Redemption.RedeemedBy = &users
}

// personOf names a customer by the strongest name that other servers know, or else by the id. One
// who was forgotten has none.
func (e *Offers) personOf(project uint32, id coupon.ID) wire.Person {
	var v shard.CustomerView
	var c wire.Customer
	if !e.profileOf(project, id, &v, &c) {
		return wire.Person{}
	}
	switch {
	case c.SourceID != "":
		return wire.Person{SourceID: c.SourceID}
	case c.Email != "":
		return wire.Person{Email: c.Email}
	case c.Phone != "":
		return wire.Person{Phone: c.Phone}
	}
	return wire.Person{ID: e.CustomerID(v.ID)}
}

func (e *Offers) profileOf(project uint32, id coupon.ID, v *shard.CustomerView, c *wire.Customer) bool {
	return e.core.ShardOf(id.Slot).State.Customer(project, id, v) && DecryptProfile(v, c) == nil
}
