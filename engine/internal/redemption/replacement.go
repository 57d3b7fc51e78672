package redemption

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/saleterms"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Replacement holds the redemptions that an order change replaces. Package orderchange composes the new
// order, and has it priced and committed here.
type Replacement struct {
	Request  *wire.OrderChange
	Project  *catalog.Project
	Order    *orderstate.ShopOrder
	Group    *core.ShardGroup
	Requests []*orderstate.OrderRequest // all on the order, oldest first
	Terms    *saleterms.Terms

	// Held is the order before the change. The caller sets it before Price.
	Held *Held

	// Earlier has the order before each of its latest changes, newest first, if it is repriced as sold.
	Earlier []*Held

	service *Service
	call    *core.Call
	id      core.Identity
	anchor  anchor
	record  ChangeRecord

	ignoresLimits bool // see evaluateOnTerms

	previous     []activeRedemption
	alternatives []activeRedemption
	empty        []*orderstate.OrderRequest // the active empty selections
	cardsPaid    int64
	wasAutomatic bool // the order had automatic promotions or an empty selection
}

// LoadReplacement reads the active redemptions of an order.
func (svc *Service) LoadReplacement(c *core.Call, p *catalog.Project, order *orderstate.ShopOrder, req *wire.OrderChange) (*Replacement, error) {
	rep := &Replacement{Request: req, Project: p, Order: order, service: svc, call: c}

	if err := rep.loadActive(c); err != nil {
		return rep, err
	}

	terms, err := svc.readTerms(p.Ordinal, rep.Requests)
	if err != nil {
		return rep, domain.HistoryError(c, err)
	}

	rep.Terms = terms
	for i := range rep.previous {
		rep.previous[i].terms = terms.Of(&rep.previous[i].rec)
	}

	rep.adoptPromotions(svc.core.Catalog.View())
	rep.loadAlternatives()

	return rep, nil
}

// SetIdentity anchors the idempotency key to the order instead of its codes.
func (rep *Replacement) SetIdentity(id core.Identity) error {
	name := rep.service.core.Secret.Hash(rep.Project.ID, coupon.DomainOrder, rep.Order.Name)
	rep.id, rep.anchor = id, rep.service.anchorIn(rep.Group, name, id.Key)

	return domain.WireError(rep.call, rep.anchor.err)
}

// ReceiptKey returns where the shard stores the change's receipt.
func (rep *Replacement) ReceiptKey() shard.KeyRef { return rep.anchor.keyRef(rep.id.Key) }

// CheckReplaceable rejects a change that has nothing to replace, or cannot replace all of it.
func (rep *Replacement) CheckReplaceable() error {
	if len(rep.previous)+len(rep.empty) == 0 {
		return core.Declined(rep.call, coupon.OrderRules, noActiveRedemptions)
	}

	if rep.Request.Sold && rep.isPaidWithPoints() {
		return core.Field(rep.call, wire.KeyNotSupported, "sold", "is not supported for an order paid with points: send the change without it")
	}

	return nil
}

// Originals returns the redemptions with which the rollback windows of the order began.
func (rep *Replacement) Originals() (ids []coupon.ID) {
	for i := range rep.previous {
		ids = append(ids, rep.previous[i].first)
	}

	for _, s := range rep.empty {
		ids = append(ids, s.Origin(rep.Requests).Parent.ID)
	}

	return ids
}

type activeRedemption struct {
	rec         shard.Record
	first       coupon.ID        // the code's original redemption on this order
	since       int64            // time of first
	terms       *saleterms.Offer // nil unless they were recorded
	discount    *promo.Discount  // original terms; nil for cards or if not stored
	remaining   int64            // credits or discount not rolled back
	points      int64            // still spent for remaining, in a payment with points
	units       int64            // see HeldUnits
	lines       []lineDiscount
	countsOrder bool // a limit counts the order amount, so budgets are checked again
	capped      bool // the original terms are unknown, so the amount cannot grow
	atLimit     bool // the change would have raised the amount, but a check declined that
	imported    bool // so are all of the order's redemptions of this code
	automatic   bool // see adoptPromotion

	peak          peak
	isAlternative bool // the order has no such redemption; rec only identifies the tier
	wasLimited    bool // a unit limit kept the discount off some units
}

type lineDiscount struct {
	of  *promo.Item
	at  int
	off int64
}

func lineDiscounts(s *render.StoredOrder, step int) (lines []lineDiscount) {
	for i, off := range s.Steps[step].Lines {
		if i < len(s.Order.Items) && off > 0 {
			lines = append(lines, lineDiscount{&s.Order.Items[i], i, off})
		}
	}
	return lines
}

func (w *activeRedemption) isCard() bool { return w.rec.Flags&shard.RecordIsGift != 0 }

func (w *activeRedemption) inPoints() bool { return w.rec.Currency == coupon.Points.Numeric() }

