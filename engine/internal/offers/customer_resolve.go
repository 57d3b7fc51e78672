package offers

import (
	"context"
	"crypto/rand"
	"math"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// CustomerRef is a request's customer: an existing one, one yet to be created, or none.
type CustomerRef struct {
	ID        coupon.ID      // zero while unknown
	name      CustomerName   // as requested
	Source    coupon.Hash    // hash of name; zero without a customer
	Requested *wire.Customer // nil if the request adds nothing
	Create    *shard.Customer
	group     *core.ShardGroup
	decrypted decryptedProfile // set by EnsureCustomer
	spare     *shard.Customer  // memory for Create, or nil
	// guests are duplicates that count as this customer before their merge is committed.
	guests []coupon.ID
	// anonymous is set for a profile without identifiers. Per-customer limits treat it as no
	// customer.
	anonymous bool
	// Missing is the error for an unknown customer ID. A receipt takes precedence, because the
	// customer may have been erased since the first attempt (P3).
	Missing *wire.Error
	// profile replaces Source in the fingerprint when that is random or depends on settings, and
	// when the ID is malformed.
	profile coupon.Hash
}

// Shard returns the customer's current or future shard, or nil without a customer.
func (r *CustomerRef) Shard(e *Offers) *core.ShardGroup {
	if r.ID != (coupon.ID{}) {
		return e.core.ShardOf(r.ID.Slot)
	}
	return r.group
}

// Mark returns the customer's contribution to the request fingerprint.
func (r *CustomerRef) Mark() coupon.Hash {
	if !r.profile.IsZero() {
		return r.profile
	}
	return r.Source
}

// pendingCustomerID represents a customer that this request creates. It is nonzero and matches no owner.
var pendingCustomerID = coupon.ID{Slot: coupon.Slots, Seq: 2}

func (r *CustomerRef) EffectiveID() coupon.ID {
	switch {
	case r.anonymous:
		return coupon.ID{}
	case r.ID == (coupon.ID{}) && !r.Source.IsZero():
		return pendingCustomerID
	}
	return r.ID
}

// IdentifyCustomer resolves a request's customer without writing anything.
func (svc *Offers) IdentifyCustomer(c *core.Call, p *catalog.Project, requested *wire.Customer) (CustomerRef, error) {
	switch requested = svc.promoteSourceID(p, svc.normalizeCustomerIDs(requested)); {
	case requested == nil:
		return CustomerRef{}, nil
	case requested.ID != "":
		return svc.customerByID(c, p, requested), nil
	case requested.SourceID != "" && requested.Email == "" && requested.Phone == "":
		return svc.customerBySource(p, requested), nil
	case requested.SourceID != "" || requested.HasProfile():
		var buf [RequestIdentifiersMax]shard.Name
		if names := svc.RequestIdentifiers(buf[:0], p, requested); len(names) > 0 {
			return svc.customerByNames(requested, names), nil
		}
		var random [16]byte
		rand.Read(random[:]) // never fails
		r := svc.customerBySource(p, &wire.Customer{SourceID: string(random[:])})
		r.Requested, r.anonymous, r.profile = requested, true, svc.profileMark(requested)
		return r, nil
	}
	return CustomerRef{}, nil
}

// normalizeCustomerIDs drops a placeholder source ID, which would make all guests share one limit. It also drops
// another system's ID in favor of the source ID, since migrated clients send both.
func (svc *Offers) normalizeCustomerIDs(requested *wire.Customer) *wire.Customer {
	if requested == nil || requested.SourceID == "" {
		return requested
	}
	unnamed, foreign := wire.Unnamed(requested.SourceID), false
	if requested.ID != "" && !unnamed {
		_, ours := svc.core.Secret.ParseID(coupon.PrefixCustomer, requested.ID)
		foreign = !ours
	}
	if !unnamed && !foreign {
		return requested
	}
	named := *requested
	if unnamed {
		named.SourceID = ""
	} else {
		named.ID = ""
	}
	return &named
}

// promoteSourceID treats a Scrip ID sent as source_id as the ID, to avoid creating a duplicate. A customer
// who has that text as their source ID takes precedence.
func (svc *Offers) promoteSourceID(p *catalog.Project, requested *wire.Customer) *wire.Customer {
	if requested == nil || requested.ID != "" || !strings.HasPrefix(requested.SourceID, coupon.PrefixCustomer) {
		return requested
	}
	name := svc.CustomerName(p, requested.SourceID)
	if name.ID == (coupon.ID{}) || svc.customerBySource(p, requested).ID != (coupon.ID{}) {
		return requested
	}
	if _, exists := name.find(svc.core.ShardOf(name.Slot()).State, p.Ordinal); !exists {
		return requested
	}
	named := *requested
	named.ID, named.SourceID = requested.SourceID, ""
	return &named
}

func (svc *Offers) profileMark(requested *wire.Customer) coupon.Hash {
	return svc.core.Secret.KeyHash(requested.AppendProfile([]byte("scrip/1/profile")))
}

func (svc *Offers) customerByID(c *core.Call, p *catalog.Project, requested *wire.Customer) CustomerRef {
	id, ok := svc.core.Secret.ParseID(coupon.PrefixCustomer, requested.ID)
	if !ok {
		return CustomerRef{Missing: core.MissingRef(c, "customer", requested.ID, "customer.id"),
			profile: svc.core.Secret.KeyHash([]byte("scrip/1/nobody" + requested.ID))}
	}
	name := CustomerName{ID: id}
	r := CustomerRef{ID: id, name: name, group: svc.core.ShardOf(id.Slot), Source: name.Mark()}
	if _, ok := name.find(r.group.State, c.Caller.Project); !ok {
		r.Missing = core.MissingRef(c, "customer", requested.ID, "customer.id")
	}
	if requested.HasProfile() {
		var buf [RequestIdentifiersMax]shard.Name
		r.Requested, r.guests = requested, svc.resolveIdentity(id, svc.RequestIdentifiers(buf[:0], p, requested)).guests
	}
	return r
}

// customerByNames resolves a request that has an email address or phone number.
func (svc *Offers) customerByNames(requested *wire.Customer, names []shard.Name) CustomerRef {
	first := names[0]
	r := CustomerRef{Source: first.Hash, name: CustomerName{source: first.Hash}, group: svc.core.ShardOf(first.Hash.Slot()), Requested: requested}
	if first.Kind != shard.NameSource {
		r.profile = svc.profileMark(requested) // the email hash depends on settings, but the fingerprint must not
	}
	r.group.State.PrefetchNames(names)
	who := svc.resolveIdentity(coupon.ID{}, names)
	r.ID, r.guests = who.id, who.guests
	return r
}

func (svc *Offers) customerBySource(p *catalog.Project, requested *wire.Customer) CustomerRef {
	r := CustomerRef{Source: svc.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(requested.SourceID))}
	r.name, r.group = CustomerName{source: r.Source}, svc.core.ShardOf(r.Source.Slot())
	r.ID, _ = r.group.State.CustomerBySource(r.Source)
	if r.ID == (coupon.ID{}) || requested.HasProfile() {
		r.Requested = requested
	}
	return r
}

