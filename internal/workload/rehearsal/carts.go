package rehearsal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// cartBytesMax bounds the carts of a file in memory. The crowd repeats those that fit.
	cartBytesMax = 256 << 20

	generatedCarts = 1000
	// saleProductsMax bounds the sale's products in generated carts.
	saleProductsMax = 500
	otherLinesMax   = 4
	quantityMax     = 3
	// assumedPrice, in minor units, is that of a product without one in the catalog.
	assumedPrice = 5000
)

var errEnoughCarts = errors.New("enough carts")

func (c *Crowd) readCarts(ctx context.Context, api *client.Client, cfg Config) error {
	if cfg.OrdersFile == "" {
		return c.generateCarts(ctx, api, cfg.Seed)
	}

	if err := c.readOrders(cfg); err != nil {
		return fmt.Errorf("orders file %s: %w", cfg.OrdersFile, err)
	}

	return nil
}

// readOrders takes the lines of each order, with their own products and prices.
func (c *Crowd) readOrders(cfg Config) error {
	var (
		size, skipped int
		firstProblem  string
	)

	err := shopload.EachMappedOrder(cfg.OrdersFile, cfg.OrdersMap, c.Currency, func(o *orders.Order) error {
		if o.Bad != "" || o.TooLong || len(o.Items) == 0 {
			skipped++
			firstProblem = cmp.Or(firstProblem, o.Bad, fmt.Sprintf("line %d: the order needs 1 to %d line items", o.Line, wire.OrderItemsMax))

			return nil
		}

		cart := string(wire.AppendItems(nil, o.Items))
		c.carts, size = append(c.carts, cart), size+len(cart)

		if size > cartBytesMax || len(c.carts) == len(c.Visits) {
			return errEnoughCarts
		}

		return nil
	})

	switch {
	case err != nil && !errors.Is(err, errEnoughCarts):
		return err
	case len(c.carts) == 0:
		return shopload.NoValidOrders(firstProblem)
	case skipped > 0:
		c.note("orders skipped: %d; the first at %s", skipped, firstProblem)
	}

	c.note("the shoppers take turns with %d carts of the file", len(c.carts))

	return nil
}

// generateCarts gives each cart the products of one of the sale's offers, and some others of the catalog.
func (c *Crowd) generateCarts(ctx context.Context, api *client.Client, seed uint64) error {
	rng := rand.New(rand.NewPCG(seed, 3))

	wanted, err := c.saleProducts(ctx, api, rng)
	if err != nil {
		return err
	}

	others, err := catalogLines(ctx, api)
	if err != nil {
		return err
	}

	for range generatedCarts {
		var lines []wire.OrderItem

		add := func(from []wire.OrderItem, least int64) {
			line := from[rng.IntN(len(from))]
			line.Quantity = wire.Some(least + rng.Int64N(quantityMax))
			lines = append(lines, line)
		}

		for _, group := range wanted[rng.IntN(len(wanted))] {
			add(group.lines, group.quantity)
		}

		for n := rng.IntN(otherLinesMax + 1); n > 0 && len(others) > 0; n-- {
			add(others, 1)
		}

		if len(lines) == 0 {
			add(slices.Concat(others, []wire.OrderItem{{SourceID: c.prefix + "product", Price: wire.Some[int64](assumedPrice)}}), 1)
		}

		c.carts = append(c.carts, string(wire.AppendItems(nil, lines)))
	}

	c.note("the carts are generated from the sale's products and the catalog; pass --orders for your own")

	return nil
}

// productGroup is a requirement of a discount: a quantity of any of its lines.
type productGroup struct {
	targets  []wire.DiscountTarget
	quantity int64
	lines    []wire.OrderItem
}

func groupsOf(d *wire.Discount) []productGroup {
	if d == nil {
		return nil
	}

	groups := []productGroup{{targets: d.ApplicableTo, quantity: 1}}

	if d.Buy != nil && len(d.Buy.Of) > 0 {
		groups = append(groups, productGroup{targets: d.Buy.Of, quantity: d.Buy.Quantity.Or(1)})
	} else if d.Buy != nil {
		groups[0].quantity = d.Buy.Quantity.Or(1)
	}

	for _, item := range d.Bundle {
		groups = append(groups, productGroup{targets: item.Of, quantity: item.Quantity})
	}

	return groups
}

