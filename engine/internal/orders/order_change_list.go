package orders

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// OrderChanges lists a redeemed order's edits and returns with the amounts due, oldest first.
func (svc *Service) OrderChanges(ctx context.Context, c core.Call, ref string) (*wire.List[wire.OrderChanged], error) {
	_, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	o, err := svc.orderState.FindOrderBy(ctx, &c, p, orderstate.ByPath, ref)
	if err != nil {
		return nil, err
	}
	if o.ID == (coupon.ID{}) {
		return nil, core.Missing(&c, "order", ref)
	}
	sales, replaced, err := salesOf(o)
	if err != nil {
		return nil, domain.HistoryError(&c, err)
	}
	out := lists.EmptyList[wire.OrderChanged](wire.ListData)
	for i := range sales {
		change, err := svc.renderChangeEntry(&sales[i].Rec, replaced[sales[i].Rec.ID])
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		returns, err := svc.renderReturnEntries(&c, &sales[i])
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		if change != nil {
			out.Data = append(out.Data, *change)
		}
		slices.Reverse(returns)
		out.Data = append(out.Data, returns...)
	}
	slices.SortStableFunc(out.Data, func(a, b wire.OrderChanged) int { return cmp.Compare(a.Date, b.Date) })
	out.Total = int64(len(out.Data))
	return out, nil
}

// salesOf returns an order's redemptions, including changes that left no code, which the order does
// not list. replaced maps each change to its predecessor.
func salesOf(o *orderstate.ShopOrder) (all []orderstate.RedeemedOn, replaced map[coupon.ID]*orderstate.RedeemedOn, err error) {
	all, replaced = slices.Clone(o.Redemptions), map[coupon.ID]*orderstate.RedeemedOn{}
	for i := range o.Redemptions {
		on := &o.Redemptions[i]
		next, err := replacementOf(on)
		if err != nil {
			return nil, nil, err
		}
		if next == nil {
			continue
		}
		replaced[next.ID] = on
		if !slices.ContainsFunc(all, func(entry orderstate.RedeemedOn) bool { return entry.Rec.ID == next.ID }) {
			all = append(all, orderstate.RedeemedOn{Group: on.Group, Rec: *next})
		}
	}
	return all, replaced, nil
}

// renderChangeEntry renders the change that replaced was, or nil if rec is not a change.
func (svc *Service) renderChangeEntry(rec *journal.Record, was *orderstate.RedeemedOn) (*wire.OrderChanged, error) {
	due, ok := orderstate.DuesOf(rec)
	if !ok {
		return nil, nil
	}
	items, err := render.StoredItems(rec)
	out := &wire.OrderChanged{Date: wire.Time(rec.Stamp), RedemptionID: svc.domain.PublicID(rec), DifferenceDue: due.Difference, CreditsDue: due.Credits,
		Reason: string(journal.DetailOf(rec.Details, journal.TagReason)), Items: render.WithoutDiscounts(items), Object: "order_change"}
	if err != nil || was == nil {
		return out, err
	}
	sale, err := orderstate.SaleOf(was.Group, was.Rec.ID, was.Rec.Project)
	if err != nil || sale == nil {
		return out, err
	}
	var back journal.Record
	var done orderstate.ReturnTotals
	found, err := domain.NewestReversal(was.Group, journal.KindReturn, &was.Rec, &back)
	if found {
		done, err = orderstate.DecodeReturn(&back)
	}
	out.ItemsBefore = linesLeft(sale.PurchasedLines(), done.Sum.Units, nil)
	return out, err
}

// renderReturnEntries renders a redemption's returns, newest first.
func (svc *Service) renderReturnEntries(c *core.Call, on *orderstate.RedeemedOn) (out []wire.OrderChanged, err error) {
	var rec journal.Record
	found, err := domain.NewestReversal(on.Group, journal.KindReturn, &on.Rec, &rec)
	for found && err == nil {
		sale, err := orderstate.SaleOfReturn(on.Group, &rec)
		if err != nil || sale == nil {
			return nil, errors.Join(node.ErrHistory, err)
		}
		done, back, err := ReadReturn(on.Group, &rec)
		if err != nil {
			return nil, err
		}
		shown, err := svc.loadReturn(c, on.Group, &rec)
		if err != nil {
			return nil, err
		}
		entry := wire.OrderChanged{Date: shown.Date, RedemptionID: shown.ID, DifferenceDue: -shown.RefundAmount.Value, Reason: string(shown.Reason),
			ItemsBefore: linesLeft(sale.PurchasedLines(), done.Sum.Units, back.Units), Items: linesLeft(sale.PurchasedLines(), done.Sum.Units, nil), Object: "order_return"}
		for _, use := range shown.Redemptions {
			if use.Gift != nil {
				entry.CreditsDue -= use.Gift.Amount
			}
		}
		if out = append(out, entry); done.Before == 0 {
			break
		}
		if found, err = domain.Record(on.Group, done.Before, &rec); !found {
			return nil, errors.Join(node.ErrHistory, err)
		}
	}
	return out, err
}

// linesLeft subtracts returned units, other than notYet, from lines. A reduced line loses its
// amount and tax.
func linesLeft(lines []wire.OrderItem, back, notYet []int64) (left []wire.OrderItem) {
	at := func(units []int64, i int) int64 {
		if i < len(units) {
			return units[i]
		}
		return 0
	}
	for i, line := range lines {
		if gone := at(back, i) - at(notYet, i); gone > 0 {
			line.SetPortions(line.Portions() - gone)
			line.Amount, line.ExclusiveTaxAmount = wire.Opt[int64]{}, wire.Opt[int64]{}
		}
		if line.Quantity.Or(1) > 0 {
			left = append(left, line)
		}
	}
	return left
}

// replacementOf returns the change that replaced a redemption, or nil.
func replacementOf(on *orderstate.RedeemedOn) (*journal.Record, error) {
	g := on.Group
	was, err := orderstate.SaleOf(g, on.Rec.ID, on.Rec.Project)
	if err != nil || was == nil {
		return nil, err
	}
	for _, member := range was.Members() {
		var back, change journal.Record
		if _, err := domain.NewestRollback(g, &member, &back); err != nil {
			return nil, err
		}
		if replaced, ok := back.Replaced(); ok {
			if ok, err := domain.Event(g, replaced.By, &change); !ok {
				return nil, errors.Join(node.ErrHistory, err)
			}
			return &change, nil
		}
	}
	return nil, nil
}
