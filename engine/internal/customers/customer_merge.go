package customers

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// MergeCustomers irreversibly merges the request's customer into ref. All identifiers then resolve
// to ref, limit usage is summed, codes of both remain usable, and empty profile fields are filled
// from the merged customer.
func (svc *Service) MergeCustomers(ctx context.Context, c core.Call, ref string, req *wire.CustomerMerge) (*wire.CustomerAnswer, error) {
	if err := svc.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if req.From == "" {
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "from", "must identify the customer to merge into this one")
	}
	p := domain.ProjectOf(&c, svc.core.Catalog.View())
	ch := customerChange{e: svc, c: &c, name: svc.domain.CustomerName(p, ref), mergeFrom: svc.domain.CustomerName(p, req.From), edit: func(*wire.Customer) {}}
	ch.id = svc.identifyCustomerChange(&c, core.OpMerge, ch.name, []byte(req.From))
	id, err := ch.run(ctx)
	switch {
	case core.IsKey(err, wire.KeyNotFound):
		return nil, core.Missing(&c, "customer", ref)
	case core.IsKey(err, wire.KeyResourceNotFound):
		return nil, core.MissingRef(&c, "customer", req.From, "from")
	case err != nil:
		return nil, err
	}
	return svc.changedCustomer(&c, id)
}

// addMerges adds new identifiers and merged customers to q. Those beyond the shard's limits are
// skipped, so that a redemption does not fail. An explicit merge returns an error instead.
func (ch *customerChange) addMerges(q *shard.Customer, match *domain.IdentityMatch, v *tables.CustomerView, now *wire.Customer) error {
	if v.Names+len(match.Names()) <= tables.NamesMax {
		q.Names = match.Names()
	}
	for _, n := range q.Names {
		if n.Kind == tables.NameSource && now.SourceID == "" {
			now.SourceID = ch.requested.SourceID
		}
	}
	state := ch.group().State
	persons := len(state.Persons(v.ID))
	var other tables.CustomerView
	for _, guest := range match.Guests {
		if persons += len(state.Persons(guest)); persons > tables.PersonsMax {
			return nil
		}
		if !state.Customer(q.Project, guest, &other) || other.ID != guest {
			continue // erased or merged concurrently
		}
		if err := ch.mergeCustomer(q, &other, now); err != nil {
			return err
		}
	}
	if ch.mergeFrom == (domain.CustomerName{}) {
		return nil
	}
	// Follow earlier merges, so that an acknowledged merge always takes effect.
	from, known := ch.mergeFrom.Find(state, q.Project)
	switch {
	case !known || !state.Customer(q.Project, from, &other):
		return core.MissingRef(ch.c, "customer", "", "from")
	case other.ID == v.ID:
		return nil // already merged
	case persons+len(state.Persons(other.ID)) > tables.PersonsMax:
		return core.Field(ch.c, wire.KeyInvalidCustomer, "from", fmt.Sprintf("would exceed the limit of %d IDs per customer", tables.PersonsMax))
	}
	q.Accounts = true
	return ch.mergeCustomer(q, &other, now)
}

// profileBytesMax leaves space for the source ID and encryption overhead.
const profileBytesMax = domain.EncryptedBytesMax - wire.IDBytesMax - 64

// mergeCustomer merges another customer into q and fills in missing profile fields.
func (ch *customerChange) mergeCustomer(q *shard.Customer, v *tables.CustomerView, now *wire.Customer) error {
	var other wire.Customer
	keys, err := domain.DecryptProfileAndKeys(v, &other)
	if err != nil {
		return core.AsWire(ch.c, err)
	}
	keys = slices.Concat(ch.former, keys, domain.MergedKeys{v.DataKey})
	requested, room := *now, profileBytesMax-len(keys)*tables.DataKeyBytes
	*now = other
	MergeProfile(now, &requested)
	if requested.SourceID != "" {
		now.SourceID = requested.SourceID
	}
	if len(now.AppendProfile(nil)) > room {
		*now = requested // the merged profile is too large
	}
	if len(now.AppendProfile(nil)) > room && !q.Accounts {
		return nil // leave the guest unmerged; an explicit merge fails later
	}
	q.Merged = append(q.Merged, journal.Merged{ID: v.ID, Version: v.Version})
	ch.former = keys
	return nil
}
