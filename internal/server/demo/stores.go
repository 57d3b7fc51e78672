package demo

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

var stores = []wire.BranchPut{
	{SourceID: "old-town", Name: "Old Town"},
	{SourceID: "canal-street", Name: "Canal Street"},
}

// counterProduct is sold at the stores' counters. Only these products are in the weekly plans, so
// the documented results of the demo's codes do not depend on the week.
type counterProduct struct {
	id, name, barcode string
	price             int64
	sizes             []string
}

// The first four are those of the example plan, in the console and the manual.
var counterProducts = []counterProduct{
	{id: "TEA", name: "Black tea", price: 500, barcode: "2001000000135"},
	{id: "MINT", name: "Mint tea", price: 400, barcode: "2001000000142"},
	{id: "MUG", name: "Enamel mug", price: 900, barcode: "2001000000159"},
	{id: "BISCUIT", name: "Oat biscuits", price: 400, barcode: "2001000000166"},
	{id: "PUMP", name: "Floor pump", price: 4900, barcode: "2001000000173"},
	{id: "CAP", name: "Cycling cap", price: 2400, barcode: "2001000000180", sizes: []string{"S", "M", "L"}},
}

func (p counterProduct) skuID(size string) string { return p.id + "-" + size }

func (s *demoShop) openStores(ctx context.Context) error {
	for _, store := range stores {
		if _, err := s.services.Campaigns.PutBranch(ctx, s.call, "", &store); err != nil {
			return err
		}
	}

	for _, product := range counterProducts {
		if err := s.createCounterProduct(ctx, product); err != nil {
			return err
		}
	}

	return nil
}

func (s *demoShop) createCounterProduct(ctx context.Context, p counterProduct) error {
	product := &wire.ProductPut{
		SourceID: p.id,
		Name:     wire.Some(p.name),
		Price:    wire.Some(p.price),
		Metadata: wire.Some(wire.Raw(fmt.Sprintf(`{"group":"counter","barcode":%q}`, p.barcode))),
	}
	if _, err := s.services.Campaigns.PutProduct(ctx, s.call, "", product); err != nil {
		return err
	}

	for _, size := range p.sizes {
		sku := &wire.SKUPut{SourceID: p.skuID(size), SKU: wire.Some("Size " + size), Price: product.Price}
		if _, err := s.services.Campaigns.PutSKU(ctx, s.call, p.id, "", sku); err != nil {
			return err
		}
	}

	return nil
}

// scheduleAutomaticSales schedules anonymous sales without codes: each day, two in each store and one online.
func (s *demoShop) scheduleAutomaticSales() {
	rng := rand.New(rand.NewPCG(5, 8)) // drawing from s.rng would change the orders with codes
	travelGear := []string{"bottle", "pannier"}

	for day := firstPlanDay; day <= Days; day++ {
		for i, hour := range []int{9, 11, 14, 17} {
			order := &wire.Order{SourceID: fmt.Sprint("S-", 3000+10*day+i), Items: counterItems(rng)}
			s.scheduleSale(s.dayAt(day, hour), stores[i%len(stores)].SourceID, order)
		}

		item := wire.OrderItem{ProductID: travelGear[day%len(travelGear)], Quantity: wire.Some[int64](1)}
		s.scheduleSale(s.dayAt(day, 19), "", &wire.Order{SourceID: fmt.Sprint("W-", 4000+day), Items: []wire.OrderItem{item}})
	}
}

// dayAt returns an hour of a simulated day, counted from the opening day.
func (s *demoShop) dayAt(day, hour int) time.Time {
	return s.openingDay().AddDate(0, 0, day).Add(time.Duration(hour) * time.Hour)
}

func counterItems(rng *rand.Rand) (items []wire.OrderItem) {
	for _, i := range rng.Perm(len(counterProducts))[:3] {
		product := counterProducts[i]

		item := wire.OrderItem{ProductID: product.id, Quantity: wire.Some(1 + rng.Int64N(3))}
		if len(product.sizes) > 0 {
			item.SKUID = product.skuID(product.sizes[rng.IntN(len(product.sizes))])
		}

		items = append(items, item)
	}

	return items
}

// scheduleSale schedules a paid order with automatic promotions. An empty store means online.
func (s *demoShop) scheduleSale(when time.Time, store string, order *wire.Order) {
	call := s.call
	call.Branch = store

	order.Status = wire.OrderPaid
	sale := &wire.RedeemRequest{Order: order, Options: wire.Options{AutomaticPromotions: true}}

	s.at(when, func(ctx context.Context) error { return s.e.Redeem(ctx, call, sale, new(wire.RedeemResponse)) })
}
