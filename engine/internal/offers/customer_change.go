package offers

import (
	"context"
	"encoding/binary"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The shard cannot decrypt profiles, so an update is a read-modify-write with a version check.

// CustomerName identifies a customer by public ID, or by the hash of a source ID, email address or
// phone number.
type CustomerName struct {
	ID     coupon.ID // zero if source is set
	source coupon.Hash
}

func (svc *Offers) CustomerName(p *catalog.Project, ref string) CustomerName {
	if id, ok := svc.core.Secret.ParseID(coupon.PrefixCustomer, ref); ok {
		return CustomerName{ID: id}
	}
	return CustomerName{source: svc.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(ref))}
}

// Mark returns a value that is stable before creation and after erasure. Source hashes have 128
// bits, so they do not collide with IDs.
func (n CustomerName) Mark() coupon.Hash {
	if n.ID != (coupon.ID{}) {
		return coupon.Hash{Hi: uint64(n.ID.Slot), Lo: n.ID.Seq}
	}
	return n.source
}

func (n CustomerName) Slot() uint16 {
	if n.ID != (coupon.ID{}) {
		return n.ID.Slot
	}
	return n.source.Slot()
}

// find returns the customer's ID and whether they exist.
func (n CustomerName) find(state *shard.Shard, project uint32) (coupon.ID, bool) {
	if n.ID == (coupon.ID{}) {
		return state.CustomerBySource(n.source)
	}
	of, ok := state.CustomerProject(n.ID)
	return state.Lead(n.ID), ok && of == project
}

// identifyCustomerChange returns the idempotency identity of a change. The key is anchored to the
// requested name, which a retry repeats even after the customer is erased (P3).
func (svc *Offers) identifyCustomerChange(c *core.Call, op core.Operation, name CustomerName, requested ...[]byte) core.Identity {
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted, Fingerprint: svc.core.FingerprintOf(op, requested...)}
	if c.Key != "" {
		mark := name.Mark()
		anchor := binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, mark.Hi), mark.Lo)
		id.Key, id.Flags = svc.core.KeyHash(c.Caller.Project, op, string(anchor)+c.Key), 0
	}
	return id
}

type customerChange struct {
	e    *Offers
	c    *core.Call
	name CustomerName
	id   core.Identity // zero if part of another operation
	// create is the profile of a new customer; nil if the customer must exist.
	create    *wire.Customer
	synthetic bool           // name is synthetic
	requested *wire.Customer // supplies the identifiers; may be nil
	// mergeFrom is a customer to merge into this one.
	mergeFrom CustomerName
	edit      func(now *wire.Customer)
	former    mergedKeys       // of merged customers
	unchanged decryptedProfile // the stored profile, if the change left it as it was
}

func (ch *customerChange) group() *core.ShardGroup { return ch.e.core.ShardOf(ch.name.Slot()) }

// run applies or replays the change and returns the customer's ID. A missing customer is a
// not_found error.
func (ch *customerChange) run(ctx context.Context) (coupon.ID, error) {
	for range core.EditAttemptsMax {
		if id, done, err := ch.e.replayCustomerChange(ch.c, ch.name, shard.KindCustomer, ch.id); done {
			return id, err
		}
		who, err := ch.resolveIdentity()
		id := who.id
		if err != nil {
			return id, err
		}
		q, basis, err := ch.compose(&who)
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
func (svc *Offers) replayCustomerChange(c *core.Call, name CustomerName, kind shard.Kind, id core.Identity) (of coupon.ID, done bool, err error) {
	var rec shard.Record
	if found, err := svc.core.ShardOf(name.Slot()).Receipt(shard.KeyRef{Kind: kind, Slot: name.Slot(), Key: id.Key}, &rec); !found {
		return coupon.ID{}, err != nil, WireError(c, err)
	}
	if rec.FPVersion == coupon.FingerprintVersion && rec.Fingerprint != id.Fingerprint {
		return coupon.ID{}, true, core.Declined(c, coupon.KeyConflict, "")
	}
	if rec.Flags&shard.RecordCreated != 0 {
		return rec.ID, true, nil
	}
	return rec.Customer, true, nil
}

// resolveIdentity finds the customer and any duplicates to merge.
func (ch *customerChange) resolveIdentity() (who identityMatch, err error) {
	id := coupon.ID{}
	if ch.create == nil {
		known := false
		if id, known = ch.name.find(ch.group().State, ch.c.Caller.Project); !known {
			return who, core.Missing(ch.c, "customer", ch.e.CustomerID(ch.name.ID))
		}
	}
	var names []shard.Name
	switch {
	case ch.synthetic:
		names = []shard.Name{{Hash: ch.name.source}}
	case ch.requested != nil:
		names = ch.e.RequestIdentifiers(nil, ProjectOf(ch.c, ch.e.core.Catalog.View()), ch.requested)
	}
	return ch.e.resolveIdentity(id, names), nil
}

// compose returns the updated customer and its base version, or nil for a no-op without an
// idempotency key.
func (ch *customerChange) compose(who *identityMatch) (q *shard.Customer, basis uint32, err error) {
	if who.id == (coupon.ID{}) {
		if err := ch.e.CheckMetadata(ch.c, SchemaCustomer, "metadata", ch.create.Metadata); err != nil {
			return nil, 0, err
		}
		r := CustomerRef{Source: ch.name.source, Requested: ch.create}
		if err = r.NewCustomer(ch.c, who.names()); err == nil {
			r.Create.Fresh = true // do not overwrite a concurrent creation
		}
		return r.Create, 0, err
	}
	var v shard.CustomerView
	var now wire.Customer
	if !ch.group().State.Customer(ch.c.Caller.Project, who.id, &v) {
		return nil, 0, core.Missing(ch.c, "customer", ch.e.CustomerID(who.id)) // erased concurrently
	}
	if ch.former, err = decryptProfileAndKeys(&v, &now); err != nil {
		return nil, 0, core.AsWire(ch.c, err)
	}
	before, metadata := string(now.AppendProfile(nil)), now.Metadata
	ch.edit(&now)
	if err := ch.e.checkChangedMetadata(ch.c, SchemaCustomer, metadata, now.Metadata); err != nil {
		return nil, 0, err
	}
	q = &shard.Customer{Project: ch.c.Caller.Project, ID: v.ID, DataKey: v.DataKey}
	if err := ch.addMerges(q, who, &v, &now); err != nil {
		return nil, 0, err
	}
	if len(q.Names)+len(q.Merged) == 0 && string(now.AppendProfile(nil)) == before && (ch.c.Key == "" || ch.id.Key.IsZero()) {
		ch.unchanged = decryptedProfile{ciphertext: v.Profile, customer: &now}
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
	h := e.core.Header(ch.c, shard.KindCustomer, ch.name.Slot(), ch.id, e.core.Catalog.View().Index())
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
