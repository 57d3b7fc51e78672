package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// Referral programs are campaigns, and their codes are vouchers. Where a method takes a program and a
// code, the program may be "".

func referralPath(program, codeOrID string, rest ...string) []string {
	path := memberPath(program, codeOrID, rest...)
	path[0] = "referrals"
	return path
}

// ReferralHolders lists a referral code's referrer and referees.
func (c *Client) ReferralHolders(ctx context.Context, program, codeOrID string, p Page) (*wire.List[wire.ReferralHolder], error) {
	return get[wire.List[wire.ReferralHolder]](ctx, c, readCall(referralPath(program, codeOrID, "holders")...).withQuery(p.values()))
}

// AddReferees records customers as referred by a code. Options: Key.
func (c *Client) AddReferees(ctx context.Context, program, codeOrID string, req *wire.ReferralHoldersAdd, opts ...Option) (*wire.ReferralHoldersAdded, error) {
	return send[wire.ReferralHoldersAdded](ctx, c, writeCall(http.MethodPost, opts, referralPath(program, codeOrID, "holders")...), req)
}

// RemoveReferee removes a referee from a referral code.
func (c *Client) RemoveReferee(ctx context.Context, program, codeOrID, holderID string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, referralPath(program, codeOrID, "holders", holderID)...), nil)
}
