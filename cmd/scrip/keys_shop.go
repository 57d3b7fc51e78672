package main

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
	Name string `help:"Which shop it is for." default:"shop"`
	URL  string `help:"The address of Scrip as the shop reaches it; without it, the one that this command asks." placeholder:"URL"`
}

// shopEnvironment is what a shop needs to ask Scrip, by the names of its variables.
type shopEnvironment struct {
	Server   string `json:"SCRIP_SERVER"`
	AppID    string `json:"SCRIP_APP_ID"`
	AppToken string `json:"SCRIP_APP_TOKEN"`
}

func (c *keysShopCmd) Run(a *app) error {
	if u, err := url.Parse(c.URL); c.URL != "" && (err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" || strings.ContainsAny(c.URL, " '\"`$;&|<>()\\#?")) {
		return usage(fmt.Errorf("--url %q is no address like https://scrip.example.com", c.URL))
	}
	asked, err := c.credentials(a)
	if err != nil {
		return err
	}
	cl, err := c.clientOf(a, asked)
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
	if key.Secret == "" { // the answer to a retry has none
		return fmt.Errorf("the key %s was made, and its token was lost on the way: revoke it, and run this again", key.ID)
	}
	a.say("scrip: the key %s is for the project %s, which counts in %s. Its token is not shown again", key.ID, project.Name, project.Currency)
	if !project.CancelRollsBack {
		a.say("scrip: the connectors give back what a cancelled order has taken. A checkout of your own rolls it back, or you switch on cancel_rolls_back in the settings of the project")
	}
	first, _, _ := strings.Cut(asked.URL, ",")
	env := shopEnvironment{strings.TrimSuffix(cmp.Or(c.URL, first), "/"), key.AppID, key.Secret}
	return a.show(env, func(t *table) {
		t.row("SCRIP_SERVER=" + env.Server)
		t.row("SCRIP_APP_ID=" + env.AppID)
		t.row("SCRIP_APP_TOKEN=" + env.AppToken)
	})
}
