package main

import (
	"errors"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type keysCmd struct {
	Create keysCreateCmd `cmd:"" help:"Make a server key, or with the role CLIENT a public key. Its token is printed once."`
	Shop   keysShopCmd   `cmd:"" help:"Make a key for a shop, and print it with the address, to paste into the environment of the shop."`
	Ls     keysListCmd   `cmd:"" help:"List the keys."`
	Rotate keysRotateCmd `cmd:"" help:"Give a key a second token beside the first, to change over without a gap."`
	Revoke keysRevokeCmd `cmd:"" help:"End a key at once."`

	EndTokens keysEndTokensCmd `cmd:"" help:"End every bearer token at once: another key signs them from now on. For after a leak of the data directory or a backup."`
}

type keysCreateCmd struct {
	connection
	Name string `help:"What the key is for."`
	Role string `help:"What it may do (${enum}). CHECKOUT validates, reserves, redeems and gives back; SHOP also writes orders, customers and products." enum:"ADMIN,USER,VIEWER,CHECKOUT,SHOP,CLIENT,MANAGEMENT" default:"USER"`
	Key  string `help:"Idempotency key." placeholder:"KEY"`

	Scope   []string `help:"An area that the key is for, as offers, or offers:read; may be given several times. Without it, all that the role may do." placeholder:"AREA"`
	Network []string `help:"A network that it opens from, as 192.0.2.0/24; may be given several times. Without it, everywhere." placeholder:"CIDR"`
	Expires when     `help:"Its last day, as 2027-01-31, or when it ends by itself, as 2027-01-31T12:00:00Z." placeholder:"TIME"`

	Offline bool   `help:"Make it in the data directory itself, whose server is stopped: the way in where no key opens it."`
	ByOps   bool   `help:"Ask the server at its ops address: the same way in while it runs, and for the nodes of a cluster."`
	Ops     string `help:"That address; without it, the one in DATA/credentials.json, else http://127.0.0.1:8081." placeholder:"URL" env:"SCRIP_OPS"`

	opsProof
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
	ID  string `arg:"" help:"The key's id, key_…"`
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
	if err := c.keep(a, key); err != nil {
		return errors.Join(a.showKey(key), err) // nobody can read it again
	}
	return a.showKey(key)
}

// keep writes the new token where the other verbs read that of the same key: the next
// rotation ends the one that is there.
func (c *keysRotateCmd) keep(a *app, key *wire.APIKey) error {
	kept, ok, err := usableCredentials(c.Data)
	if err != nil || !ok || kept.AppID != key.AppID || key.Secret == "" {
		return err
	}
	if c.Server != "" && !kept.isFor(c.Server) {
		a.say("scrip: %s/%s has a key %s for %s, and is left as it is", c.Data, credentialsFile, key.AppID, kept.URL)
		return nil
	}
	kept.AppToken = key.Secret
	if err := saveCredentials(c.Data, kept, os.Rename); err != nil {
		return err
	}
	a.say("scrip: %s/%s has the new token", c.Data, credentialsFile)
	return nil
}

// showKey prints a key with its token, which nobody can read again.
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
	ID string `arg:"" help:"The key's id, key_…"`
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
