package engine

import (
	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Callers of Services must name these, and they depend on their services too much to live elsewhere.
// They are not part of the supported API.

// Ask accompanies a call that requests approval if it is required.
type Ask = core.Ask

// Repeat is an API call stored until it is approved.
type Repeat = core.Repeat

// Answered receives the result of an asynchronous redemption.
type Answered = redemption.Answered

// ErrPanic is passed to Answered where Redeem would panic. The outcome is unknown.
var ErrPanic = redemption.ErrPanic

// ImportRequest describes a file of codes and how to import it.
type ImportRequest = bulk.ImportRequest

// KnownRedemption is an externally recorded redemption. Code and one of Key, ID and Order are
// required.
type KnownRedemption = bulk.KnownRedemption

// KnownCredits is an externally recorded balance change other than a redemption. It requires Code,
// Amount and one of ID, Source and Key.
type KnownCredits = bulk.KnownCredits

// ErrNoCode means that the code is missing, possibly because it was issued after the restore point.
// Nothing was applied.
var ErrNoCode = bulk.ErrNoCode

// ErrPaidNothing means that the card paid nothing, so there is no redemption to restore.
var ErrPaidNothing = bulk.ErrPaidNothing

// The values of Caller.Role.
const (
	RoleAdmin    = core.RoleAdmin
	RoleUser     = core.RoleUser
	RoleViewer   = core.RoleViewer
	RoleCheckout = core.RoleCheckout
	RoleShop     = core.RoleShop
	RoleClient   = core.RoleClient
	RoleCustomer = core.RoleCustomer
)
