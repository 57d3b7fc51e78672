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
	Said      *wire.Customer // nil if the request adds nothing
	Create    *shard.Customer
	group     *core.ShardGroup
	decrypted decryptedProfile // set by SettleCustomer
	spare     *shard.Customer  // memory for Create, or nil
	// guests are duplicates that count as this customer before their merge is committed.
	guests []coupon.ID
	// nameless is set for a profile without identifiers. Per-customer limits treat it as no
	// customer.
	nameless bool
	// Missing is the error for an unknown customer ID. A receipt takes precedence, because the
	// customer may have been erased since the first attempt (P3).
	Missing *wire.Error
	// profile replaces Source in the fingerprint when that is random or depends on settings, and
	// when the ID is malformed.
	profile coupon.Hash
}

// Home returns the customer's current or future shard, or nil without a customer.
func (r *CustomerRef) Home(e *Offers) *core.ShardGroup {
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

// stranger represents a customer that this request creates. It is nonzero and matches no owner.
var stranger = coupon.ID{Slot: coupon.Slots, Seq: 2}

func (r *CustomerRef) Who() coupon.ID {
	switch {
	case r.nameless:
		return coupon.ID{}
	case r.ID == (coupon.ID{}) && !r.Source.IsZero():
		return stranger
	}
	return r.ID
}

// IdentifyCustomer resolves a request's customer without writing anything.
func (e *Offers) IdentifyCustomer(c *core.Call, p *catalog.Project, said *wire.Customer) (CustomerRef, error) {
	switch said = e.byOwnID(p, e.named(said)); {
	case said == nil:
		return CustomerRef{}, nil
	case said.ID != "":
		return e.customerByID(c, p, said), nil
	case said.SourceID != "" && said.Email == "" && said.Phone == "":
		return e.customerBySource(p, said), nil
	case said.SourceID != "" || said.HasProfile():
		var buf [NamesSaidMax]shard.Name
		if names := e.SaidNames(buf[:0], p, said); len(names) > 0 {
			return e.customerByNames(said, names), nil
		}
		var random [16]byte
		rand.Read(random[:]) // never fails
		r := e.customerBySource(p, &wire.Customer{SourceID: string(random[:])})
		r.Said, r.nameless, r.profile = said, true, e.profileMark(said)
		return r, nil
	}
	return CustomerRef{}, nil
}

// named drops a placeholder source ID, which would make all guests share one limit. It also drops
// another system's ID in favor of the source ID, since migrated clients send both.
func (e *Offers) named(said *wire.Customer) *wire.Customer {
	if said == nil || said.SourceID == "" {
		return said
	}
	unnamed, foreign := wire.Unnamed(said.SourceID), false
	if said.ID != "" && !unnamed {
		_, ours := e.core.Secret.ParseID(coupon.PrefixCustomer, said.ID)
		foreign = !ours
	}
	if !unnamed && !foreign {
		return said
	}
	named := *said
	if unnamed {
		named.SourceID = ""
	} else {
		named.ID = ""
	}
	return &named
}

// byOwnID treats a Scrip ID sent as source_id as the ID, to avoid creating a duplicate. A customer
// who has that text as their source ID takes precedence.
func (e *Offers) byOwnID(p *catalog.Project, said *wire.Customer) *wire.Customer {
	if said == nil || said.ID != "" || !strings.HasPrefix(said.SourceID, coupon.PrefixCustomer) {
		return said
	}
	name := e.CustomerName(p, said.SourceID)
	if name.ID == (coupon.ID{}) || e.customerBySource(p, said).ID != (coupon.ID{}) {
		return said
	}
	if _, there := name.find(e.core.ShardOf(name.Slot()).State, p.Ordinal); !there {
		return said
	}
	named := *said
	named.ID, named.SourceID = said.SourceID, ""
	return &named
}

func (e *Offers) profileMark(said *wire.Customer) coupon.Hash {
	return e.core.Secret.KeyHash(said.AppendProfile([]byte("scrip/1/profile")))
}

func (e *Offers) customerByID(c *core.Call, p *catalog.Project, said *wire.Customer) CustomerRef {
	id, ok := e.core.Secret.ParseID(coupon.PrefixCustomer, said.ID)
	if !ok {
		return CustomerRef{Missing: core.MissingRef(c, "customer", said.ID, "customer.id"),
			profile: e.core.Secret.KeyHash([]byte("scrip/1/nobody" + said.ID))}
	}
	name := CustomerName{ID: id}
	r := CustomerRef{ID: id, name: name, group: e.core.ShardOf(id.Slot), Source: name.Mark()}
	if _, ok := name.find(r.group.State, c.Caller.Project); !ok {
		r.Missing = core.MissingRef(c, "customer", said.ID, "customer.id")
	}
	if said.HasProfile() {
		var buf [NamesSaidMax]shard.Name
		r.Said, r.guests = said, e.recognise(id, e.SaidNames(buf[:0], p, said)).guests
	}
	return r
}

// customerByNames resolves a request that has an email address or phone number.
func (e *Offers) customerByNames(said *wire.Customer, names []shard.Name) CustomerRef {
	first := names[0]
	r := CustomerRef{Source: first.Hash, name: CustomerName{source: first.Hash}, group: e.core.ShardOf(first.Hash.Slot()), Said: said}
	if first.Kind != shard.NameSource {
		r.profile = e.profileMark(said) // the email hash depends on settings, but the fingerprint must not
	}
	r.group.State.PrefetchNames(names)
	who := e.recognise(coupon.ID{}, names)
	r.ID, r.guests = who.id, who.guests
	return r
}

func (e *Offers) customerBySource(p *catalog.Project, said *wire.Customer) CustomerRef {
	r := CustomerRef{Source: e.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(said.SourceID))}
	r.name, r.group = CustomerName{source: r.Source}, e.core.ShardOf(r.Source.Slot())
	r.ID, _ = r.group.State.CustomerBySource(r.Source)
	if r.ID == (coupon.ID{}) || said.HasProfile() {
		r.Said = said
	}
	return r
}

