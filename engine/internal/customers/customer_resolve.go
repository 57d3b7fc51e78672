package customers

import (
	"context"
	"crypto/rand"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// CustomerRef is a request's customer: an existing one, one yet to be created, or none.
type CustomerRef struct {
	ID        coupon.ID           // zero while unknown
	name      domain.CustomerName // as requested
	Source    coupon.Hash         // hash of name; zero without a customer
	Requested *wire.Customer      // nil if the request adds nothing
	Create    *shard.Customer
	Group     *core.ShardGroup
	Decrypted domain.DecryptedProfile // set by EnsureCustomer
	Spare     *shard.Customer         // memory for Create, or nil
	// unmatched is a lookup that found no customer, valid while the journal ends at unmatchedSeq.
	unmatched    domain.IdentityMatch
	unmatchedSeq uint64
	// Guests are duplicates that count as this customer before their merge is committed.
	Guests []coupon.ID
	// Anonymous is set for a profile without identifiers. Per-customer limits treat it as no
	// customer.
	Anonymous bool
	// Missing is the error for an unknown customer ID. A receipt takes precedence, because the
	// customer may have been erased since the first attempt (P3).
	Missing *wire.Error
	// Profile replaces Source in the fingerprint when that is not what the request names: it is random,
	// depends on settings or is that of a stand-in, or the ID is malformed.
	Profile coupon.Hash
}

// Shard returns the customer's current or future shard, or nil without a customer.
func (r *CustomerRef) Shard(e *Service) *core.ShardGroup {
	if r.ID != (coupon.ID{}) {
		return e.core.ShardOf(r.ID.Slot)
	}
	return r.Group
}

// Mark returns the customer's contribution to the request fingerprint.
func (r *CustomerRef) Mark() coupon.Hash {
	if !r.Profile.IsZero() {
		return r.Profile
	}
	return r.Source
}

// pendingCustomerID represents a customer that this request creates. It is nonzero and matches no owner.
var pendingCustomerID = coupon.ID{Slot: coupon.Slots, Seq: 2}

func (r *CustomerRef) EffectiveID() coupon.ID {
	switch {
	case r.Anonymous:
		return coupon.ID{}
	case r.ID == (coupon.ID{}) && !r.Source.IsZero():
		return pendingCustomerID
	}
	return r.ID
}

// IdentifyCustomer resolves a request's customer on this node's state, without writing anything.
func (svc *Service) IdentifyCustomer(c *core.Call, p *catalog.Project, requested *wire.Customer) (CustomerRef, error) {
	switch requested = svc.promoteSourceID(p, svc.NormalizeCustomerIDs(requested)); {
	case requested == nil:
		return CustomerRef{}, nil
	case requested.ID != "":
		return svc.customerByID(c, p, requested), nil
	case requested.SourceID != "" && requested.Email == "" && requested.Phone == "":
		return svc.CustomerBySource(p, requested), nil
	case requested.SourceID != "" || requested.HasProfile():
		var buf [domain.RequestIdentifiersMax]tables.Name
		if names := svc.domain.RequestIdentifiers(buf[:0], p, requested); len(names) > 0 {
			return svc.customerByNames(requested, names), nil
		}
		var random [16]byte
		rand.Read(random[:]) // never fails
		r := svc.CustomerBySource(p, &wire.Customer{SourceID: string(random[:])})
		r.Requested, r.Anonymous, r.Profile = requested, true, svc.profileMark(requested)
		return r, nil
	}
	return CustomerRef{}, nil
}

// NormalizeCustomerIDs drops a placeholder source ID, which would make all guests share one limit. It also drops
// another system's ID in favor of the source ID, since migrated clients send both.
func (svc *Service) NormalizeCustomerIDs(requested *wire.Customer) *wire.Customer {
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
func (svc *Service) promoteSourceID(p *catalog.Project, requested *wire.Customer) *wire.Customer {
	if requested == nil || requested.ID != "" || !strings.HasPrefix(requested.SourceID, coupon.PrefixCustomer) {
		return requested
	}
	name := svc.domain.CustomerName(p, requested.SourceID)
	if name.ID == (coupon.ID{}) || svc.CustomerBySource(p, requested).ID != (coupon.ID{}) {
		return requested
	}
	if _, exists := name.Find(svc.core.ShardOf(name.Slot()).State, p.Ordinal); !exists {
		return requested
	}
	named := *requested
	named.ID, named.SourceID = requested.SourceID, ""
	return &named
}

func (svc *Service) profileMark(requested *wire.Customer) coupon.Hash {
	return svc.core.Secret.KeyHash(requested.AppendProfile([]byte("scrip/1/profile")))
}

func (svc *Service) customerByID(c *core.Call, p *catalog.Project, requested *wire.Customer) CustomerRef {
	id, ok := svc.core.Secret.ParseID(coupon.PrefixCustomer, requested.ID)
	if !ok {
		return CustomerRef{Missing: core.MissingRef(c, "customer", requested.ID, "customer.id"),
			Profile: svc.core.Secret.KeyHash([]byte("scrip/1/nobody" + requested.ID))}
	}
	name := domain.CustomerName{ID: id}
	r := CustomerRef{ID: id, name: name, Group: svc.core.ShardOf(id.Slot), Source: name.Mark()}
	if _, ok := name.Find(r.Group.State, c.Caller.Project); !ok {
		r.Missing = core.MissingRef(c, "customer", requested.ID, "customer.id")
	}
	if requested.HasProfile() {
		var buf [domain.RequestIdentifiersMax]tables.Name
		r.Requested, r.Guests = requested, svc.domain.ResolveIdentity(id, svc.domain.RequestIdentifiers(buf[:0], p, requested)).Guests
	}
	return r
}

// customerByNames resolves a request that has an email address or phone number.
func (svc *Service) customerByNames(requested *wire.Customer, names []tables.Name) CustomerRef {
	first := names[0]
	r := CustomerRef{Source: first.Hash, name: domain.CustomerName{Source: first.Hash}, Group: svc.core.ShardOf(first.Hash.Slot()), Requested: requested}
	if first.Kind != tables.NameSource {
		r.Profile = svc.profileMark(requested) // the email hash depends on settings, but the fingerprint must not
	}
	r.Group.State.PrefetchNames(names)
	r.unmatchedSeq = r.Group.State.LastSeq()
	match := svc.domain.ResolveIdentity(coupon.ID{}, names)
	r.ID, r.Guests = match.ID, match.Guests
	if match.ID == (coupon.ID{}) {
		r.unmatched = match
	}
	return r
}

func (svc *Service) CustomerBySource(p *catalog.Project, requested *wire.Customer) CustomerRef {
	r := CustomerRef{Source: svc.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(requested.SourceID))}
	r.name, r.Group = domain.CustomerName{Source: r.Source}, svc.core.ShardOf(r.Source.Slot())
	r.ID, _ = r.Group.State.CustomerBySource(r.Source)
	if r.ID == (coupon.ID{}) || requested.HasProfile() {
		r.Requested = requested
	}
	return r
}

// Colocate places an anonymous customer on the code's shard. Creation and redemption are then
// one command, and a decline leaves no orphaned profile.
func (r *CustomerRef) Colocate(e *Service, code *core.ShardGroup) {
	if !r.Anonymous || r.Group == code {
		return
	}
	r.Source = domain.InSlot(r.Source, e.core.SlotIn(code, r.Source.Lo))
	r.name, r.Group = domain.CustomerName{Source: r.Source}, code
}

// EnsureCustomer creates or updates the customer for a change. A new customer on the code's shard
// is created by the same command; anything else is written first.
func (svc *Service) EnsureCustomer(ctx context.Context, c *core.Call, r *CustomerRef, code *core.ShardGroup) error {
	var match domain.IdentityMatch
	if done, err := svc.AttachNewCustomer(c, r, code, &match); done {
		return err
	}

	return svc.SaveCustomer(ctx, c, r, &match)
}

// AttachNewCustomer is the part of EnsureCustomer that reads no profile and writes nothing. If done is
// false, the caller must pass match to SaveCustomer.
func (svc *Service) AttachNewCustomer(c *core.Call, r *CustomerRef, code *core.ShardGroup, match *domain.IdentityMatch) (done bool, err error) {
	if r.Requested == nil {
		return true, nil
	}

	*match, r.unmatched = r.unmatched, domain.IdentityMatch{}
	if len(match.Names()) == 0 || r.Group.State.LastSeq() != r.unmatchedSeq {
		var buf [domain.RequestIdentifiersMax]tables.Name
		*match = svc.domain.ResolveIdentity(r.name.ID, r.Names(buf[:0], c, svc))
	}

	r.ID = match.ID
	if r.ID != (coupon.ID{}) || r.Group != code {
		return false, nil
	}

	return true, r.NewCustomer(c, match.Names()) // created in the redemption's own command
}

// SaveCustomer creates or updates the customer with a command of its own, if the request changes them.
func (svc *Service) SaveCustomer(ctx context.Context, c *core.Call, r *CustomerRef, match *domain.IdentityMatch) error {
	if r.ID == (coupon.ID{}) || r.Requested.HasProfile() && !svc.adoptIfUnchanged(c, r, match) {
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
func (r *CustomerRef) Names(names []tables.Name, c *core.Call, e *Service) []tables.Name {
	if r.Anonymous {
		return append(names, tables.Name{Hash: r.Source})
	}
	return e.domain.RequestIdentifiers(names, domain.ProjectOf(c, e.core.Catalog.View()), r.Requested)
}

// adoptIfUnchanged reports whether the request only repeats an existing customer, as each call of a
// checkout does. The request's profile then serves as the decrypted one.
func (svc *Service) adoptIfUnchanged(c *core.Call, r *CustomerRef, match *domain.IdentityMatch) bool {
	if addsIdentity := len(match.Names())+len(match.Guests) > 0; addsIdentity {
		return false
	}

	var stored tables.CustomerView
	if !r.Shard(svc).State.Customer(c.Caller.Project, r.ID, &stored) || !domain.HasProfile(&stored, r.Requested) {
		return false
	}

	r.Decrypted = domain.DecryptedProfile{Ciphertext: stored.Profile, Customer: r.Requested}

	return true
}

// recordCustomer merges the request's profile into the stored one without losing concurrent
// updates.
func (svc *Service) recordCustomer(ctx context.Context, c *core.Call, r *CustomerRef) (coupon.ID, error) {
	c = core.WithoutMessage(c)
	requested := r.Requested
	ch := customerChange{e: svc, c: c, name: r.name, create: requested, requested: requested, synthetic: r.Anonymous,
		edit: func(now *wire.Customer) { MergeProfile(now, requested) }}
	if r.name.ID != (coupon.ID{}) {
		ch.create = nil
	}
	id, err := ch.run(ctx)
	r.Decrypted = ch.unchanged
	if core.IsKey(err, wire.KeyNotFound) { // erased concurrently
		err = core.MissingRef(c, "customer", requested.ID, "customer.id")
	}
	return id, err
}

// NewCustomer prepares a creation and encrypts the profile with a new key. Unless it has only a
// source ID, it conflicts with a concurrent creation instead of being dropped. names[0] must be
// r.Source.
func (r *CustomerRef) NewCustomer(c *core.Call, names []tables.Name) error {
	create := r.Spare
	if create == nil {
		create = new(shard.Customer)
	}
	*create = shard.Customer{Project: c.Caller.Project, Source: r.Source, Minted: names[0].Kind != tables.NameSource,
		Email: names[0].Kind == tables.NameEmail, Nameless: r.Anonymous,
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
	r.Create, r.Decrypted = create, domain.DecryptedProfile{Ciphertext: encrypted, Customer: requested}
	return nil
}

// encryptedProfile is EncryptProfile with a size check.
func encryptedProfile(c *core.Call, buf []byte, key *[tables.DataKeyBytes]byte, requested *wire.Customer, former domain.MergedKeys) ([]byte, error) {
	encrypted, err := domain.EncryptProfile(buf, key, requested, former)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return encrypted, core.CheckBytes(c, wire.KeyInvalidCustomer, "customer", len(encrypted), domain.EncryptedBytesMax)
}

// MergeProfile copies the non-empty fields of the second profile to the first.
func MergeProfile(now, requested *wire.Customer) {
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

// NeedsOwnCommand reports whether the customer must be created separately: they belong to another
// shard, have a profile that another item may also carry, or their key is needed to encrypt the
// item.
func (r *CustomerRef) NeedsOwnCommand(code *core.ShardGroup, hasTexts bool) bool {
	if r.Anonymous && r.Group == code {
		return false // no other item can name this customer
	}
	if r.Requested == nil || r.ID != (coupon.ID{}) || r.name.ID != (coupon.ID{}) {
		return false
	}
	_, known := r.Group.State.CustomerBySource(r.Source)
	return !known && (r.Group != code || r.Requested.HasProfile() || hasTexts)
}
