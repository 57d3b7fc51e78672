package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// What a customer ordered before is summed up by the views. They are a little behind, but the
// shard knows which record may have changed a customer's past last: the engine waits for the
// views to have seen that one, and says in the command up to where it has looked. The shard
// refuses to redeem on a past that is another by now (shard/table_newest.go), and the engine
// looks again. Any rule may so speak of earlier orders, with whatever logic around it, and of
// two first orders at one instant one is the first.

// earlier is what a redemption knows of its customer's past.
type earlier struct {
	asked bool // a rule speaks of it
	known bool // as of the present look
	promo.Past
}

// Past returns what the customer ordered before. False: it has not been read yet. Then the request
// is looked at once more, whatever this look finds.
func (in *input) Past() (promo.Past, bool) {
	in.earlier.asked = true
	return in.earlier.Past, in.earlier.known
}

// readPast reads it, where a rule has asked.
func (ld *loader) readPast(ctx context.Context) error {
	if !ld.earlier.asked {
		return nil
	}
	ld.earlier = earlier{asked: true, known: true}
	past := &ld.earlier.Past
	who := ld.knownCustomer()
	if past.Nobody = ld.customer.Who() == (coupon.ID{}); past.Nobody || ld.group == nil || len(who) == 0 {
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

// orderName is the name of the request's own order, which is no earlier one though the shop may have
// written it down, or redeemed on it; nil where the request does not say which it is.
func (ld *loader) orderName() ([]byte, error) {
	name, _, err := ld.orderNamed()
	return name, err
}

// orderNamed is orderName, and the record that the order began with where the request names it by its id, else nil.
func (ld *loader) orderNamed() (name []byte, begun *RedeemedOn, err error) {
	o := ld.req.Order
	switch {
	case o == nil:
		return nil, nil, nil
	case o.SourceID != "":
		return ld.orderNumber(), nil, nil
	}
	id, ok := ld.E.core.Secret.ParseID(coupon.PrefixOrder, o.ID)
	if !ok {
		return nil, nil, nil
	}
	begun = &RedeemedOn{G: ld.E.core.ShardOf(id.Slot)}
	ok, err = Event(begun.G, id, &begun.Rec)
	switch {
	case err != nil:
		return nil, nil, HistoryError(ld.C, err)
	case !ok || begun.Rec.Project != ld.project.Ordinal:
		return nil, nil, nil
	}
	return begun.Rec.OrderName(), begun, nil
}

// knownCustomer is the customer, who may have come into being since the request was read, and
// the guests who turn out to be the same.
func (ld *loader) knownCustomer() (who []coupon.ID) {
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
	if ld.earlier.asked && (!ld.earlier.known || ld.group != nil && ld.newestOf(ld.knownCustomer()) > ld.seen) {
		return errReload
	}
	return nil
}

// pastFlag asks the shard for the same.
func (ld *loader) pastFlag() uint16 {
	if ld.earlier.asked && !ld.earlier.Nobody {
		return shard.FlagPast
	}
	return 0
}