// inSlot moves a random hash to a slot.
func inSlot(h coupon.Hash, slot uint16) coupon.Hash {
	const below = math.MaxUint64 / coupon.Slots
	return coupon.Hash{Hi: h.Hi&below | uint64(slot)*(below+1), Lo: h.Lo}
}

// createdWith places an anonymous customer on the code's shard. Creation and redemption are then
// one command, and a decline leaves no orphaned profile.
func (r *CustomerRef) createdWith(e *Offers, code *core.ShardGroup) {
	if !r.nameless || r.group == code {
		return
	}
	r.Source = inSlot(r.Source, e.core.SlotIn(code, r.Source.Lo))
	r.name, r.group = CustomerName{source: r.Source}, code
}

// SettleCustomer creates or updates the customer for a change. A new customer on the code's shard
// is created by the same command; anything else is written first.
func (e *Offers) SettleCustomer(ctx context.Context, c *core.Call, r *CustomerRef, code *core.ShardGroup) error {
	if r.Said == nil {
		return nil
	}
	var buf [NamesSaidMax]shard.Name
	who := e.recognise(r.name.ID, r.Names(buf[:0], c, e))
	if r.ID = who.id; r.ID == (coupon.ID{}) && r.group == code {
		return r.NewCustomer(c, who.names()) // created in the redemption's own command
	}
	if r.ID == (coupon.ID{}) || r.Said.HasProfile() {
		id, err := e.recordCustomer(ctx, c, r)
		if err != nil {
			return err
		}
		r.ID = id
	}
	r.Said, r.Create = nil, nil
	return nil
}

