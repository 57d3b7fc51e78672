package core

import (
	"net/netip"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/staff"
)

// Caller is who asks: an authenticated key, or the embedding program itself.
// It is a plain value.
type Caller struct {
	Project uint32 // catalog ordinal
	Key     uint32 // catalog ordinal of the key; 0 is the embedding program
	Role    string // ADMIN, USER, VIEWER, CHECKOUT, SHOP, CLIENT
	// Staff is the role of a person who has signed in; 0 is a key.
	Staff staff.Role
	// Limits are those of a key; 0 is a key without any.
	Limits staff.Limits
	// Bound says that the key opens from some networks only: Engine.OpensFrom knows which.
	Bound bool
	// LegacyRights marks a key that keeps the wider rights its scopes had in v1.1.0.
	LegacyRights bool

	proven proven
}

// May reports whether the caller may read in an area, or change something there, as far as the table of
// package staff limits that. Whoever calls a method of the engine for somebody else has asked it: the
// methods ask for no more than the rank of the role.
func (c *Caller) May(a staff.Area, right staff.Right) bool {
	if c.Staff != 0 {
		return c.Staff.May(a, right)
	}
	return c.Limits.May(a, right)
}

// proven is what the engine alone says of a caller, and of what it does for her.
type proven struct {
	// Token marks the secret that was shown, so that what it opened ends with it; 0
	// binds to the key alone.
	Token catalog.TokenMark
	// Session is the document of the person's session.
	Session uint32
	// By is for whom the engine works by itself, as doer has it; 0 is the caller.
	By uint32
	// Entry is how a customer has entered her own page; nil for everybody else.
	Entry *PortalEntry
	// Shopper is who asks with a public key, or on her own page; nil for everybody else.
	Shopper *CheckedShopper
	// Tries is a dry run: everything is checked, and where something would be written it ends with ErrTried.
	Tries bool
	// Space is how the change goes by the free space of the disk.
	Space Space
	// Message is the one of a queue that the call carries out; nil for none.
	Message *Message
	// Listed is what a list of the shop brings back that a restored state lacks; nil for what happens now.
	Listed *Listed
	// Release is what a second person has released; nil for nothing.
	Release *Release
}

// Space is what a change leaves free on the disk.
type Space uint8

const (
	_ Space = iota // any change: it needs the watermark
	// SpaceLeft is a part of a job, which leaves space to redemptions.
	SpaceLeft
	// SpaceGiven is little, and then more is given back: it is done on a full disk, too.
	SpaceGiven
)

// Listed is something that happened before a restore.
type Listed struct {
	// Former are its own id then, and that of the redemption which stood for several codes.
	Former [2]coupon.ID
	// OrderAmount is what its order cost; 0 if the list does not say it.
	OrderAmount int64
	// ByKey: a change of a balance had a key and no source id. The ledger has the key as its source id, to know it again.
	ByKey bool
}

// Proof is what a caller has proven, to read and to change.
func Proof(c *Caller) *proven { return &c.proven }

// Call is what every operation gets besides its request.
type Call struct {
	Caller Caller
	// Key is the idempotency key from the header, or empty. At most
	// wire.KeyCharsMax characters.
	Key string
	// RequestID is the trace id; it appears in errors and logs.
	RequestID string
	// Languages is the Accept-Language of the request: what a validation rule says to a refused
	// customer is said in one of them.
	Languages string
	// Minimal asks Redeem and RedeemBatch for no more of a redemption than its
	// AppendMinimal writes; the other fields of the answer may be left empty.
	Minimal bool
	// Stale asks for what this node holds, without a word of the others. It is for reads only,
	// and may be as old as Engine.DataAge says.
	Stale bool
	// Branch is the id or the source id of the one that a server asks for. That of a till is known.
	Branch string
	// Ask is for Engine.Ask; nil if the caller asks for no release.
	Ask *Ask
}

// AsShopper is who asks with a public key, or on her own page; nil for everybody else.
func AsShopper(c *Call) *CheckedShopper { return c.Caller.proven.Shopper }

// Roles, from the one that may do everything to the one that only reads.
const (
	RoleAdmin  = "ADMIN"
	RoleUser   = "USER"
	RoleViewer = "VIEWER"
	// RoleCheckout validates, reserves, redeems and gives back.
	RoleCheckout = "CHECKOUT"
	// RoleShop is RoleCheckout for a whole shop: it writes orders, customers and products, too, and says what it has sold.
	RoleShop = "SHOP"
	// RoleManagement is that of management keys, which open /management/v1 of all projects, and nothing else.
	RoleManagement = "MANAGEMENT"
	// RoleClient is that of public keys, which only the methods for them take.
	RoleClient = "CLIENT"
	// RoleCustomer is that of a customer on her own page, which only the methods for it take.
	RoleCustomer = "CUSTOMER"
)

// RoleRank orders roles by what they may do.
func RoleRank(role string) int {
	switch role {
	case RoleAdmin:
		return 3
	case RoleUser, RoleCheckout, RoleShop:
		return 2
	case RoleViewer:
		return 1
	}
	return 0
}

// CheckedShopper is a Shopper whose token was opened.
type CheckedShopper struct {
	Customer coupon.ID // that was proven; zero is nobody
	ID       string    // of that customer
	Named    coupon.ID // whom the page names by an id, which nobody can guess
	Network  netip.Prefix
	Guesser  GuesserKey
	Entered  bool // on her own page, and not with a public key
}

// GuesserKey is who guesses: a customer who has proven to be one, else a network. The zero
// value of both is nobody who could be stopped.
type GuesserKey struct {
	Project  uint32
	Customer coupon.ID
	Network  netip.Prefix
}

func GuesserOf(project uint32, network netip.Prefix, proven coupon.ID) GuesserKey {
	if proven != (coupon.ID{}) {
		return GuesserKey{Project: project, Customer: proven}
	}
	return GuesserKey{Project: project, Network: network}
}

func (k *GuesserKey) Known() bool { return k.Network.IsValid() || k.Customer != (coupon.ID{}) }

// PortalEntry is what a token says.
type PortalEntry struct {
	Kind        uint8
	Project     uint32
	Began, Ends int64
	Mark        PortalMark
	Customer    coupon.ID
	ID          string // of the customer
}

// PortalMark tells one token from another.
type PortalMark [8]byte
