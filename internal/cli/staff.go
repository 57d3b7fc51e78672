package cli

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"

	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type staffCmd struct {
	Link staffLinkCmd `cmd:"" help:"Print a password reset link for a team member, or add an owner with --new."`
}

type staffLinkCmd struct {
	opsConnection
	Email string `arg:"" help:"Team member's email address."`
	New   bool   `help:"Create an owner with this address."`
}

func (c *staffLinkCmd) Run(a *app) error {
	var link wire.StaffLink
	query := url.Values{"email": {c.Email}, "new": {strconv.FormatBool(c.New)}}
	if err := c.call(a.ctx, http.MethodPost, "/staff-link", query, &link); err != nil {
		return err
	}
	local, _, err := server.ReadCredentials(c.Data)
	if err != nil {
		return err
	}
	address := server.WelcomeAddress(cmp.Or(local.URL, defaultURL), link.Token)
	return a.show(map[string]any{"url": address, "expires_at": link.ExpiresAt, "role": link.Member.Role}, func(t *table) {
		t.field("Link", address)
		t.field("Valid until", link.ExpiresAt)
		t.field("Role", link.Member.Role)
	})
}
