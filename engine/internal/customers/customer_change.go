package customers

import (
	"context"
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// identifyCustomerChange returns the idempotency identity of a change. The key is anchored to the
// requested name, which a retry repeats even after the customer is erased (P3).
func (svc *Service) identifyCustomerChange(c *core.Call, op core.Operation, name domain.CustomerName, requested ...[]byte) core.Identity {
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted, Fingerprint: svc.core.FingerprintOf(op, requested...)}
	if c.Key != "" {
		mark := name.Mark()
		anchor := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, mark.Hi), mark.Lo)
		id.Key, id.Flags = svc.core.KeyHash(c.Caller.Project, op, string(anchor)+c.Key), 0
	}
	return id
}

type customerChange struct {
	e    *Service
	c    *core.Call
	name domain.CustomerName
	id   core.Identity // zero if part of another operation
	// create is the profile of a new customer; nil if the customer must exist.
	create    *wire.Customer
	synthetic bool           // name is synthetic
	requested *wire.Customer // supplies the identifiers; may be nil
	// mergeFrom is a customer to merge into this one.
	mergeFrom domain.CustomerName
	edit      func(now *wire.Customer)
	former    domain.MergedKeys       // of merged customers
	unchanged domain.DecryptedProfile // the stored profile, if the change left it as it was
}

func (ch *customerChange) group() *core.ShardGroup { return ch.e.core.ShardOf(ch.name.Slot()) }

// run applies or replays the change and returns the customer's ID. A missing customer is a
// not_found error.
func (ch *customerChange) run(ctx context.Context) (coupon.ID, error) {
	for range core.EditAttemptsMax {
		if id, done, err := ch.e.replayCustomerChange(ch.c, ch.name, journal.KindCustomer, ch.id); done {
			return id, err
		}
		match, err := ch.resolveIdentity()
		id := match.ID
		if err != nil {
			return id, err
		}
		q, basis, err := ch.compose(&match)
		if err != nil || q == nil {
			return id, err
		}
		reply, err := ch.propose(ctx, q, basis)
		switch {
		case err != nil:
			return id, err
		case reply.Outcome == coupon.OK:
			return reply.Customer, nil
		case reply.Outcome != coupon.Reevaluate && reply.Outcome != coupon.ResourceNotFound:
			return id, ch.e.core.Rejected(ch.c, reply.Outcome)
		}
	}
	return coupon.ID{}, core.Fail(ch.c, wire.KeyUnavailable, "The customer was modified concurrently; try again")
}

// replayCustomerChange returns the result stored under the idempotency key, or a key conflict.
func (svc *Service) replayCustomerChange(c *core.Call, name domain.CustomerName, kind journal.Kind, id core.Identity) (of coupon.ID, done bool, err error) {
	var rec journal.Record
	if found, err := svc.core.ShardOf(name.Slot()).Receipt(shard.KeyRef{Kind: kind, Slot: name.Slot(), Key: id.Key}, &rec); !found {
		return coupon.ID{}, err != nil, domain.WireError(c, err)
	}
	if rec.FPVersion == coupon.FingerprintVersion && rec.Fingerprint != id.Fingerprint {
		return coupon.ID{}, true, core.Declined(c, coupon.KeyConflict, "")
	}
	if rec.Flags&journal.RecordCreated != 0 {
		return rec.ID, true, nil
	}
	return rec.Customer, true, nil
}

// resolveIdentity finds the customer and any duplicates to merge.
func (ch *customerChange) resolveIdentity() (match domain.IdentityMatch, err error) {
	id := coupon.ID{}
	if ch.create == nil {
		known := false
		if id, known = ch.name.Find(ch.group().State, ch.c.Caller.Project); !known {
			return match, core.Missing(ch.c, "customer", ch.e.domain.CustomerID(ch.name.ID))
		}
	}
	var names []tables.Name
	switch {
	case ch.synthetic:
		names = []tables.Name{{Hash: ch.name.Source}}
	case ch.requested != nil:
		names = ch.e.domain.RequestIdentifiers(nil, domain.ProjectOf(ch.c, ch.e.core.Catalog.View()), ch.requested)
	}
	return ch.e.domain.ResolveIdentity(id, names), nil
}

// compose returns the updated customer and its base version, or nil for a no-op without an
// idempotency key.
func (ch *customerChange) compose(match *domain.IdentityMatch) (q *shard.Customer, basis uint32, err error) {
	if match.ID == (coupon.ID{}) {
		if err := ch.e.domain.CheckMetadata(ch.c, domain.SchemaCustomer, "metadata", ch.create.Metadata); err != nil {
			return nil, 0, err
		}
		r := CustomerRef{Source: ch.name.Source, Group: ch.group(), Requested: ch.create}
		if err = r.NewCustomer(ch.c, match.Names()); err == nil {
			r.Create.Fresh = true // do not overwrite a concurrent creation
		}
		return r.Create, 0, err
	}
	var v tables.CustomerView
	var now wire.Customer
	if !ch.group().State.Customer(ch.c.Caller.Project, match.ID, &v) {
		return nil, 0, core.Missing(ch.c, "customer", ch.e.domain.CustomerID(match.ID)) // erased concurrently
	}
	if ch.former, err = domain.DecryptProfileAndKeys(&v, &now); err != nil {
		return nil, 0, core.AsWire(ch.c, err)
	}
	before, metadata := string(now.AppendProfile(nil)), now.Metadata
	ch.edit(&now)
	if err := ch.e.domain.CheckChangedMetadata(ch.c, domain.SchemaCustomer, metadata, now.Metadata); err != nil {
		return nil, 0, err
	}
	q = &shard.Customer{Project: ch.c.Caller.Project, ID: v.ID, DataKey: v.DataKey}
	if err := ch.addMerges(q, match, &v, &now); err != nil {
		return nil, 0, err
	}
	if len(q.Names)+len(q.Merged) == 0 && string(now.AppendProfile(nil)) == before && (ch.c.Key == "" || ch.id.Key.IsZero()) {
		ch.unchanged = domain.DecryptedProfile{Ciphertext: v.Profile, Customer: &now}
		return nil, 0, nil
	}
	q.Profile, err = encryptedProfile(ch.c, nil, &v.DataKey, &now, ch.former)
	return q, v.Version, err
}

func (ch *customerChange) propose(ctx context.Context, q *shard.Customer, basis uint32) (shard.Reply, error) {
	e := ch.e
	if err := e.core.CheckWritable(ch.c); err != nil {
		return shard.Reply{}, err
	}
	h := e.core.Header(ch.c, journal.KindCustomer, ch.name.Slot(), ch.id, e.core.Catalog.View().Index())
	if basis != 0 {
		h.BasisMask, h.BasisVersion = 1, basis
	}
	cmd := shard.AppendCustomer(core.StartCommand(&h), q)
	if core.CallerState(&ch.c.Caller).DryRun {
		return shard.Reply{}, e.core.EndDryRun(ch.c, shard.Since(cmd))
	}
	reply, err := e.core.Propose(ctx, ch.group(), cmd)
	if err != nil {
		return reply, core.Replication(ch.c, err)
	}
	return reply, nil
}
