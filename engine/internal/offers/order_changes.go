package offers

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// OrderChanges lists an order's changes and returns with their amounts due, oldest first.
func (e *Offers) OrderChanges(ctx context.Context, c core.Call, ref string) (*wire.List[wire.OrderChanged], error) {
	_, p, err := e.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	o, err := e.FindOrder(ctx, &c, p, ref)
	if err != nil {
		return nil, err
	}
	if o.ID == (coupon.ID{}) {
		return nil, core.Missing(&c, "order", ref)
	}
	sales, replaced, err := salesOf(o)
	if err != nil {
		return nil, HistoryError(&c, err)
	}
	out := EmptyList[wire.OrderChanged](wire.ListData)
	for i := range sales {
		change, err := e.changeOf(&sales[i].Rec, replaced[sales[i].Rec.ID])
		if err != nil {
			return nil, HistoryError(&c, err)
		}
		returns, err := e.returnsOf(&c, &sales[i])
		if err != nil {
			return nil, HistoryError(&c, err)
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
func salesOf(o *ShopOrder) (all []RedeemedOn, replaced map[coupon.ID]*RedeemedOn, err error) {
	all, replaced = slices.Clone(o.Redemptions), map[coupon.ID]*RedeemedOn{}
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
		if !slices.ContainsFunc(all, func(one RedeemedOn) bool { return one.Rec.ID == next.ID }) {
			all = append(all, RedeemedOn{G: on.G, Rec: *next})
		}
	}
	return all, replaced, nil
}

// changeOf renders the change that replaced was, or nil if rec is not a change.
func (e *Offers) changeOf(rec *shard.Record, was *RedeemedOn) (*wire.OrderChanged, error) {
	due, ok := duesOf(rec)
	if !ok {
		return nil, nil
	}
	items, err := storedItems(rec)
	out := &wire.OrderChanged{Date: wire.Time(rec.Stamp), RedemptionID: e.knownID(rec), DifferenceDue: due.difference, CreditsDue: due.credits,
		Reason: string(shard.DetailOf(rec.Details, shard.TagReason)), Items: withoutDiscounts(items), Object: "order_change"}
	if err != nil || was == nil {
		return out, err
	}
	sale, err := SaleOf(was.G, was.Rec.ID, was.Rec.Project)
	if err != nil || sale == nil {
		return out, err
	}
	var back shard.Record
	var done returned
	found, err := NewestReversal(was.G, shard.KindReturn, &was.Rec, &back)
	if found {
		done, err = ReturnedBy(&back)
	}
	out.ItemsBefore = linesLeft(sale.bought(), done.Sum.Units, nil)
	return out, err
}

// returnsOf renders a redemption's returns, newest first.
func (e *Offers) returnsOf(c *core.Call, on *RedeemedOn) (out []wire.OrderChanged, err error) {
	var rec shard.Record
	found, err := NewestReversal(on.G, shard.KindReturn, &on.Rec, &rec)
	for found && err == nil {
		sale, err := saleOfReturn(on.G, &rec)
		if err != nil || sale == nil {
			return nil, errors.Join(node.ErrHistory, err)
		}
		done, back, err := readReturn(on.G, &rec)
		if err != nil {
			return nil, err
		}
		shown, err := e.returnOf(c, on.G, &rec)
		if err != nil {
			return nil, err
		}
		one := wire.OrderChanged{Date: shown.Date, RedemptionID: shown.ID, DifferenceDue: -shown.Amount, Reason: string(shown.Reason),
			ItemsBefore: linesLeft(sale.bought(), done.Sum.Units, back.Units), Items: linesLeft(sale.bought(), done.Sum.Units, nil), Object: "order_return"}
		for _, use := range shown.Redemptions {
			if use.Gift != nil {
				one.CreditsDue -= use.Gift.Amount
			}
		}
		if out = append(out, one); done.Before == 0 {
			break
		}
		if found, err = Record(on.G, done.Before, &rec); !found {
			return nil, errors.Join(node.ErrHistory, err)
		}
	}
	return out, err
}

// linesLeft subtracts returned units, other than notYet, from lines. A reduced line loses its
// amount.
func linesLeft(lines []wire.OrderItem, back, notYet []int64) (left []wire.OrderItem) {
	at := func(units []int64, i int) int64 {
		if i < len(units) {
			return units[i]
		}
		return 0
	}
	for i, line := range lines {
		if gone := at(back, i) - at(notYet, i); gone > 0 {
			line.Quantity, line.Amount = wire.Some(line.Quantity.Or(1)-gone), wire.Opt[int64]{}
		}
		if line.Quantity.Or(1) > 0 {
			left = append(left, line)
		}
	}
	return left
}

// replacementOf returns the change that replaced a redemption, or nil.
func replacementOf(on *RedeemedOn) (*shard.Record, error) {
	g := on.G
	was, err := SaleOf(g, on.Rec.ID, on.Rec.Project)
	if err != nil || was == nil {
		return nil, err
	}
	for i := range was.children {
		var back, change shard.Record
		if _, err := NewestRollback(g, &was.children[i], &back); err != nil {
			return nil, err
		}
		if replaced, ok := back.Replaced(); ok {
			if ok, err := Event(g, replaced.By, &change); !ok {
				return nil, errors.Join(node.ErrHistory, err)
			}
			return &change, nil
		}
	}
	return nil, nil
}
