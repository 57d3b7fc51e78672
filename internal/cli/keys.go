package cli

import (
	"errors"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type keysCmd struct {
	Create keysCreateCmd `cmd:"" help:"Create an API key, or a public key with the CLIENT role. The token is shown only once."`
	Shop   keysShopCmd   `cmd:"" help:"Create an API key for a shop, and print it with the server URL as environment variables."`
	Ls     keysListCmd   `cmd:"" aliases:"list" help:"List API keys."`
	Rotate keysRotateCmd `cmd:"" help:"Add a second token to a key, to rotate it without downtime."`
	Revoke keysRevokeCmd `cmd:"" help:"Revoke a key immediately."`

	EndTokens keysEndTokensCmd `cmd:"" aliases:"revoke-tokens" help:"Revoke all bearer tokens by replacing the signing key. Use this if a data directory or backup has leaked."`
}

type keysCreateCmd struct {
	connection
	Name string `help:"Descriptive name of the key."`
	Role string `help:"Role (${enum}). CHECKOUT can validate, reserve, redeem and roll back; SHOP can also write orders, customers and products. Prefer MANAGEMENT_RESTRICTED to MANAGEMENT, which can create admins." enum:"ADMIN,USER,VIEWER,CHECKOUT,SHOP,CLIENT,MANAGEMENT,MANAGEMENT_RESTRICTED" default:"USER"`
	Key  string `help:"Idempotency key." placeholder:"KEY"`

	Scope   []string `help:"Restrict the key to a scope, such as offers or offers:read. Repeatable. Defaults to everything the role allows." placeholder:"AREA"`
	Network []string `help:"Restrict the key to a network, such as 192.0.2.0/24. Repeatable. Defaults to any network." placeholder:"CIDR"`
	Expires timeFlag `help:"Last valid day (2027-01-31) or expiration time (2027-01-31T12:00:00Z)." placeholder:"TIME"`

	Offline bool   `help:"Create the key directly in a stopped server's data directory, to recover access."`
	ByOps   bool   `help:"Create the key through the ops port, to recover access to a running server or cluster."`
	Ops     string `help:"Ops URL. Defaults to the one in DATA/credentials.json, then http://127.0.0.1:8081." placeholder:"URL" env:"SCRIP_OPS"`

	opsAuth
}

func (c *keysCreateCmd) request() *wire.APIKeyCreate {
	return &wire.APIKeyCreate{Name: c.Name, Role: c.Role, Scopes: wire.ListOrNil(c.Scope), Networks: wire.ListOrNil(c.Network), ExpiresAt: wire.Time(c.Expires)}
}

func (c *keysCreateCmd) Run(a *app) error {
	if c.Offline {
		return c.offline(a)
	}
	if c.ByOps {
		return c.byOps(a)
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	key, err := cl.CreateKey(a.ctx, c.request(), keyOption(c.Key)...)
	if err != nil {
		return err
	}
	return a.showKey(key)
}

type keysRotateCmd struct {
	connection
	ID  string `arg:"" help:"Key ID (key_…)."`
	Key string `help:"Idempotency key." placeholder:"KEY"`
}

func (c *keysRotateCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	key, err := cl.RotateKey(a.ctx, c.ID, keyOption(c.Key)...)
	if err != nil {
		return err
	}
	if err := c.save(a, key); err != nil {
		return errors.Join(a.showKey(key), err) // the token cannot be retrieved later
	}
	return a.showKey(key)
}

// save updates the credentials file if it holds this key, since the next rotation revokes the old
// token.
func (c *keysRotateCmd) save(a *app, key *wire.APIKey) error {
	stored, ok, err := server.UsableCredentials(c.Data)
	if err != nil || !ok || stored.AppID != key.AppID || key.Secret == "" {
		return err
	}
	if c.Server != "" && !isFor(stored, c.Server) {
		a.notef("scrip: %s/%s has a key %s for %s and was not changed", c.Data, server.CredentialsFile, key.AppID, stored.URL)
		return nil
	}
	stored.AppToken = key.Secret
	if err := server.SaveCredentials(c.Data, stored, os.Rename); err != nil {
		return err
	}
	a.notef("scrip: %s/%s has the new token", c.Data, server.CredentialsFile)
	return nil
}

// showKey prints a key, including its one-time-visible token.
func (a *app) showKey(key *wire.APIKey) error {
	return a.show(key, func(t *table) {
		t.field("Id", key.ID)
		t.field("Name", key.Name)
		t.field("Role", key.Role)
		t.field("Scopes", strings.Join(wire.Elements(key.Scopes), " "))
		t.field("Networks", strings.Join(wire.Elements(key.Networks), " "))
		t.field("App id", key.AppID)
		t.field("App token", key.Secret)
		t.field("Expires", key.ExpiresAt)
	})
}

type keysRevokeCmd struct {
	connection
	ID string `arg:"" help:"Key ID (key_…)."`
}

func (c *keysRevokeCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if err := cl.RevokeKey(a.ctx, c.ID); err != nil {
		return err
	}
	return a.show(map[string]string{"revoked": c.ID}, func(t *table) { t.field("Revoked", c.ID) })
}

type keysListCmd struct{ connection }

func (c *keysListCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	keys := []wire.APIKey{}
	read := func(p client.Page) (*wire.List[wire.APIKey], error) { return cl.Keys(a.ctx, p) }
	for key, err := range client.Each(client.Page{Limit: 100}, read) {
		if err != nil {
			return err
		}
		keys = append(keys, key)
	}
	return a.show(keys, func(t *table) {
		t.row("ID", "NAME", "ROLE", "APP ID", "CREATED", "EXPIRES", "REVOKED", "SCOPES", "NETWORKS")
		for _, key := range keys {
			t.row(key.ID, key.Name, key.Role, key.AppID, key.CreatedAt, key.ExpiresAt, key.RevokedAt, strings.Join(wire.Elements(key.Scopes), " "), strings.Join(wire.Elements(key.Networks), " "))
		}
	})
}
