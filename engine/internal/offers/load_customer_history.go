package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// A customer's order history comes from the views, which lag. The loader waits for the customer's
// latest record and puts its journal position in the command. The shard rejects the command if the
// history has changed since, and the request is retried. Of two concurrent first orders, exactly
// one is therefore the first.

// customerHistory is loaded on demand.
type customerHistory struct {
	needed bool // by a rule
	loaded bool // in this attempt
	promo.Past
}

// Past returns the customer's order history. If that is not loaded yet, it returns false and forces
// another attempt.
func (in *input) Past() (promo.Past, bool) {
	in.orderHistory.needed = true
	return in.orderHistory.Past, in.orderHistory.loaded
}

// loadOrderHistory loads the history if a rule needs it.
func (ld *loader) loadOrderHistory(ctx context.Context) error {
	if !ld.orderHistory.needed {
		return nil
	}
	ld.orderHistory = customerHistory{needed: true, loaded: true}
	past := &ld.orderHistory.Past
	who := ld.customerIDs()
	if past.Nobody = ld.customer.EffectiveID() == (coupon.ID{}); past.Nobody || ld.group == nil || len(who) == 0 {
		return nil
	}
	if err := ld.E.Views.WaitFor(ctx, ld.group.Index, ld.newestOf(who)); err != nil {
		return ViewError(ld.C, err)
	}
	var persons []coupon.ID
	for _, id := range who {
		persons = append(persons, ld.group.State.Persons(id)...)
	}
	order, err := ld.orderName()
	if err != nil {
		return err
	}
	n, err := ld.E.Views.CustomerPast(ld.project.Ordinal, order, persons...)
	if err != nil {
		return ViewError(ld.C, err)
	}
	past.Orders, past.Spent, past.Redemptions = n.Orders-n.OrdersBack, n.Order-n.OrderBack, n.Redemptions-n.RolledBack
	return nil
}

// orderName returns the name of the request's order, which its history excludes, or nil if unnamed.
func (ld *loader) orderName() ([]byte, error) {
	name, _, err := ld.resolveOrderName()
	return name, err
}

// resolveOrderName is orderName plus the order's first record, if the request names it by ID.
func (ld *loader) resolveOrderName() (name []byte, begun *RedeemedOn, err error) {
	o := ld.req.Order
	switch {
	case o == nil:
		return nil, nil, nil
	case o.SourceID != "":
		return ld.orderSourceID(), nil, nil
	}
	id, ok := ld.E.core.Secret.ParseID(coupon.PrefixOrder, o.ID)
	if !ok {
		return nil, nil, nil
	}
	begun = &RedeemedOn{Group: ld.E.core.ShardOf(id.Slot)}
	ok, err = Event(begun.Group, id, &begun.Rec)
	switch {
	case err != nil:
		return nil, nil, HistoryError(ld.C, err)
	case !ok || begun.Rec.Project != ld.project.Ordinal:
		return nil, nil, nil
	}
	return begun.Rec.OrderName(), begun, nil
}

// customerIDs returns the customer, who may have just been created, and the guests to be merged.
func (ld *loader) customerIDs() (who []coupon.ID) {
	c, state := &ld.customer, ld.customer.group
	id := c.ID
	if id == (coupon.ID{}) && !c.Source.IsZero() && state != nil {
		id, _ = state.State.CustomerBySource(c.Source)
	}
	if id != (coupon.ID{}) {
		who = append(who, id)
	}
	if ld.group != nil {
		who = append(who, ld.group.State.Apart(id, c.guests)...)
	}
	return who
}

func (ld *loader) newestOf(who []coupon.ID) (seq uint64) {
	for _, id := range who {
		seq = max(seq, ld.group.State.Newest(id))
	}
	return seq
}

// checkHistory returns errReload if a rule needs the customer's order history and it was not
// loaded, or has changed since.
func (ld *loader) checkHistory() error {
	if ld.orderHistory.needed && (!ld.orderHistory.loaded || ld.group != nil && ld.newestOf(ld.customerIDs()) > ld.journalPos) {
		return errReload
	}
	return nil
}

// historyFlag makes the shard verify the history too.
func (ld *loader) historyFlag() uint16 {
	if ld.orderHistory.needed && !ld.orderHistory.Nobody {
		return shard.FlagPast
	}
	return 0
}
