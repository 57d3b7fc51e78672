package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// InviteStaff creates a team member and returns a link for setting their password.
func (c *Client) InviteStaff(ctx context.Context, req *wire.StaffMemberCreate, opts ...Option) (*wire.StaffLink, error) {
	q := writeCall(http.MethodPost, opts)
	q.path = "/staff/v1/members"
	return send[wire.StaffLink](ctx, c, q, req)
}
