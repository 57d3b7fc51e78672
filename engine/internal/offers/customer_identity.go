package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// WHO IS WHO. A request names its customer by an id, a source id, an e-mail address, a
// phone: by one of them or by several. Each name leads to one customer, whoever had it
// first. Who has a source id has an account; a guest has none.
//
//  1. The customer is the one with the id, else the one with the source id.
//  2. Where nobody has the source id yet, a guest with the address or the phone gets it:
//     the guest has opened an account.
//  3. Without id and source id it is an account that the address or the phone leads to,
//     else a guest, else somebody new.
//  4. Names that nobody has are the customer's from then on.
//  5. Guests whom the other names lead to are the same customer, and are merged. Accounts
//     are not: that is for MergeCustomers.
//  6. A stronger name that speaks against a weaker one silences it. A source id is stronger
//     than an address, that than a phone. So an address does not make two accounts one, and
//     a phone leads to nobody who has another address than this customer: people share
//     phones, and what was merged is never parted.
//
// A limit must not depend on who logs in when, so all of it happens before the redemption
// is counted. With several shards the records of one customer could lie in two
// of them, and no command changes both: there the first name decides alone.

// Values of a project's email_identity.
const (
	EmailAddress = "address"
	emailMailbox = "mailbox"
)

// SaidNames appends the names that a request has for its customer, without the id and
// the strongest first.
func (e *Offers) SaidNames(names []shard.Name, p *catalog.Project, said *wire.Customer) []shard.Name {
	if said.ID == "" && said.SourceID != "" {
		names = append(names, shard.Name{Hash: e.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(said.SourceID)), Kind: shard.NameSource})
	}
	several := len(e.core.Shards) > 1
	if several && (len(names) > 0 || said.ID != "") {
		return names
	}
	if mail := coupon.EmailName(said.Email, p.EmailIdentity == emailMailbox); mail != "" {
		names = append(names, shard.Name{Hash: e.core.Secret.Hash(p.ID, coupon.DomainEmail, []byte(mail)), Kind: shard.NameEmail})
	}
	if phone := coupon.PhoneName(said.Phone); phone != "" && !(several && len(names) > 0) {
		names = append(names, shard.Name{Hash: e.core.Secret.Hash(p.ID, coupon.DomainPhone, []byte(phone))})
	}
	return names
}

// NamesSaidMax is how many names a request can have.
const NamesSaidMax = 3

// person is whom names lead to.
type person struct {
	id     coupon.ID   // zero for somebody new
	guests []coupon.ID // who are the same customer, as it turns out

	unclaimed [NamesSaidMax]shard.Name // see names
	count     int
}

// names returns the request's names that belong to no customer yet.
func (p *person) names() []shard.Name { return p.unclaimed[:p.count] }

// recognise applies the rules to names. id is that of the request,
// or zero. It reads and changes nothing; the shard refuses what was otherwise by then.
func (e *Offers) recognise(id coupon.ID, names []shard.Name) person {
	var who person
	guest, email := false, false // what is known of the customer so far
	if id != (coupon.ID{}) {
		state := e.core.ShardOf(id.Slot).State
		who.id, email = state.Lead(id), state.Known(id).Email
	}
	// Whom an id or a source id names is no other account.
	settled := id != (coupon.ID{}) || len(names) > 0 && names[0].Kind == shard.NameSource
	for _, n := range names {
		k := e.core.ShardOf(n.Hash.Slot()).State.Named(n.Hash)
		email = email || n.Kind == shard.NameEmail
		switch {
		case k.ID == (coupon.ID{}):
			who.unclaimed[who.count] = n
			who.count++
		case k.ID == who.id || slices.Contains(who.guests, k.ID):
		case n.Kind == shard.NamePhone && k.Email && email: // somebody else has that phone, too
		case n.Kind == shard.NameSource, k.Guest && who.id == (coupon.ID{}):
			who.id, guest, email = k.ID, k.Guest, email || k.Email
		case k.Guest:
			who.guests = append(who.guests, k.ID)
		case !settled && who.id == (coupon.ID{}):
			who.id = k.ID
		case !settled && guest: // the guest has an account
			who.guests = append(who.guests, who.id)
			who.id, guest = k.ID, false
		}
	}
	return who
}

func (e *Offers) LeadingID(id coupon.ID) coupon.ID { return e.core.ShardOf(id.Slot).State.Lead(id) }

// IsOnePerson reports whether two ids are one customer. Who does not exist yet is nobody else.
func (e *Offers) IsOnePerson(a, b coupon.ID) bool {
	return a == b || a.Slot < coupon.Slots && e.LeadingID(a) == e.LeadingID(b)
}
