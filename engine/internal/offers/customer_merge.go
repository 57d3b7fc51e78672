package offers

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// MergeCustomers makes two customers one: the one that ref names stays, and the one that
// the request names leads there from then on, with every id and name. Counts of limits
// are the sum over both, codes that either holds may be used, and what the profile of the
// first does not say is taken from the other. It cannot be undone.
func (e *Offers) MergeCustomers(ctx context.Context, c core.Call, ref string, req *wire.CustomerMerge) (*wire.CustomerAnswer, error) {
	if err := e.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if len(e.core.Shards) > 1 {
		return nil, core.Fail(&c, wire.KeyNotSupported, "Customers cannot be merged across shards")
	}
	if req.From == "" {
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "from", "must identify the customer to merge into this one")
	}
	p := ProjectOf(&c, e.core.Catalog.View())
	ch := customerChange{e: e, c: &c, name: e.CustomerName(p, ref), from: e.CustomerName(p, req.From), edit: func(*wire.Customer) {}}
	ch.id = e.identifyCustomerChange(&c, core.OpMerge, ch.name, []byte(req.From))
	if _, err := ch.group().Log.ReadIndex(ctx); err != nil {
		return nil, core.Replication(&c, err)
	}
	id, err := ch.run(ctx)
	switch {
	case core.IsKey(err, wire.KeyNotFound):
		return nil, core.Missing(&c, "customer", ref)
	case core.IsKey(err, wire.KeyResourceNotFound):
		return nil, core.MissingRef(&c, "customer", req.From, "from")
	case err != nil:
		return nil, err
	}
	return e.changedCustomer(&c, id)
}

// unite adds to a change the names and the customers who turn out to be one with it. Past
// the bounds of the shard a name or a guest stays what it is: a redemption does not fail by
// it. Who asks for a merge is told.
func (ch *customerChange) unite(q *shard.Customer, who *person, v *shard.CustomerView, now *wire.Customer) error {
	if v.Names+len(who.names()) <= shard.NamesMax {
		q.Names = who.names()
	}
	for _, n := range q.Names {
		if n.Kind == shard.NameSource && now.SourceID == "" {
			now.SourceID = ch.said.SourceID
		}
	}
	state := ch.group().State
	persons := len(state.Persons(v.ID))
	var other shard.CustomerView
	for _, guest := range who.guests {
		if persons += len(state.Persons(guest)); persons > shard.PersonsMax {
			return nil
		}
		if !state.Customer(q.Project, guest, &other) || other.ID != guest {
			continue // gone by now, or part of somebody else
		}
		if err := ch.adopt(q, &other, now); err != nil {
			return err
		}
	}
	if ch.from == (CustomerName{}) {
		return nil
	}
	// Whoever it is by now: a merge that is acknowledged has happened.
	from, known := ch.from.find(state, q.Project)
	switch {
	case !known || !state.Customer(q.Project, from, &other):
		return core.MissingRef(ch.c, "customer", "", "from")
	case other.ID == v.ID:
		return nil // they are one already
	case persons+len(state.Persons(other.ID)) > shard.PersonsMax:
		return core.Field(ch.c, wire.KeyInvalidCustomer, "from", fmt.Sprintf("would exceed the limit of %d IDs per customer", shard.PersonsMax))
	}
	q.Accounts = true
	return ch.adopt(q, &other, now)
}

// profileBytesMax is encryptedBytesMax less the source id and what the encryption adds.
const profileBytesMax = encryptedBytesMax - wire.IDBytesMax - 64

// adopt merges another customer into the change, and into the profile what that does not
// say yet.
func (ch *customerChange) adopt(q *shard.Customer, v *shard.CustomerView, now *wire.Customer) error {
	var other wire.Customer
	keys, err := decryptWhole(v, &other)
	if err != nil {
		return core.AsWire(ch.c, err)
	}
	if keys = slices.Concat(ch.former, keys, formerKeys{v.DataKey}); !ch.e.encryptsTexts() {
		keys = nil // nothing needs them
	}
	said, room := *now, profileBytesMax-len(keys)*shard.DataKeyBytes
	*now = other
	merge(now, &said)
	if said.SourceID != "" {
		now.SourceID = said.SourceID
	}
	if len(now.AppendProfile(nil)) > room {
		*now = said // two long profiles do not fit in one
	}
	if len(now.AppendProfile(nil)) > room && !q.Accounts {
		return nil // a guest stays apart; who asks for a merge is told
	}
	q.Merged = append(q.Merged, shard.Merged{ID: v.ID, Version: v.Version})
	ch.former = keys
	return nil
}
