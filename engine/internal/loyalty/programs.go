package loyalty

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// A loyalty program is a campaign of loyalty cards, and its members are those cards. These methods
// wrap the campaign and voucher operations with type checks.

// CreateLoyaltyProgram creates a campaign of loyalty cards.
func (ly *Loyalty) CreateLoyaltyProgram(ctx context.Context, c core.Call, req *wire.CampaignCreate) (*wire.Campaign, error) {
	program := *req
	if program.CampaignType = cmp.Or(req.CampaignType, wire.CampaignLoyaltyProgram); program.CampaignType != wire.CampaignLoyaltyProgram {
		return nil, core.Field(&c, wire.KeyInvalidCampaignParams, "campaign_type", "must be "+wire.CampaignLoyaltyProgram+" or omitted")
	}
	if req.Voucher != nil && req.Voucher.Type == "" {
		card := *req.Voucher
		card.Type, program.Voucher = wire.VoucherLoyalty, &card
	}
	return ly.campaigns.CreateCampaign(ctx, c, &program)
}

// LoyaltyProgram reads a program by name or id.
func (ly *Loyalty) LoyaltyProgram(ctx context.Context, c core.Call, ref string) (*wire.Campaign, error) {
	program, err := ly.vouchers.FindProgram(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ly.render.Campaign(ly.core.Catalog.View(), program), nil
}

// UpdateLoyaltyProgram is UpdateCampaign for a program.
func (ly *Loyalty) UpdateLoyaltyProgram(ctx context.Context, c core.Call, ref string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	if _, err := ly.vouchers.FindProgram(ctx, &c, ref, core.RoleUser); err != nil {
		return nil, err
	}
	return ly.campaigns.UpdateCampaign(ctx, c, ref, req)
}

// DeleteLoyaltyProgram is DeleteCampaign for a program.
func (ly *Loyalty) DeleteLoyaltyProgram(ctx context.Context, c core.Call, ref string) (*wire.Accepted, error) {
	if _, err := ly.vouchers.FindProgram(ctx, &c, ref, core.RoleUser); err != nil {
		return nil, err
	}
	return ly.campaigns.DeleteCampaign(ctx, c, ref)
}

// Member reads a card by its code or id. program is the campaign that it must be of, or "".
func (ly *Loyalty) Member(ctx context.Context, c core.Call, program, ref string) (*wire.Voucher, error) {
	if _, err := ly.vouchers.FindMember(ctx, &c, program, ref); err != nil {
		return nil, err
	}
	return ly.vouchers.Voucher(ctx, c, ref)
}

// Members lists the cards of a program.
func (ly *Loyalty) Members(ctx context.Context, c core.Call, program string, q queries.VoucherQuery) (*wire.List[wire.Voucher], error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	q.Campaign = found.ID
	return ly.vouchers.Vouchers(ctx, c, q)
}

// AddMember assigns a customer the requested loyalty card, or an available one.
func (ly *Loyalty) AddMember(ctx context.Context, c core.Call, program string, req *wire.PublicationCreate) (*wire.Voucher, error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	join := *req
	join.Campaign = nil
	if req.Voucher != nil && req.Voucher.Code != "" {
		if _, err := ly.vouchers.FindMember(ctx, &c, found.ID, req.Voucher.Code); err != nil {
			return nil, err
		}
	} else {
		join.Campaign = &wire.PublishedCampaign{ID: found.ID}
	}
	out, err := ly.publications.PublishTo(ctx, &publications.Request{Call: &c, Req: &join, Joins: found.Voucher.GiftAmount == 0 && found.Type == wire.CampaignAutoUpdate})
	if err != nil {
		return nil, err
	}
	return ly.vouchers.Voucher(ctx, c, out.VouchersID[0])
}

// ChangePoints credits or debits a card's points.
func (ly *Loyalty) ChangePoints(ctx context.Context, c core.Call, program, ref string, req *wire.PointsChange) (*wire.PointsChanged, error) {
	l, err := ly.vouchers.FindMember(ctx, &c, program, ref)
	if err != nil {
		return nil, err
	}
	if n, ok := req.Points.Get(); !ok || n == 0 {
		return nil, core.Field(&c, wire.KeyInvalidAddBalanceParams, "points", "is required and must not be 0")
	}
	done, err := ly.vouchers.ChangeBalanceUntil(ctx, c, ly.domain.VoucherID(l.View.Slot, l.View.Ordinal),
		&wire.BalanceChange{Amount: req.Points, SourceID: req.SourceID, Reason: req.Reason}, req)
	if err != nil {
		return nil, err
	}
	return &wire.PointsChanged{Points: done.Amount, Total: done.Total, Balance: done.Balance, Type: done.Type, Object: done.Object,
		OperationType: done.OperationType, RelatedObject: done.RelatedObject, Replayed: done.Replayed}, nil
}

// MemberTransactions lists the ledger of a card.
func (ly *Loyalty) MemberTransactions(ctx context.Context, c core.Call, program, ref string, p queries.Page) (*wire.List[wire.Transaction], error) {
	if _, err := ly.vouchers.FindMember(ctx, &c, program, ref); err != nil {
		return nil, err
	}
	return ly.vouchers.Transactions(ctx, c, ref, p)
}

// MemberActivity lists a card's events.
func (ly *Loyalty) MemberActivity(ctx context.Context, c core.Call, program, ref string, p queries.Page) (*wire.List[wire.Event], error) {
	if _, err := ly.vouchers.FindMember(ctx, &c, program, ref); err != nil {
		return nil, err
	}
	out, err := ly.reports.MemberActivity(ctx, c, ref, p)
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}

// ProgramTransactions lists the combined ledger of a program's cards. Opening balances from bulk
// imports appear in each card's own ledger.
func (ly *Loyalty) ProgramTransactions(ctx context.Context, c core.Call, program string, p queries.Page) (*wire.List[wire.Transaction], error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ly.vouchers.LedgersOf(ctx, &c, found, p)
}