// saleProducts returns the groups of at least one of the sale's discounts.
func (c *Crowd) saleProducts(ctx context.Context, api *client.Client, rng *rand.Rand) ([][]productGroup, error) {
	var all [][]productGroup

	for _, campaign := range c.campaigns {
		if campaign.Voucher != nil {
			all = append(all, groupsOf(campaign.Voucher.Discount))
		}

		for _, tier := range campaign.tiers {
			all = append(all, groupsOf(tier.Action.Discount))
		}
	}

	if len(all) == 0 {
		return make([][]productGroup, 1), nil
	}

	rng.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	all = all[:min(len(all), saleProductsMax)]

	err := shopload.InParallel(len(all), func(i int) error {
		for k := range all[i] {
			if err := all[i][k].resolve(ctx, api, saleProductsMax/len(all)); err != nil {
				return err
			}
		}

		all[i] = slices.DeleteFunc(all[i], func(g productGroup) bool { return len(g.lines) == 0 })

		return nil
	})

	return all, err
}

// resolve sets the lines of the group's first targets.
func (g *productGroup) resolve(ctx context.Context, api *client.Client, targetsMax int) error {
	for _, target := range g.targets[:min(len(g.targets), targetsMax)] {
		lines, err := linesOf(ctx, api, target)
		if err != nil {
			return fmt.Errorf("read the product %s: %w", cmp.Or(target.SourceID, target.ID), err)
		}

		g.lines = append(g.lines, lines...)
	}

	return nil
}

// linesOf returns lines that match a target. The catalog need not have it.
func linesOf(ctx context.Context, api *client.Client, target wire.DiscountTarget) ([]wire.OrderItem, error) {
	ref := cmp.Or(target.ID, target.SourceID)

	if target.Object == wire.ObjectCollection {
		return collectionLines(ctx, api, ref)
	}

	if target.Object != wire.ObjectSKU {
		if product, err := api.Product(ctx, ref); err == nil {
			return []wire.OrderItem{productLine(product)}, nil
		} else if !client.IsNotFound(err) {
			return nil, err
		}
	}

	if sku, err := api.SKU(ctx, ref); err == nil {
		return []wire.OrderItem{skuLine(sku)}, nil
	} else if !client.IsNotFound(err) {
		return nil, err
	}

	return []wire.OrderItem{{SourceID: ref, RelatedObject: target.Object, Price: wire.Some[int64](assumedPrice)}}, nil
}

func collectionLines(ctx context.Context, api *client.Client, ref string) (lines []wire.OrderItem, err error) {
	members, err := api.CollectionProducts(ctx, ref, client.Page{Limit: pageSize})
	if err != nil {
		return nil, err
	}

	for _, member := range members.Data {
		if member.SKU != nil {
			lines = append(lines, skuLine(member.SKU))
		} else {
			lines = append(lines, productLine(member.Product))
		}
	}

	return lines, nil
}

// catalogLines returns some products that have a price. Gift cards have limits of their own.
func catalogLines(ctx context.Context, api *client.Client) (lines []wire.OrderItem, err error) {
	products, err := api.Products(ctx, client.Page{Limit: pageSize})
	if err != nil {
		return nil, fmt.Errorf("list the products: %w", err)
	}

	for i := range products.Data {
		if product := &products.Data[i]; product.Price.Value > 0 && product.GiftCard == nil {
			lines = append(lines, productLine(product))
		}
	}

	return lines, nil
}

func productLine(p *wire.Product) wire.OrderItem {
	return wire.OrderItem{ProductID: p.ID, Price: wire.Some(p.Price.Or(assumedPrice))}
}

func skuLine(s *wire.SKU) wire.OrderItem {
	price := s.Price.Or(assumedPrice)
	if s.Product != nil {
		price = s.Price.Or(s.Product.Price.Or(assumedPrice))
	}

	return wire.OrderItem{SKUID: s.ID, ProductID: s.ProductID, Price: wire.Some(price)}
}
