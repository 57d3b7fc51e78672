package main

import (
	"context"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/retailer"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// startSales builds the retailer with its simple promotions as sales, and prices its pages and carts.
func (c *callCosts) startSales(ctx context.Context) error {
	r, err := retailer.New(retailer.Config{Seed: cartSeed, Scale: c.scale, SalePrices: true})
	if err != nil {
		return err
	}

	t, err := c.start(ctx, scripSystem(serverSales, c.binary))
	if err != nil {
		return err
	}

	api, err := retailer.NewClient(client.Config{URL: t.nodes[0].url, AppID: appID, AppToken: appToken})
	if err != nil {
		return err
	}
	defer api.Close()

	if _, err := r.Build(ctx, api, logf); err != nil {
		return err
	}

	t.code = r.SharedCode()
	pages, carts := r.Pages(), r.Shop()

	c.notes = append(c.notes, r.String())
	c.turns = append(c.turns, func(ctx context.Context, load visitLoad) error {
		load.shop, load.connections = pages, retailerConnections
		if _, err := c.measureEach(ctx, serverSales, t, load, shopload.PricePage); err != nil {
			return err
		}

		load.shop = carts
		_, err := c.measureEach(ctx, serverSales, t, load, shopload.Price)

		return err
	})

	_, err = t.usageWhenIdle(ctx)

	return err
}
