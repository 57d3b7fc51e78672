package domain

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Hooks holds callbacks into the packages that depend on offers. The defaults detect no guessing,
// cancel no email, generate no codes and do not limit goodwill.
type Hooks struct {
	// UnknownCode is called when a request names a code that does not exist.
	UnknownCode func(c *core.Call)
	// WrongGuess is called with a code's hash when a public request for it gets an opaque decline.
	WrongGuess func(c *core.Call, code uint64)
	// Goodwill charges amount to a team member's daily goodwill allowance. The returned function
	// refunds it.
	Goodwill func(ctx context.Context, c *core.Call, card *shard.CodeView, amount int64, reason string, id core.Identity) (back func(), err error)
	// DropMailsTo cancels pending email to an erased customer.
	DropMailsTo func(project uint32, customer coupon.ID)
	// Generation returns the job that generates a campaign's initial codes.
	Generation func(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, count int64, req *wire.GenerateRequest) (*catalog.NewJob, error)
	// WakeJobs signals that a job is waiting.
	WakeJobs func()
	// SellsCards is called before a product becomes a gift card, to start watching the project's
	// orders.
	SellsCards func(ctx context.Context, project uint32) error
	// RefundsCanceledCard reports whether a rollback put money on a card whose sale was cancelled.
	RefundsCanceledCard func(rollback *shard.Record) (bool, error)
	// Debts lists what was spent of the points and rewards that a journal record reverses.
	Debts func(ctx context.Context, g *core.ShardGroup, seq uint64) ([]wire.Debt, error)
	// Deciders counts the team members with the right to approve.
	Deciders func() int
	// SentAgain reports whether a call resubmits an approved file. JobBegun is called for every job
	// that a caller starts.
	SentAgain func(c *core.Call, n *core.PendingChange) bool
	JobBegun  func(ctx context.Context, c *core.Call, job string)
}

func (a *Hooks) ReportUnknownCode(c *core.Call, err *wire.Error) {
	if err.Key == wire.KeyNotFound && err.ResourceType == "voucher" {
		a.UnknownCode(c)
	}
}

var defaultHooks = Hooks{
	UnknownCode: func(*core.Call) {},
	Deciders:    func() int { return 0 },
	SentAgain:   func(*core.Call, *core.PendingChange) bool { return false },
	JobBegun:    func(context.Context, *core.Call, string) {},
	WrongGuess:  func(*core.Call, uint64) {},
	Goodwill: func(context.Context, *core.Call, *shard.CodeView, int64, string, core.Identity) (func(), error) {
		return func() {}, nil
	},
	DropMailsTo: func(uint32, coupon.ID) {},
	Generation: func(c *core.Call, _ *catalog.Project, _ *catalog.Campaign, _ int64, _ *wire.GenerateRequest) (*catalog.NewJob, error) {
		return nil, core.Fail(c, wire.KeyNotSupported, "Bulk code generation is not available")
	},
	WakeJobs:   func() {},
	SellsCards: func(context.Context, uint32) error { return nil },

	RefundsCanceledCard: func(*shard.Record) (bool, error) { return false, nil },
	Debts:               func(context.Context, *core.ShardGroup, uint64) ([]wire.Debt, error) { return nil, nil },
}
