package cli

import (
	"github.com/scrip-engine/scrip/wire"
)

type guessersCmd struct {
	Ls     guessersListCmd   `cmd:"" aliases:"list" help:"List networks, customers and public keys with recent failed code attempts."`
	Forget guessersForgetCmd `cmd:"" aliases:"unblock" help:"Unblock a network, customer or public key."`
}

type guessersListCmd struct{ connection }

func (c *guessersListCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	list, err := cl.Guessers(a.ctx)
	if err != nil {
		return err
	}
	return a.show(list.Data, func(t *table) {
		t.row("ID", "FAILED ATTEMPTS", "SINCE", "BLOCKED UNTIL")
		for _, g := range list.Data {
			t.row(g.ID, g.WrongGuesses, g.Since, g.StoppedUntil)
		}
	})
}

type guessersForgetCmd struct {
	connection
	ID string `arg:"" help:"ID from scrip guessers ls, or any address in the network."`
}

func (c *guessersForgetCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	if err := cl.ForgetGuesser(a.ctx, c.ID); err != nil {
		return err
	}
	return a.show(wire.Guesser{ID: c.ID, Object: "guesser"}, func(t *table) { t.field("Unblocked", c.ID) })
}
