package domain

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Hooks holds the features that the commerce packages call but cannot import. The engine sets them
// before it opens.
type Hooks struct {
	Guesses guessDetector
	Team    teamControls
	Mail    mailQueue
	Jobs    jobRunner
	Loyalty debtLedger
	Plans   planStore
}

// guessDetector detects brute-force attempts.
type guessDetector interface {
	// UnknownCode is called when a request names a code that does not exist.
	UnknownCode(c *core.Call)
	// WrongGuess is called with a code's hash when a public request for it gets an opaque decline.
	WrongGuess(c *core.Call, code uint64)
}

// teamControls enforces allowances and approvals.
type teamControls interface {
	// GiveGoodwill charges amount to a team member's daily goodwill allowance. The returned function
	// refunds it.
	GiveGoodwill(ctx context.Context, c *core.Call, card *tables.CodeView, amount int64, reason string, id core.Identity) (back func(), err error)
	// Deciders counts the team members with the right to approve in a project.
	Deciders(project uint32) int
	// MatchApprovedUpload reports whether a call resubmits an approved file.
	MatchApprovedUpload(c *core.Call, n *core.PendingChange) bool
	// JobBegun is called for every job that a caller starts.
	JobBegun(ctx context.Context, c *core.Call, job string)
}

// mailQueue holds unsent email.
type mailQueue interface {
	// DropMailsTo cancels pending email to an erased customer.
	DropMailsTo(project uint32, customer coupon.ID)
}

// jobRunner runs bulk jobs.
type jobRunner interface {
	// Generation returns the job that generates a campaign's initial codes.
	Generation(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, count int64, req *wire.GenerateRequest) (*catalog.NewJob, error)
	// WakeJobs signals that a job is waiting.
	WakeJobs()
}

// debtLedger tracks points that were spent and then revoked.
type debtLedger interface {
	// Debts lists what was spent of the points and rewards that a journal record reverses.
	Debts(ctx context.Context, g *core.ShardGroup, seq uint64) ([]wire.Debt, error)
	// HasEarnings reports whether a project has had earning rules or rewards. Only those cause debts.
	HasEarnings(project uint32) bool
}

// planStore holds the promotion plans.
type planStore interface {
	// IsStale reports whether a plan can no longer be applied as it was previewed.
	IsStale(v catalog.View, project uint32, id string) bool
	// PriceListOf returns the name of the price list that added a campaign, or "".
	PriceListOf(v catalog.View, m *catalog.Campaign) string
}

// noFeatures is the default for every hook, so that packages can be tested in isolation.
type noFeatures struct{}

func (noFeatures) UnknownCode(*core.Call)                                   {}
func (noFeatures) WrongGuess(*core.Call, uint64)                            {}
func (noFeatures) Deciders(uint32) int                                      { return 0 }
func (noFeatures) MatchApprovedUpload(*core.Call, *core.PendingChange) bool { return false }
func (noFeatures) JobBegun(context.Context, *core.Call, string)             {}
func (noFeatures) DropMailsTo(uint32, coupon.ID)                            {}
func (noFeatures) WakeJobs()                                                {}

func (noFeatures) GiveGoodwill(context.Context, *core.Call, *tables.CodeView, int64, string, core.Identity) (func(), error) {
	return func() {}, nil
}

func (noFeatures) Generation(c *core.Call, _ *catalog.Project, _ *catalog.Campaign, _ int64, _ *wire.GenerateRequest) (*catalog.NewJob, error) {
	return nil, core.Fail(c, wire.KeyNotSupported, "Bulk code generation is not available")
}

func (noFeatures) Debts(context.Context, *core.ShardGroup, uint64) ([]wire.Debt, error) {
	return nil, nil
}

func (noFeatures) HasEarnings(uint32) bool { return false }

func (noFeatures) IsStale(catalog.View, uint32, string) bool { return true }

func (noFeatures) PriceListOf(catalog.View, *catalog.Campaign) string { return "" }
