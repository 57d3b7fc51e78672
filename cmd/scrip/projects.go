package main

import "github.com/scrip-engine/scrip/wire"

type projectsCmd struct {
	Create projectsCreateCmd `cmd:"" help:"Make a project, with its first ADMIN key. The key is printed once."`
	Ls     projectsListCmd   `cmd:"" help:"List the projects."`
}

type projectsCreateCmd struct {
	connection
	Name          string `arg:"" help:"Its name."`
	Currency      string `help:"Of its amounts; without it, that of the first project. Fixed for ever." placeholder:"CODE"`
	TimeZone      string `help:"By whose clocks its days begin and end, as Europe/Budapest; UTC without it." placeholder:"ZONE"`
	CaseSensitive bool   `help:"Codes differ by case. Fixed for ever."`
	Defaults      string `help:"Whose defaults hold in it: scrip or voucherify; without it, those of the first project." placeholder:"scrip|voucherify"`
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