// inSlot moves a random hash to a slot.
func inSlot(h coupon.Hash, slot uint16) coupon.Hash {
	const below = math.MaxUint64 / coupon.Slots
	return coupon.Hash{Hi: h.Hi&below | uint64(slot)*(below+1), Lo: h.Lo}
}

// colocate places an anonymous customer on the code's shard. Creation and redemption are then
// one command, and a decline leaves no orphaned profile.
func (r *CustomerRef) colocate(e *Offers, code *core.ShardGroup) {
	if !r.anonymous || r.group == code {
		return
	}
	r.Source = inSlot(r.Source, e.core.SlotIn(code, r.Source.Lo))
	r.name, r.group = CustomerName{source: r.Source}, code
}

// EnsureCustomer creates or updates the customer for a change. A new customer on the code's shard
// is created by the same command; anything else is written first.
func (svc *Offers) EnsureCustomer(ctx context.Context, c *core.Call, r *CustomerRef, code *core.ShardGroup) error {
	if r.Requested == nil {
		return nil
	}
	var buf [RequestIdentifiersMax]shard.Name
	who := svc.resolveIdentity(r.name.ID, r.Names(buf[:0], c, svc))
	if r.ID = who.id; r.ID == (coupon.ID{}) && r.group == code {
		return r.NewCustomer(c, who.names()) // created in the redemption's own command
	}
	if r.ID == (coupon.ID{}) || r.Requested.HasProfile() {
		id, err := svc.recordCustomer(ctx, c, r)
		if err != nil {
			return err
		}
		r.ID = id
	}
	r.Requested, r.Create = nil, nil
	return nil
}

