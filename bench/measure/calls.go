package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	partCalls = "calls"

	serverPlain     = "one code"
	serverContainer = "one code, TLS, no io_uring"
	serverUnit      = "three lines, baseline"
	serverBrowsed   = "browsing"
	serverSales     = "retailer with sales"
)

// callsCommand measures the cost of each call that a shop makes, over 64 connections. Its unit is the CPU
// time of a three-line redemption on the baseline in the same round. It also measures redemptions from 8
// connections while 64 browse, and the live heap with 10,000 promotions.
func callsCommand(ctx context.Context, args []string) (err error) {
	c := callCosts{promotions: [2]int{1000, shopload.PromotionsMax}}
	f := flag.NewFlagSet(partCalls, flag.ContinueOnError)
	f.StringVar(&c.baseline, "baseline", "", "the binary whose three-line redemption is the unit; defaults to -scrip")
	f.Float64Var(&c.scale, "scale", 1, "fraction of the reference retailer's full size; -quick uses the smallest")
	if err := c.parse(f, args, 5000); err != nil {
		return err
	}
	if c.quick {
		c.scale = retailer.ScaleMin
	}
	defer func() { err = errors.Join(err, c.close()) }()

	if err := c.prepare(ctx); err != nil {
		return err
	}
	if err := c.takeTurns(ctx); err != nil {
		return err
	}

	text := c.head(ctx, commandLine("make bench-calls", args), "median (min–max)") + c.costTable() + c.browsingTable() + c.memory
	return c.publish(c.results, partCalls, text, nil, nil)
}

type callCosts struct {
	callsRun
	baseline   string
	scale      float64 // of the retailer
	promotions [2]int  // browsing uses the first number, and memory the second
	memory     string  // a table
}

func promotionsName(n int) string { return thousands(float64(n)) + " promotions" }

// prepare starts the servers that -only selects. The unit's turn is in the middle of a round.
func (c *callCosts) prepare(ctx context.Context) error {
	few, many := c.promotions[0], c.promotions[1]

	for _, server := range []struct {
		name  string
		start func() error
	}{
		{serverContainer, func() error { return c.startCheckout(ctx, containerSystem(serverContainer, c.binary)) }},
		{serverPlain, func() error { return c.startCheckout(ctx, scripSystem(serverPlain, c.binary)) }},
		{serverUnit, func() error { return c.startUnit(ctx) }},
		{promotionsName(few), func() error { return c.startPromotions(ctx, few) }},
		{promotionsName(many), func() error { return c.startPromotions(ctx, many) }},
		{serverSales, func() error { return c.startSales(ctx) }},
		{serverBrowsed, func() error { return c.startBrowsing(ctx, few) }},
	} {
		if server.name != serverUnit && !strings.Contains(server.name, c.only) {
			continue
		}

		logf("starting: %s", server.name)
		if err := server.start(); err != nil {
			return err
		}
	}

	if len(c.turns) == 1 {
		return fmt.Errorf("-only: no workload name contains %q", c.only)
	}

	return nil
}

// containerSystem serves TLS without io_uring, which containers block by default.
func containerSystem(name, binary string) system {
	return system{name, func(ctx context.Context, t *target, w *workload, dir string) error {
		addr, err := freeAddress()
		if err != nil {
			return err
		}

		flags, config, err := tlsFlags(dir, addr)
		if err != nil {
			return err
		}

		err = scripSystem(name, binary, append(flags, noIOUring)...).start(ctx, t, w, dir)
		t.addr, t.tls = addr, config

		return err
	}}
}

func (c *callCosts) startUnit(ctx context.Context) error {
	t, err := c.start(ctx, scripSystem(serverUnit, cmp.Or(c.baseline, c.binary)))
	if err != nil {
		return err
	}

	c.turns = append(c.turns, func(ctx context.Context, load visitLoad) error {
		load.shop = threeLineShop()
		load.visits *= 4 // every ratio depends on it

		_, err := c.measureEach(ctx, serverUnit, t, load, shopload.RedeemCart)
		return err
	})

	return nil
}

func (c *callCosts) startPromotions(ctx context.Context, promotions int) error {
	name, shop := promotionsName(promotions), newShop(c.carts, promotions)
	t, err := c.startWithPromotions(ctx, name, shop)
	if err != nil {
		return err
	}

	c.notes = append(c.notes, shop.String())
	c.turns = append(c.turns, func(ctx context.Context, load visitLoad) error {
		load.shop = shop

		_, err := c.measureEach(ctx, name, t, load, shopload.Price, shopload.Qualify, shopload.RedeemCart)
		return err
	})

	if promotions == c.promotions[1] {
		c.memory, err = t.memoryTable(ctx, shop)
	}

	return err
}

func (c *callCosts) costTable() string {
	unit := c.series(serverUnit, shopload.RedeemCart.String()).Rounds

	text := "| workload | call | units | CPU µs | response KB |\n| --- | --- | ---: | ---: | ---: |\n"
	for _, s := range c.results {
		if s.System != serverBrowsed {
			text += fmt.Sprintf("| %s | %s | %s | %s | %.1f |\n", s.System, s.Workload,
				ratioText(s.Rounds, unit, roundCPU), figureText(s.Rounds, roundCPU), s.Rounds[0].Response/1000)
		}
	}

	return text
}
