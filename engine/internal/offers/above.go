package offers

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Above is what offers ask of the parts that stand on them. Without these nobody guesses, no mail is dropped, no
// job makes codes, and goodwill has no limit of its own.
type Above struct {
	// UnknownCode is told that a caller asked for a code which does not exist.
	UnknownCode func(c *core.Call)
	// WrongGuess is told that a page asked for a code that it is told nothing of. code is the code's hash.
	WrongGuess func(c *core.Call, code uint64)
	// Goodwill takes what is given from what somebody of the team may give today. back gives it back.
	Goodwill func(ctx context.Context, c *core.Call, card *shard.CodeView, amount int64, reason string, id core.Identity) (back func(), err error)
	// DropMailsTo ends the mails to a customer who is erased.
	DropMailsTo func(project uint32, customer coupon.ID)
	// Generation is the job that makes the first codes of a campaign.
	Generation func(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, count int64, req *wire.GenerateRequest) (*catalog.NewJob, error)
	// WakeJobs says that there is a job.
	WakeJobs func()
	// SellsCards is told before a product of a project becomes a gift card: from then on its orders are looked at.
	SellsCards func(ctx context.Context, project uint32) error
	// EndCards ends the cards that an order has sold and does not pay for any more, at once.
	EndCards func(ctx context.Context, o *ShopOrder) error
	// SpentOfCards is how much their holders have spent of some of the cards that an order has sold, by their places in the list.
	SpentOfCards func(o *ShopOrder, cards []shard.SoldCard, which []int) (int64, error)
	// RefundsCanceledCard reports whether a rollback put money on a card whose sale was cancelled.
	RefundsCanceledCard func(rollback *shard.Record) (bool, error)
	// Debts lists what was spent of the points and rewards that a journal record reverses.
	Debts func(ctx context.Context, g *core.ShardGroup, seq uint64) ([]wire.Debt, error)
	// Deciders counts the people who can release.
	Deciders func() int
	// SentAgain reports a call that brings a file which was released, and JobBegun is told of every job that a caller begins.
	SentAgain func(c *core.Call, n *core.Need) bool
	JobBegun  func(ctx context.Context, c *core.Call, job string)
}

// noteUnknown says so where err is about a code that does not exist.
func (a *Above) noteUnknown(c *core.Call, err *wire.Error) {
	if err.Key == wire.KeyNotFound && err.ResourceType == "voucher" {
		a.UnknownCode(c)
	}
}
