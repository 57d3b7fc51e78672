package core

import (
	"net/netip"
	"time"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Caller identifies an authenticated client or the embedding program. It may be copied.
type Caller struct {
	Project uint32 // catalog ordinal
	Key     uint32 // catalog ordinal of the key; 0 is the embedding program
	Role    string // ADMIN, USER, VIEWER, CHECKOUT, SHOP, CLIENT
	// Staff is the role of a signed-in user, or 0 for an API key.
	Staff staff.Role
	// Limits are the API key's restrictions, or 0 for none.
	Limits staff.Limits
	// Scopes are the bearer token's restrictions, or 0 for none. The HTTP layer enforces them.
	Scopes staff.TokenScopes
	// Bound reports whether the key has a network allowlist; see OpensFrom in package access.
	Bound bool

	state callerState
}

// May reports whether the caller has a right in an area. Engine methods check only the role's rank,
// so code that calls them on a client's behalf must check this first.
func (c *Caller) May(a staff.Area, right staff.Right) bool {
	if c.Staff != 0 {
		return c.Staff.May(a, right)
	}
	return c.Limits.May(a, right)
}

// MayWriteOrders reports whether the caller may create orders and decide their status.
func (c *Caller) MayWriteOrders() bool {
	isShopper := c.Role == RoleClient || c.state.Shopper != nil

	return !isShopper && c.May(staff.Redemptions, staff.Change)
}

// LimitsOf returns the restrictions of an API key's role and scopes, or 0 for none.
func LimitsOf(k *catalog.Key) staff.Limits { return staff.KeyLimits(TableRole(k.Role), k.Scopes) }

// TableRole maps a key role to its role in the permission table, or 0.
func TableRole(role string) staff.Role {
	switch role {
	case RoleCheckout:
		return staff.Checkout
	case RoleShop:
		return staff.Shop
	}
	return 0
}

// EchoesOnly reports whether the caller is a key whose responses may contain only the customer data
// of its own request.
func (c *Caller) EchoesOnly() bool {
	return c.Limits != 0 && !c.May(staff.Customers, staff.Read)
}

// callerState holds the caller state that only the engine may set.
type callerState struct {
	// Token identifies the presented token, so that access expires with it. 0 binds only to the
	// key.
	Token catalog.TokenMark
	// Bearer is the presented bearer token, or nil.
	Bearer interface{ IsRevoked(catalog.View) bool }
	// Session is the ordinal of the user's session document.
	Session uint32
	// Actor overrides the actor for background work; 0 means the caller.
	Actor uint32
	// Location is where background work counts.
	Location journal.Spot
	// Portal is the customer portal token, or nil.
	Portal *PortalClaims
	// Shopper is set for public key and customer portal calls.
	Shopper *CheckedShopper
	// DryRun runs all checks, then returns ErrDryRun instead of writing.
	DryRun bool
	// Disk selects the free disk space that the change requires.
	Disk DiskPolicy
	// Message is the queue message being processed, or nil.
	Message *Message
	// Reconciled is set when reconciling an event that was lost in a restore.
	Reconciled *Reconciled
	// Approval is the approval for this call, or nil.
	Approval *Approval
	// HasCommand is set once the call has built a command, and so may have taken effect. Goroutines
	// that build commands must therefore not share a Call.
	HasCommand bool
}

// DiskPolicy selects the free disk space that a change requires.
type DiskPolicy uint8

const (
	_ DiskPolicy = iota // default: requires the watermark
	// DiskLeaveHeadroom is for jobs, which leave space for redemptions.
	DiskLeaveHeadroom
	// DiskAllowFull is for small writes that free space, and is allowed on a full disk.
	DiskAllowFull
)

// Reconciled describes an event that was lost in a restore and is being reapplied.
type Reconciled struct {
	// Former holds the original IDs of the record and its parent redemption.
	Former [2]coupon.ID
	// OrderAmount is 0 if unknown.
	OrderAmount int64
	// ByKey marks a balance change without a source ID. Its idempotency key is stored as the source
	// ID for deduplication.
	ByKey bool
}

// CallerState returns a pointer to the caller's engine-internal state.
func CallerState(c *Caller) *callerState { return &c.state }

// Call carries the caller and per-request options of an operation.
type Call struct {
	Caller Caller
	// Key is the idempotency key from the header, or empty. At most
	// wire.KeyCharsMax characters.
	Key string
	// RequestID is the trace id; it appears in errors and logs.
	RequestID string
	// Languages is the Accept-Language header, used for validation rule messages.
	Languages string
	// Minimal lets Redeem and RedeemBatch fill only the fields that AppendMinimal writes.
	Minimal bool
	// SingleRedemption limits the response to the redemption of the request's only code, even if it
	// replays one that was stacked with others.
	SingleRedemption bool
	// BuyerIsErased makes a redemption use a stand-in, because the customer of its quote no longer exists.
	BuyerIsErased bool
	// Stale allows reading local state without contacting other nodes. Core.DataAge estimates its
	// age. It applies to reads, and to validations without a session.
	Stale bool
	// Force allows a deletion that destroys gift card balances.
	Force bool
	// Branch is the ID or source ID of the store. A register's store is implied.
	Branch string
	// Ask requests approval if the change requires it; see Ask in package access. It may be nil.
	Ask *Ask
}

// AsShopper returns the shopper of a public key or customer portal call, or nil.
func AsShopper(c *Call) *CheckedShopper { return c.Caller.state.Shopper }

// Caller roles.
const (
	RoleAdmin  = "ADMIN"
	RoleUser   = "USER"
	RoleViewer = "VIEWER"
	// RoleCheckout may validate, reserve, redeem and roll back.
	RoleCheckout = "CHECKOUT"
	// RoleShop extends RoleCheckout with writing orders, customers and products, and reporting
	// sales.
	RoleShop = "SHOP"
	// RoleManagement may access only /management/v1, for all projects.
	RoleManagement = "MANAGEMENT"
	// RoleManagementRestricted is RoleManagement without the right to change the team.
	RoleManagementRestricted = "MANAGEMENT_RESTRICTED"
	// RoleClient is the role of public keys, accepted only by client methods.
	RoleClient = "CLIENT"
	// RoleCustomer is accepted only by customer portal methods.
	RoleCustomer = "CUSTOMER"
)

// RoleRank orders roles by privilege.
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

// CheckedShopper is a Shopper whose token has been verified.
type CheckedShopper struct {
	Customer      coupon.ID // authenticated customer, or zero
	ID            string    // of that customer
	Named         coupon.ID // customer identified only by their unguessable ID
	Network       netip.Prefix
	BruteForceKey BruteForceKey
	InPortal      bool // in the customer portal rather than using a public key

	Delay *time.Duration // see Shopper.Delay
}

// BruteForceKey is the subject of brute-force protection: an authenticated customer, or else a
// network. A key with neither cannot be blocked.
type BruteForceKey struct {
	Project  uint32
	Customer coupon.ID
	Network  netip.Prefix
}

func BruteForceKeyOf(project uint32, network netip.Prefix, proven coupon.ID) BruteForceKey {
	if proven != (coupon.ID{}) {
		return BruteForceKey{Project: project, Customer: proven}
	}
	return BruteForceKey{Project: project, Network: network}
}

func (k *BruteForceKey) Known() bool { return k.Network.IsValid() || k.Customer != (coupon.ID{}) }

// PortalClaims holds the claims of a customer portal token.
type PortalClaims struct {
	Kind             uint8
	Project          uint32
	Began, ExpiresAt int64
	Mark             PortalTokenID
	Customer         coupon.ID
	ID               string // of the customer
}

// PortalTokenID identifies a portal token.
type PortalTokenID [8]byte
