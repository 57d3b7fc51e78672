package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// Loyalty programs are campaigns, and their members are vouchers: the methods of both work with
// them, too. Where a method takes a program and a member, the program may be "".

// CreateLoyaltyProgram creates a campaign of loyalty cards. Options: Key.
func (c *Client) CreateLoyaltyProgram(ctx context.Context, req *wire.CampaignCreate, opts ...Option) (*wire.Campaign, error) {
	return send[wire.Campaign](ctx, c, writeCall(http.MethodPost, opts, "loyalties"), req)
}

// LoyaltyProgram reads a program by name or id.
func (c *Client) LoyaltyProgram(ctx context.Context, nameOrID string) (*wire.Campaign, error) {
	return get[wire.Campaign](ctx, c, readCall("loyalties", nameOrID))
}

// LoyaltyPrograms lists programs.
func (c *Client) LoyaltyPrograms(ctx context.Context, p Page) (*wire.List[wire.Campaign], error) {
	return get[wire.List[wire.Campaign]](ctx, c, readCall("loyalties").withQuery(p.values()))
}

// UpdateLoyaltyProgram changes the fields that are set; wire.Cleared clears one.
func (c *Client) UpdateLoyaltyProgram(ctx context.Context, nameOrID string, req *wire.CampaignUpdate) (*wire.Campaign, error) {
	return send[wire.Campaign](ctx, c, writeCall(http.MethodPut, nil, "loyalties", nameOrID), req)
}

// DeleteLoyaltyProgram deletes a program and its cards with a job.
func (c *Client) DeleteLoyaltyProgram(ctx context.Context, nameOrID string) (*wire.Accepted, error) {
	return send[wire.Accepted](ctx, c, writeCall(http.MethodDelete, nil, "loyalties", nameOrID), nil)
}

// ProgramTransactions lists the combined ledger of a program's cards.
func (c *Client) ProgramTransactions(ctx context.Context, program string, p Page) (*wire.List[wire.Transaction], error) {
	return get[wire.List[wire.Transaction]](ctx, c, readCall("loyalties", program, "transactions").withQuery(p.values()))
}

// Members lists the cards of a program.
func (c *Client) Members(ctx context.Context, program string, p Page) (*wire.List[wire.Voucher], error) {
	return get[wire.List[wire.Voucher]](ctx, c, readCall("loyalties", program, "members").withQuery(p.values()))
}

// AddMember assigns a loyalty card to a customer. Options: Key.
func (c *Client) AddMember(ctx context.Context, program string, req *wire.PublicationCreate, opts ...Option) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, writeCall(http.MethodPost, opts, "loyalties", program, "members"), req)
}

func memberPath(program, codeOrID string, rest ...string) []string {
	path := []string{"loyalties"}
	if program != "" {
		path = append(path, program)
	}
	return append(append(path, "members", codeOrID), rest...)
}

// Member reads a card by its code or id.
func (c *Client) Member(ctx context.Context, program, codeOrID string) (*wire.Voucher, error) {
	return get[wire.Voucher](ctx, c, readCall(memberPath(program, codeOrID)...))
}

// ChangePoints credits a card, or debits it if Points is negative. Options: Key.
func (c *Client) ChangePoints(ctx context.Context, program, codeOrID string, req *wire.PointsChange, opts ...Option) (*wire.PointsChanged, error) {
	return send[wire.PointsChanged](ctx, c, writeCall(http.MethodPost, opts, memberPath(program, codeOrID, "balance")...), req)
}

// MemberTransactions lists the ledger of a card.
func (c *Client) MemberTransactions(ctx context.Context, program, codeOrID string, p Page) (*wire.List[wire.Transaction], error) {
	return get[wire.List[wire.Transaction]](ctx, c, readCall(memberPath(program, codeOrID, "transactions")...).withQuery(p.values()))
}

// MemberActivity lists everything that happened to a card.
func (c *Client) MemberActivity(ctx context.Context, program, codeOrID string, p Page) (*wire.List[wire.Event], error) {
	return get[wire.List[wire.Event]](ctx, c, readCall(memberPath(program, codeOrID, "activity")...).withQuery(p.values()))
}

// ExportPoints exports the ledger of a card, or with codeOrID "" of all cards of a program.
// Options: Key.
func (c *Client) ExportPoints(ctx context.Context, program, codeOrID string, req *wire.ExportCreate, opts ...Option) (*wire.Export, error) {
	path := []string{"loyalties", program}
	if codeOrID != "" {
		path = memberPath(program, codeOrID)
	}
	return send[wire.Export](ctx, c, writeCall(http.MethodPost, opts, append(path, "transactions", "export")...), req)
}

// PointsExpiration lists a card's point expirations, earliest first.
func (c *Client) PointsExpiration(ctx context.Context, program, codeOrID string, p Page) (*wire.List[wire.PointsBucket], error) {
	return get[wire.List[wire.PointsBucket]](ctx, c, readCall(memberPath(program, codeOrID, "points-expiration")...).withQuery(p.values()))
}

// ExportPointsExpiration exports a program's past and future point expirations. Options: Key.
func (c *Client) ExportPointsExpiration(ctx context.Context, program string, req *wire.ExportCreate, opts ...Option) (*wire.Export, error) {
	return send[wire.Export](ctx, c, writeCall(http.MethodPost, opts, "loyalties", program, "points-expiration", "export"), req)
}

// PendingPoints lists a card's pending points, or the whole program's if codeOrID is "".
func (c *Client) PendingPoints(ctx context.Context, program, codeOrID string, p Page) (*wire.List[wire.PendingPoints], error) {
	path := []string{"loyalties", program, "pending-points"}
	if codeOrID != "" {
		path = memberPath(program, codeOrID, "pending-points")
	}
	return get[wire.List[wire.PendingPoints]](ctx, c, readCall(path...).withQuery(p.values()))
}

// ActivatePendingPoints credits pending points immediately. Options: Key.
func (c *Client) ActivatePendingPoints(ctx context.Context, codeOrID, id string, opts ...Option) (*wire.PointsChanged, error) {
	return send[wire.PointsChanged](ctx, c, writeCall(http.MethodPost, opts, memberPath("", codeOrID, "pending-points", id, "activate")...), nil)
}

// CancelPendingPoints cancels pending points. Options: Key.
func (c *Client) CancelPendingPoints(ctx context.Context, codeOrID, id string, opts ...Option) (*wire.PointsChanged, error) {
	return send[wire.PointsChanged](ctx, c, writeCall(http.MethodPost, opts, memberPath("", codeOrID, "pending-points", id, "cancel")...), nil)
}

// ChangePendingPoints adjusts pending points by a signed amount. Options: Key.
func (c *Client) ChangePendingPoints(ctx context.Context, codeOrID, id string, points int64, opts ...Option) (*wire.PointsChanged, error) {
	return send[wire.PointsChanged](ctx, c, writeCall(http.MethodPost, opts, memberPath("", codeOrID, "pending-points", id, "balance")...), &wire.PendingChange{Points: wire.Some(points)})
}
