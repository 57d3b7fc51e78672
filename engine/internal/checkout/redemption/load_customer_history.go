package redemption

import (
	"context"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
)

// A customer's order history comes from the views, which lag. The loader waits for the customer's
// latest record and puts its journal position in the command. The shard rejects the command if the
// history has changed since, and the request is retried. Of two concurrent first orders, exactly
// one is therefore the first.
//
// Once the totals exceed every number in the rules, further orders cannot change a result, and only
// a reduction causes a retry. Checkouts on a shared account therefore do not conflict.

// customerHistory is loaded when the first rule reads it.
type customerHistory struct {
	needed bool // by a rule
	loaded bool // in this attempt
	// rough means that the rules so far ask only whether there is an order; see views.RoughPast.
	rough bool
	discount.Past

	// bound has the totals from which the rules so far give the same results.
	bound discount.Past

	source historySource
}

// unboundedHistory is the bound of a result that any change can affect.
func unboundedHistory() discount.Past { return discount.Past{Orders: math.MaxInt64} }

func (h *customerHistory) raiseBound(to discount.Past) {
	h.bound.Orders = max(h.bound.Orders, to.Orders)
	h.bound.Spent = max(h.bound.Spent, to.Spent)
	h.bound.Redemptions = max(h.bound.Redemptions, to.Redemptions)
}

func (h *customerHistory) reachesBound() bool {
	return h.Orders >= h.bound.Orders && h.Spent >= h.bound.Spent && h.Redemptions >= h.bound.Redemptions
}

// historySource lets an evaluation load the history. The zero value loads nothing.
type historySource struct {
	loader *loader
	ctx    context.Context
	err    error
}

// Past returns the customer's order history, and whether it is loaded. If it is not, or loading fails,
// checkHistory rejects the result of the evaluation.
func (in *requestState) Past() (discount.Past, bool) { return in.pastUpTo(unboundedHistory()) }

// pastUpTo is Past for a rule that treats all totals from bound upward alike.
func (in *requestState) pastUpTo(bound discount.Past) (discount.Past, bool) {
	in.orderHistory.raiseBound(bound)

	if history := &in.orderHistory; history.rough {
		history.rough, history.loaded = false, false
	}

	return in.neededPast()
}

// roughPast is Past for a rule that asks only whether the customer has an earlier order.
func (in *requestState) roughPast() discount.Past {
	history := &in.orderHistory
	history.raiseBound(discount.Past{Orders: 1})

	// Without a source, a later rule could not ask for more.
	if isFirstUse := !history.needed && !history.loaded; isFirstUse && history.source.loader != nil {
		history.rough = true
	}

	past, _ := in.neededPast()

	return past
}

func (in *requestState) neededPast() (discount.Past, bool) {
	history := &in.orderHistory
	history.needed = true

	if source := &history.source; !history.loaded && source.loader != nil {
		source.err = source.loader.LoadOrderHistory(source.ctx)
	}

	return history.Past, history.loaded
}

// LoadOrderHistory loads the history if a rule needs it.
func (ld *loader) LoadOrderHistory(ctx context.Context) error {
	if !ld.orderHistory.needed {
		return nil
	}
	ld.orderHistory.loaded, ld.orderHistory.Past = true, discount.Past{}
	past := &ld.orderHistory.Past
	ids := ld.customerIDs()
	if past.Nobody = ld.Customer.EffectiveID() == (coupon.ID{}); past.Nobody || ld.Group == nil || len(ids) == 0 {
		return nil
	}
	if err := ld.requireBarrier(); err != nil {
		return err
	}
	if err := ld.Service.domain.Views.WaitFor(ctx, ld.Group.Index, ld.newestOf(ids)); err != nil {
		return domain.ViewError(ld.Call, err)
	}
	var persons []coupon.ID
	for _, id := range ids {
		persons = append(persons, ld.Group.State.Persons(id)...)
	}
	order, err := ld.orderName()
	if err != nil {
		return err
	}
	n, err := ld.countPast(order, persons)
	if err != nil {
		return domain.ViewError(ld.Call, err)
	}
	past.Orders, past.Spent, past.Redemptions = n.Orders-n.OrdersBack, n.Order-n.OrderBack, n.Redemptions-n.RolledBack
	return nil
}

