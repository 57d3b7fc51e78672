package cli

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

type keysShopCmd struct {
	connection
	Name string `help:"Name of the shop." default:"shop"`
	URL  string `help:"URL at which the shop reaches Scrip. Defaults to the URL that this command uses." placeholder:"URL"`
}

// shopEnvironment holds the environment variables a shop integration needs.
type shopEnvironment struct {
	Server   string `json:"SCRIP_SERVER"`
	AppID    string `json:"SCRIP_APP_ID"`
	AppToken string `json:"SCRIP_APP_TOKEN"`
}

func (c *keysShopCmd) Run(a *app) error {
	if u, err := url.Parse(c.URL); c.URL != "" && (err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" || strings.ContainsAny(c.URL, " '\"`$;&|<>()\\#?")) {
		return usage(fmt.Errorf("--url %q is not a URL such as https://scrip.example.com", c.URL))
	}
	credentials, err := c.credentials(a)
	if err != nil {
		return err
	}
	cl, err := c.clientOf(a, credentials)
	if err != nil {
		return err
	}
	defer cl.Close()
	project, err := cl.Project(a.ctx)
	if err != nil {
		return err
	}
	key, err := cl.CreateKey(a.ctx, &wire.APIKeyCreate{Name: c.Name, Role: engine.RoleShop})
	if err != nil {
		return err
	}
	if key.Secret == "" { // replayed responses omit it
		return fmt.Errorf("the key %s was created, but its token was lost in transit: revoke it and rerun this command", key.ID)
	}
	a.notef("scrip: the key %s is for the project %s, whose currency is %s. Its token will not be shown again", key.ID, project.Name, project.Currency)
	first, _, _ := strings.Cut(credentials.URL, ",")
	env := shopEnvironment{strings.TrimSuffix(cmp.Or(c.URL, first), "/"), key.AppID, key.Secret}
	return a.show(env, func(t *table) {
		t.row("SCRIP_SERVER=" + env.Server)
		t.row("SCRIP_APP_ID=" + env.AppID)
		t.row("SCRIP_APP_TOKEN=" + env.AppToken)
	})
}
