package domain

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Identity resolution. A request names its customer by any of ID, source ID, email address and
// phone number. Each identifier belongs to the first customer that used it. A customer with a
// source ID is an account; one without is a guest.
//
//	1. The ID takes precedence, then the source ID.
//	2. An unused source ID goes to a guest with a matching email or phone.
//	3. Without either, email or phone selects an account, then a guest, else a new customer.
//	4. Unused identifiers are added to the customer.
//	5. Guests matched by other identifiers are merged. Accounts require MergeCustomers.
//	6. On conflict, source ID overrides email, and email overrides phone.
//
// An email address therefore never merges two accounts, and a phone never matches a customer with a
// different email: phones are shared, and merges are irreversible.
//
// Resolution precedes counting, so that limits do not depend on when a customer logs in.

// Values of a project's email_identity.
const (
	EmailAddress = "address"
	EmailMailbox = "mailbox"
)

// RequestIdentifiers appends a request's customer identifiers other than the ID, strongest first.
func (svc *Service) RequestIdentifiers(names []tables.Name, p *catalog.Project, requested *wire.Customer) []tables.Name {
	if requested.ID == "" && requested.SourceID != "" {
		names = append(names, tables.Name{Hash: svc.core.Secret.Hash(p.ID, coupon.DomainCustomer, []byte(requested.SourceID)), Kind: tables.NameSource})
	}
	if mail := coupon.EmailName(requested.Email, p.EmailIdentity == EmailMailbox); mail != "" {
		names = append(names, tables.Name{Hash: svc.core.Secret.Hash(p.ID, coupon.DomainEmail, []byte(mail)), Kind: tables.NameEmail})
	}
	if phone := coupon.PhoneName(requested.Phone); phone != "" {
		names = append(names, tables.Name{Hash: svc.core.Secret.Hash(p.ID, coupon.DomainPhone, []byte(phone))})
	}
	return names
}

// RequestIdentifiersMax is the maximum number of identifiers in a request.
const RequestIdentifiersMax = 3

// IdentityMatch is the result of identity resolution.
type IdentityMatch struct {
	ID     coupon.ID   // zero for a new customer
	Guests []coupon.ID // to merge into the customer

	unclaimed [RequestIdentifiersMax]tables.Name // see names
	count     int
}

// Names returns the request's names that belong to no customer yet.
func (p *IdentityMatch) Names() []tables.Name { return p.unclaimed[:p.count] }

// ResolveIdentity applies the rules above to names. id may be zero. It writes nothing; the shard
// rejects a result that has become stale.
func (svc *Service) ResolveIdentity(id coupon.ID, names []tables.Name) IdentityMatch {
	var match IdentityMatch
	guest, email := false, false // properties of the match so far
	if id != (coupon.ID{}) {
		state := svc.core.ShardOf(id.Slot).State
		match.ID, email = state.Lead(id), state.Known(id).Email
	}
	// An ID or source ID rules out other accounts.
	settled := id != (coupon.ID{}) || len(names) > 0 && names[0].Kind == tables.NameSource
	for _, n := range names {
		k := svc.core.ShardOf(n.Hash.Slot()).State.Named(n.Hash)
		email = email || n.Kind == tables.NameEmail
		switch {
		case k.ID == (coupon.ID{}):
			match.unclaimed[match.count] = n
			match.count++
		case k.ID == match.ID || slices.Contains(match.Guests, k.ID):
		case n.Kind == tables.NamePhone && k.Email && email: // a shared phone
		case n.Kind == tables.NameSource, k.Guest && match.ID == (coupon.ID{}):
			match.ID, guest, email = k.ID, k.Guest, email || k.Email
		case k.Guest:
			match.Guests = append(match.Guests, k.ID)
		case !settled && match.ID == (coupon.ID{}):
			match.ID = k.ID
		case !settled && guest: // the guest has an account
			match.Guests = append(match.Guests, match.ID)
			match.ID, guest = k.ID, false
		}
	}
	return match
}

func (svc *Service) CanonicalCustomerID(id coupon.ID) coupon.ID {
	return svc.core.ShardOf(id.Slot).State.Lead(id)
}

// IsSameCustomer reports whether two IDs are the same customer. A customer not yet created matches no
// other.
func (svc *Service) IsSameCustomer(a, b coupon.ID) bool {
	return a == b || a.Slot < coupon.Slots && svc.CanonicalCustomerID(a) == svc.CanonicalCustomerID(b)
}