func (ld *loader) countPast(except []byte, persons []coupon.ID) (views.Counts, error) {
	ld.orderHistory.rough = ld.orderHistory.rough && !ld.Service.domain.Views.IndexesDuplicates()
	if ld.orderHistory.rough {
		return ld.Service.domain.Views.RoughPast(ld.Project.Ordinal, except, persons...)
	}

	return ld.Service.domain.Views.CustomerPast(ld.Project.Ordinal, except, persons...)
}

// orderName returns the name of the request's order, which its history excludes, or nil if unnamed.
func (ld *loader) orderName() ([]byte, error) {
	name, _, err := ld.resolveOrderName()
	return name, err
}

// resolveOrderName is orderName plus the order's first record, if the request names it by ID.
func (ld *loader) resolveOrderName() (name []byte, first *orderstate.RedeemedOn, err error) {
	o := ld.req.Order
	switch {
	case o == nil:
		return nil, nil, nil
	case o.SourceID != "":
		return ld.orderSourceID(), nil, nil
	}
	id, ok := ld.Service.core.Secret.ParseID(coupon.PrefixOrder, o.ID)
	if !ok {
		return nil, nil, nil
	}
	if err := ld.requireBarrier(); err != nil {
		return nil, nil, err
	}
	first = &orderstate.RedeemedOn{Group: ld.Service.core.ShardOf(id.Slot)}
	ok, err = domain.Event(first.Group, id, &first.Rec)
	switch {
	case err != nil:
		return nil, nil, domain.HistoryError(ld.Call, err)
	case !ok || first.Rec.Project != ld.Project.Ordinal:
		return nil, nil, nil
	}
	return first.Rec.OrderName(), first, nil
}

// customerIDs returns the customer, who may have just been created, and the guests to be merged.
func (ld *loader) customerIDs() (ids []coupon.ID) {
	c, state := &ld.Customer, ld.Customer.Group
	id := c.ID
	if id == (coupon.ID{}) && !c.Source.IsZero() && state != nil {
		id, _ = state.State.CustomerBySource(c.Source)
	}
	if id != (coupon.ID{}) {
		ids = append(ids, id)
	}
	if ld.Group != nil {
		ids = append(ids, ld.verified().Apart(id, c.Guests)...)
	}
	return ids
}

func (ld *loader) newestOf(ids []coupon.ID) (seq uint64) {
	for _, id := range ids {
		seq = max(seq, ld.verified().Newest(id))
	}
	return seq
}

// checkHistory returns errReload if a rule needs the customer's order history and it was not
// loaded, or has changed since.
func (ld *loader) checkHistory() error {
	if err := ld.orderHistory.source.err; err != nil {
		return err
	}
	if ld.orderHistory.needed && (!ld.orderHistory.loaded || ld.isHistoryOutdated()) {
		return errReload
	}
	return nil
}

// isHistoryOutdated reports whether a record since the load may affect a rule's result.
func (ld *loader) isHistoryOutdated() bool {
	if ld.Group == nil {
		return false
	}

	if !ld.historyMayGrow() {
		return ld.newestOf(ld.customerIDs()) > ld.journalPos
	}

	return slices.ContainsFunc(ld.customerIDs(), func(id coupon.ID) bool {
		return ld.verified().NewestReduction(id) > ld.journalPos
	})
}

// historyMayGrow reports whether the evaluation stays valid after further orders of the customer.
func (ld *loader) historyMayGrow() bool {
	return ld.historyFlag() != 0 && ld.orderHistory.reachesBound()
}

// historyFlag makes the shard verify the history too.
func (ld *loader) historyFlag() uint16 {
	if ld.orderHistory.needed && !ld.orderHistory.Nobody {
		return shard.FlagPast
	}
	return 0
}