// Names appends the identifiers that this request gives the customer.
func (r *CustomerRef) Names(names []shard.Name, c *core.Call, e *Offers) []shard.Name {
	if r.nameless {
		return append(names, shard.Name{Hash: r.Source})
	}
	return e.SaidNames(names, ProjectOf(c, e.core.Catalog.View()), r.Said)
}

// recordCustomer merges the request's profile into the stored one without losing concurrent
// updates.
func (e *Offers) recordCustomer(ctx context.Context, c *core.Call, r *CustomerRef) (coupon.ID, error) {
	c = core.WithoutMessage(c)
	said := r.Said
	ch := customerChange{e: e, c: c, name: r.name, create: said, said: said, drawn: r.nameless,
		edit: func(now *wire.Customer) { merge(now, said) }}
	if r.name.ID != (coupon.ID{}) {
		ch.create = nil
	}
	id, err := ch.run(ctx)
	r.decrypted = ch.unchanged
	if core.IsKey(err, wire.KeyNotFound) { // erased concurrently
		err = core.MissingRef(c, "customer", said.ID, "customer.id")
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
		Email: names[0].Kind == shard.NameEmail, Nameless: r.nameless,
		Fresh: r.Said.HasProfile(), Names: append(create.Names[:0], names[1:]...), Profile: create.Profile}
	rand.Read(create.DataKey[:]) // never fails
	said := r.Said
	if create.Minted && said.SourceID != "" {
		said = new(*said)
		said.SourceID = ""
	}
	encrypted, err := encryptedProfile(c, create.Profile, &create.DataKey, said, nil)
	if err != nil {
		return err
	}
	create.Profile = encrypted
	r.Create, r.decrypted = create, decryptedProfile{ciphertext: encrypted, customer: said}
	return nil
}

// encryptedProfile is encryptProfile with a size check.
func encryptedProfile(c *core.Call, buf []byte, key *[shard.DataKeyBytes]byte, said *wire.Customer, former formerKeys) ([]byte, error) {
	encrypted, err := encryptProfile(buf, key, said, former)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return encrypted, core.CheckBytes(c, wire.KeyInvalidCustomer, "customer", len(encrypted), encryptedBytesMax)
}

// merge copies the non-empty fields of the second profile to the first.
func merge(now, said *wire.Customer) {
	for _, f := range [...][2]*string{
		{&now.Name, &said.Name}, {&now.Description, &said.Description}, {&now.Email, &said.Email},
		{&now.Phone, &said.Phone}, {&now.Birthdate, &said.Birthdate}, {&now.Birthday, &said.Birthday},
	} {
		if *f[1] != "" {
			*f[0] = *f[1]
		}
	}
	if said.Address != (wire.Address{}) {
		now.Address = said.Address
	}
	now.Metadata = now.Metadata.Fill(said.Metadata)
}

func (e *Offers) CustomerID(id coupon.ID) string {
	return e.core.Secret.FormatID(coupon.PrefixCustomer, id)
}

// FindCustomer looks up a customer by ID or source ID. A requested ID is preserved in v even after
// a merge, because lists are indexed by it.
func (e *Offers) FindCustomer(p *catalog.Project, ref string, v *shard.CustomerView) bool {
	name := e.CustomerName(p, ref)
	state := e.core.ShardOf(name.Slot()).State
	id, ok := name.find(state, p.Ordinal)
	found := ok && state.Customer(p.Ordinal, id, v)
	if name.ID != (coupon.ID{}) {
		v.ID = name.ID
	}
	return found
}

// refuseMissing rejects a request whose customer ID does not exist, once it is certain that no
// earlier attempt succeeded (P1, P3).
func (ld *loader) refuseMissing(ctx context.Context) error {
	if ld.group != nil {
		if err := ld.confirm(ctx); err != nil {
			return err
		}
	}
	ld.Codes[0].Look.View = shard.CodeView{} // do not attribute the error to the code
	return ld.customer.Missing
}
