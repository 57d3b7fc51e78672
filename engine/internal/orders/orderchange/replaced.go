package orderchange

import (
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// replaced holds the redemptions that a change replaces.
type replaced struct {
	pricing.Change

	service *Service
	call    *core.Call
	key     redemption.ChangeKey

	Request  *wire.OrderChange
	Project  *catalog.Project
	Order    *orderstate.ShopOrder
	Group    *core.ShardGroup
	Requests []*orderstate.OrderRequest // all on the order, oldest first

	empty []*orderstate.OrderRequest // the active empty selections

	status orderstate.RequestStatus // for the change's record
}

// loadReplaced reads the active redemptions of an order.
func (svc *Service) loadReplaced(c *core.Call, p *catalog.Project, order *orderstate.ShopOrder, req *wire.OrderChange) (*replaced, error) {
	rep := &replaced{Request: req, Project: p, Order: order, service: svc, call: c}

	if err := rep.loadActive(c); err != nil {
		return rep, err
	}

	terms, err := rep.readTerms()
	if err != nil {
		return rep, domain.HistoryError(c, err)
	}

	rep.Terms, rep.IsReport, rep.ListsCodes = terms, req.Sold, req.Redeemables.Set
	rep.GoodwillReduction = req.GoodwillReduction
	for i := range rep.Offers {
		rep.Offers[i].Terms = terms.Of(&rep.Offers[i].Record)
	}

	rep.adoptPromotions(svc.core.Catalog.View())
	rep.loadAlternatives()

	return rep, nil
}

// loadActive loads the order's active redemptions, except rewards, whose points stay spent.
func (rep *replaced) loadActive(c *core.Call) error {
	for i := range rep.Order.Redemptions {
		on := &rep.Order.Redemptions[i]
		s, err := on.ReadSale()
		if err != nil || s == nil {
			return domain.HistoryError(c, err)
		}
		sold, err := orderstate.ReadOrderRequest(on.Group, s)
		if err != nil {
			return domain.HistoryError(c, err)
		}
		rep.Requests = append(rep.Requests, sold)
		rep.History = append(rep.History, &pricing.OrderRequest{
			Items: s.Order.Items, Children: s.Children, Steps: s.Steps,
			IsActive: sold.IsActive(), IsChange: orderstate.IsChange(s.Parent),
		})

		if sold.IsActiveEmptySelection() {
			rep.empty = append(rep.empty, sold)
		}
		rep.Group = on.Group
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
func (rep *replaced) addActive(g *core.ShardGroup, sold *orderstate.OrderRequest) (err error) {
	s, c := sold.StoredOrder, rep.call

	for k := range s.Children {
		one := pricing.HeldOffer{Record: s.Children[k], Discount: s.Steps[k].Discount.Current(), Lines: lineDiscounts(s, k)}
		if sold.RolledBackAt[k] != (ledger.Moment{}) || boughtReward(&one) {
			continue
		}
		one.CountsOrder, one.Imported = one.Record.CountsOrder(), one.Record.IsPast()
		one.Remaining = sold.Remaining[k]
		if one.Units, err = redemption.HeldUnits(g, &one.Record); err != nil {
			return domain.HistoryError(c, err)
		}
		if one.First, one.Since, err = orderstate.OriginalRedemption(g, &one.Record); err != nil {
			return domain.HistoryError(c, err)
		}
		if one.InPoints() {
			one.Points, one.Discount = one.Record.Gift-one.Record.CreditsFor(one.Record.Applied-one.Remaining), nil
		}
		one.WasLimited = s.Steps[k].WithholdsUnits()
		rep.Offers = append(rep.Offers, one)
	}

	return nil
}

func lineDiscounts(s *render.StoredOrder, step int) (lines []pricing.LineDiscount) {
	for i, off := range s.Steps[step].Lines {
		if i < len(s.Order.Items) && off > 0 {
			lines = append(lines, pricing.LineDiscount{Of: &s.Order.Items[i], At: i, Off: off})
		}
	}
	return lines
}

const noActiveRedemptions = "The order has no active redemptions: redeem a code with POST /v1/redemptions, or update its items with PUT /v1/orders/{id}"

// readTerms returns the terms on which an order was sold.
func (rep *replaced) readTerms() (*saleterms.Terms, error) {
	var active, replaced []*render.StoredOrder

	for _, request := range rep.Requests {
		switch {
		case request.IsActive():
			active = append(active, request.StoredOrder)
		case request.IsReplaced():
			replaced = append(replaced, request.StoredOrder)
		}
	}

	view := rep.service.core.Catalog.View()

	return render.ReadSaleTerms(saleterms.Catalog{Decoded: rep.service.domain, View: view, Project: view.Project(rep.Project.Ordinal)}, active, replaced)
}

// checkReplaceable rejects a change that has nothing to replace, or cannot replace all of it.
func (rep *replaced) checkReplaceable() error {
	if len(rep.Offers)+len(rep.empty) == 0 {
		return core.Declined(rep.call, coupon.OrderRules, noActiveRedemptions)
	}

	if rep.Request.Sold && rep.IsPaidWithPoints() {
		return core.Field(rep.call, wire.KeyNotSupported, "sold", "is not supported for an order paid with points: send the change without it")
	}

	return nil
}

// keepsSale reports whether the change is an empty selection if it leaves no code, so that a paid order can
// be changed again.
func (rep *replaced) keepsSale() bool {
	return rep.Order.IsPaid() || len(rep.empty) > 0
}

// originals returns the redemptions with which the rollback windows of the order began.
func (rep *replaced) originals() (ids []coupon.ID) {
	for i := range rep.Offers {
		ids = append(ids, rep.Offers[i].First)
	}

	for _, s := range rep.empty {
		ids = append(ids, s.Origin(rep.Requests).Parent.ID)
	}

	return ids
}

// rollbacks returns the part of the command that ends the current redemptions.
func (rep *replaced) rollbacks() (*shard.Replace, error) {
	out := new(shard.Replace)

	for i := range rep.Offers {
		rollback := shard.Rollback{Redemption: rep.Offers[i].Record.ID, Project: rep.Project.Ordinal, Amount: shard.RollbackAll,
			Details: journal.AppendDetail(nil, journal.TagReason, []byte("order changed"))}
		if err := orderstate.AttachArchived(rep.Group, &rollback); err != nil {
			return nil, domain.HistoryError(rep.call, err)
		}
		out.Was = append(out.Was, rollback)
	}
	for _, s := range rep.empty {
		named, err := orderstate.NameEmptySelection(rep.Group, s.Parent)
		if err != nil {
			return nil, domain.HistoryError(rep.call, err)
		}
		out.Empty = append(out.Empty, named)
	}
	return out, nil
}

// boughtReward reports whether points were spent on something other than the order. A payment that
// a change reduced to zero still has its discount.
func boughtReward(w *pricing.HeldOffer) bool {
	return w.InPoints() && !w.Record.PaysWithPoints() && w.Discount == nil
}
