package cli

import (
	"github.com/scrip-engine/scrip/wire"
)

type projectsCmd struct {
	Create projectsCreateCmd `cmd:"" help:"Create a project and its first ADMIN key. The key is shown only once."`
	Ls     projectsListCmd   `cmd:"" aliases:"list" help:"List the projects."`
}

type projectsCreateCmd struct {
	connection
	Name          string `arg:"" help:"Project name."`
	Currency      string `help:"Currency. Defaults to that of the first project. Cannot be changed later." placeholder:"CODE"`
	TimeZone      string `help:"Time zone, such as Europe/Budapest. Defaults to UTC." placeholder:"ZONE"`
	CaseSensitive bool   `help:"Make codes case-sensitive. Cannot be changed later."`
	Defaults      string `help:"Defaults for values that a request omits. If omitted, same as the first project." placeholder:"2027-01|voucherify"`
	Key           string `help:"Idempotency key." placeholder:"KEY"`
}

func (c *projectsCreateCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	req := &wire.ManagedProjectPut{Name: c.Name, Currency: c.Currency, CaseSensitiveCodes: wire.Some(c.CaseSensitive), Defaults: c.Defaults}
	if c.TimeZone != "" {
		req.Timezone = wire.Some(c.TimeZone)
	}
	p, err := cl.CreateProject(a.ctx, req, keyOption(c.Key)...)
	if err != nil {
		return err
	}
	return a.show(p, func(t *table) {
		t.field("Id", p.ID)
		t.field("Name", p.Name)
		t.field("Currency", p.Currency)
		t.field("Time zone", p.Timezone)
		t.field("Defaults", p.Defaults)
		if p.ServerSideKey != nil {
			t.field("App id", p.ServerSideKey.AppID)
			t.field("App token", p.ServerSideKey.AppToken)
		}
	})
}

type projectsListCmd struct{ connection }

func (c *projectsListCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	list, err := cl.Projects(a.ctx)
	if err != nil {
		return err
	}
	return a.show(list.Data, func(t *table) {
		t.row("ID", "NAME", "CURRENCY", "TIME ZONE", "CREATED")
		for i := range list.Data {
			p := &list.Data[i]
			t.row(p.ID, p.Name, p.Currency, p.Timezone, p.CreatedAt)
		}
	})
}
