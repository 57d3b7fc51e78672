package bench

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/wire"
)

// Admin is the API used for setup and audits. It is safe for concurrent use.
type Admin interface {
	// CreateCampaign creates a campaign.
	CreateCampaign(ctx context.Context, req *wire.CampaignCreate) error
	// Import imports codes from a CSV file and waits for completion.
	Import(ctx context.Context, campaign string, csv io.Reader) (*wire.AsyncResult, error)
	// Generate generates codes and waits for completion.
	Generate(ctx context.Context, campaign string, count int64) (*wire.AsyncResult, error)
	// Voucher reads a code, linearizably.
	Voucher(ctx context.Context, code string) (*wire.Voucher, error)
	// Uses lists one page of a campaign's redemptions and rollbacks. The cursor is empty for the
	// first page, and next is empty after the last.
	Uses(ctx context.Context, campaign, cursor string, each func(Listed)) (next string, err error)
	// Count returns the number of indexed redemptions in a campaign.
	Count(ctx context.Context, campaign string) (int64, error)
	// CountCodes returns the number of indexed codes in a campaign. SomeCode returns one of them.
	CountCodes(ctx context.Context, campaign string) (int64, error)
	SomeCode(ctx context.Context, campaign string) (string, error)
	// Redeem redeems with an idempotency key.
	Redeem(ctx context.Context, key string, req *wire.RedeemRequest) (*wire.Redemption, error)
	// Rollback rolls back a redemption with an idempotency key.
	Rollback(ctx context.Context, key, id string) error
}

// Listed is an element of a list of redemptions.
type Listed struct {
	ID   string
	Code string
	// Rollback marks a rollback of the redemption Of.
	Rollback bool
	Of       string
	// Status is SUCCEEDED or ROLLED_BACK.
	Status string
	Amount int64

	discount int64
}

const listPageSize = 100