// boughtReward reports whether points were spent on something other than the order. A payment that
// a change reduced to zero still has its discount.
func (w *activeRedemption) boughtReward() bool {
	return w.inPoints() && !w.rec.PaysWithPoints() && w.discount == nil
}

func (rep *Replacement) isPaidWithPoints() bool {
	return slices.ContainsFunc(rep.previous, func(w activeRedemption) bool { return w.inPoints() })
}

// loadActive loads the order's active redemptions, except rewards, whose points stay spent.
func (rep *Replacement) loadActive(c *core.Call) error {
	for i := range rep.Order.Redemptions {
		on := &rep.Order.Redemptions[i]
		s, err := orderstate.SaleOf(on.Group, on.Rec.ID, rep.Project.Ordinal)
		if err != nil || s == nil {
			return domain.HistoryError(c, err)
		}
		sold, err := orderstate.ReadOrderRequest(on.Group, s)
		if err != nil {
			return domain.HistoryError(c, err)
		}
		rep.Requests = append(rep.Requests, sold)
		if sold.IsActiveEmptySelection() {
			rep.empty = append(rep.empty, sold)
		}
		if len(rep.previous) == 0 {
			rep.Group = on.Group
		}
		if err := rep.addActive(on.Group, sold); err != nil {
			return err
		}
	}
	if rep.Group == nil {
		return core.Declined(c, coupon.OrderRules, noActiveRedemptions)
	}
	return nil
}

// addActive adds the active redemptions of one request.
func (rep *Replacement) addActive(g *core.ShardGroup, sold *orderstate.OrderRequest) (err error) {
	s, c := sold.StoredOrder, rep.call

	for k := range s.Children {
		one := activeRedemption{rec: s.Children[k], discount: s.Steps[k].Discount, lines: lineDiscounts(s, k)}
		if sold.RolledBackAt[k] != (ledger.Moment{}) || one.boughtReward() {
			continue
		}
		if rep.Group != g {
			return core.Fail(c, wire.KeyNotSupported, "The order has redemptions on several shards, which cannot be changed together")
		}
		one.countsOrder, one.imported = one.rec.CountsOrder(), one.rec.IsPast()
		one.remaining = sold.Remaining[k]
		if one.units, err = HeldUnits(g, &one.rec); err != nil {
			return domain.HistoryError(c, err)
		}
		if one.first, one.since, err = orderstate.OriginalRedemption(g, &one.rec); err != nil {
			return domain.HistoryError(c, err)
		}
		if one.inPoints() {
			one.points, one.discount = one.rec.Gift-one.rec.CreditsFor(one.rec.Applied-one.remaining), nil
		} else if one.isCard() {
			rep.cardsPaid += one.remaining
		}
		one.wasLimited = s.Steps[k].WithholdsUnits()
		rep.previous = append(rep.previous, one)
	}

	return nil
}

const noActiveRedemptions = "The order has no active redemptions: redeem a code with POST /v1/redemptions, or update its items with PUT /v1/orders/{id}"

// customer returns the order's customer, or zero if they were erased.
func (rep *Replacement) customer(e *Service) (who coupon.ID) {
	for i := range rep.previous {
		if who == (coupon.ID{}) {
			who = rep.previous[i].rec.Customer
		}
	}
	for _, s := range rep.empty {
		who = cmp.Or(who, s.Parent.Customer)
	}
	if who == (coupon.ID{}) {
		return who
	}
	if who = e.domain.CanonicalCustomerID(who); who != (coupon.ID{}) {
		if _, exists := e.core.ShardOf(who.Slot).State.CustomerProject(who); !exists {
			return coupon.ID{}
		}
	}
	return who
}

// Redeemables returns the order's codes after the change.
func (rep *Replacement) Redeemables() (all []wire.Redeemable) {
	e := rep.service

	if rep.Request.Redeemables.Set {
		return rep.Request.Redeemables.Value
	}
	for i := range rep.previous {
		rec := &rep.previous[i].rec
		if slices.ContainsFunc(rep.previous[:i], func(w activeRedemption) bool { return w.isOf(rec.ID.Slot, rec.Ordinal) }) {
			continue // redeemed by several requests
		}
		if rep.previous[i].automatic && !rep.Request.Sold {
			continue // see loadCandidates
		}
		one := wire.Redeemable{Object: wire.ObjectVoucher, ID: e.domain.VoucherID(rec.ID.Slot, rec.Ordinal)}
		if offerterms.IsPromotion(e.core.Catalog.View().Campaign(rec.Campaign)) {
			one = wire.Redeemable{Object: wire.ObjectPromotionTier, ID: e.domain.TierID(rep.Group, rec)}
		}
		all = append(all, one)
	}
	return all
}

func (w *activeRedemption) isOf(slot uint16, ordinal uint32) bool {
	return w.rec.ID.Slot == slot && w.rec.Ordinal == ordinal
}
