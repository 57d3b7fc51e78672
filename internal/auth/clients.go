package auth

import (
	"net/netip"
	"time"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Shopper holds the client details of a public key request.
type Shopper struct {
	// Token comes from CustomerToken and authenticates the customer, or is the portal session that
	// the browser already has. It may be empty.
	Token string
	// Network is the client's network, or zero if unknown.
	Network netip.Prefix
	// Device is the token from CustomerDevice, if any.
	Device string
	// Delay, if not nil, receives how long the response must be held back to slow down guessing.
	Delay *time.Duration
}

// Visitor describes the client of a sign-in attempt.
type Visitor struct {
	Network netip.Prefix
	Agent   string
	// Device is the device token from an earlier sign-in.
	Device string
}

// Identity is a user authenticated by an identity provider.
type Identity struct {
	Email, Name string
	Role        staff.Role
	// Issuer and Subject identify the user permanently; an email address can be reassigned.
	Issuer, Subject string
}

// Entry holds the credentials that a browser stores after sign-in.
type Entry struct {
	Session wire.StaffSession
	// Token authenticates the session. Device marks the browser as known, exempting it from
	// lockouts caused by others.
	Token, Device string
}