// Names appends the identifiers that this request gives the customer.
func (r *CustomerRef) Names(names []shard.Name, c *core.Call, e *Offers) []shard.Name {
	if r.anonymous {
		return append(names, shard.Name{Hash: r.Source})
	}
	return e.RequestIdentifiers(names, ProjectOf(c, e.core.Catalog.View()), r.Requested)
}

// recordCustomer merges the request's profile into the stored one without losing concurrent
// updates.
func (svc *Offers) recordCustomer(ctx context.Context, c *core.Call, r *CustomerRef) (coupon.ID, error) {
	c = core.WithoutMessage(c)
	requested := r.Requested
	ch := customerChange{e: svc, c: c, name: r.name, create: requested, requested: requested, synthetic: r.anonymous,
		edit: func(now *wire.Customer) { mergeProfile(now, requested) }}
	if r.name.ID != (coupon.ID{}) {
		ch.create = nil
	}
	id, err := ch.run(ctx)
	r.decrypted = ch.unchanged
	if core.IsKey(err, wire.KeyNotFound) { // erased concurrently
		err = core.MissingRef(c, "customer", requested.ID, "customer.id")
	}
	return id, err
}

// NewCustomer prepares a creation and encrypts the profile with a new key. Unless it has only a
// source ID, it conflicts with a concurrent creation instead of being dropped. names[0] must be
// r.Source.
func (r *CustomerRef) NewCustomer(c *core.Call, names []shard.Name) error {
	create := r.spare
	if create == nil {
		create = new(shard.Customer)
	}
	*create = shard.Customer{Project: c.Caller.Project, Source: r.Source, Minted: names[0].Kind != shard.NameSource,
		Email: names[0].Kind == shard.NameEmail, Nameless: r.anonymous,
		Fresh: r.Requested.HasProfile(), Names: append(create.Names[:0], names[1:]...), Profile: create.Profile}
	rand.Read(create.DataKey[:]) // never fails
	requested := r.Requested
	if create.Minted && requested.SourceID != "" {
		requested = new(*requested)
		requested.SourceID = ""
	}
	encrypted, err := encryptedProfile(c, create.Profile, &create.DataKey, requested, nil)
	if err != nil {
		return err
	}
	create.Profile = encrypted
	r.Create, r.decrypted = create, decryptedProfile{ciphertext: encrypted, customer: requested}
	return nil
}

// encryptedProfile is encryptProfile with a size check.
func encryptedProfile(c *core.Call, buf []byte, key *[shard.DataKeyBytes]byte, requested *wire.Customer, former mergedKeys) ([]byte, error) {
	encrypted, err := encryptProfile(buf, key, requested, former)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return encrypted, core.CheckBytes(c, wire.KeyInvalidCustomer, "customer", len(encrypted), encryptedBytesMax)
}

// mergeProfile copies the non-empty fields of the second profile to the first.
func mergeProfile(now, requested *wire.Customer) {
	for _, f := range [...][2]*string{
		{&now.Name, &requested.Name}, {&now.Description, &requested.Description}, {&now.Email, &requested.Email},
		{&now.Phone, &requested.Phone}, {&now.Birthdate, &requested.Birthdate}, {&now.Birthday, &requested.Birthday},
	} {
		if *f[1] != "" {
			*f[0] = *f[1]
		}
	}
	if requested.Address != (wire.Address{}) {
		now.Address = requested.Address
	}
	now.Metadata = now.Metadata.Fill(requested.Metadata)
}

func (svc *Offers) CustomerID(id coupon.ID) string {
	return svc.core.Secret.FormatID(coupon.PrefixCustomer, id)
}

// FindCustomer looks up a customer by ID or source ID. A requested ID is preserved in v even after
// a merge, because lists are indexed by it.
func (svc *Offers) FindCustomer(p *catalog.Project, ref string, v *shard.CustomerView) bool {
	name := svc.CustomerName(p, ref)
	state := svc.core.ShardOf(name.Slot()).State
	id, ok := name.find(state, p.Ordinal)
	found := ok && state.Customer(p.Ordinal, id, v)
	if name.ID != (coupon.ID{}) {
		v.ID = name.ID
	}
	return found
}

// rejectMissingCustomer rejects a request whose customer ID does not exist, once it is certain that no
// earlier attempt succeeded (P1, P3).
func (ld *loader) rejectMissingCustomer(ctx context.Context) error {
	if ld.group != nil {
		if err := ld.confirm(ctx); err != nil {
			return err
		}
	}
	ld.Codes[0].Look.View = shard.CodeView{} // do not attribute the error to the code
	return ld.customer.Missing
}
