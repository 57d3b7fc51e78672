package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// createProducts creates the products, their barcode SKUs and collections. It returns JSON-quoted
// collection name/ID pairs.
func (s *demoShop) createProducts(ctx context.Context) (ids []string, err error) {
	groups := map[string][]wire.CollectionItem{}
	for _, body := range s.Products {
		var product wire.ProductPut
		if err := wire.Decode(body, &product); err != nil {
			return nil, err
		}
		var label struct{ Group, Barcode string }
		if err := json.Unmarshal(product.Metadata.Value, &label); err != nil {
			return nil, err
		}
		if _, err := s.services.Campaigns.PutProduct(ctx, s.call, "", &product); err != nil {
			return nil, err
		}
		if _, err := s.services.Campaigns.PutSKU(ctx, s.call, product.SourceID, "", &wire.SKUPut{SourceID: label.Barcode, SKU: product.Name, Price: product.Price}); err != nil {
			return nil, err
		}
		s.products = append(s.products, demoProduct{product.SourceID, product.Price.Value})
		groups[label.Group] = append(groups[label.Group], wire.CollectionItem{ID: product.SourceID, Object: wire.ObjectProduct})
	}
	for _, name := range slices.Sorted(maps.Keys(s.Collections)) {
		created, err := s.services.Campaigns.CreateProductCollection(ctx, s.call, &wire.ProductCollectionCreate{Name: name, Products: groups[s.Collections[name]]})
		if err != nil {
			return nil, err
		}
		ids = append(ids, strconv.Quote(name), strconv.Quote(created.ID))
	}
	return ids, nil
}

// planProductSales schedules sales for two campaigns that need attention: winter-wear spends its budget
// too fast, and safe-start was sent to returning customers.
func (s *demoShop) planProductSales() {
	const day = 24 * time.Hour
	n := 0
	for before := 15 * day; before > 0; before -= 4*time.Hour + before/48 {
		n++
		sale, product := n, []string{"gloves", "jacket", "gloves", "tyre", "jacket", "gloves", "gloves"}[n%7]
		s.at(s.now.Add(-before), func(ctx context.Context) error { return s.sell(ctx, "WINTER20", "", product, sale) })
	}
	for before := 3 * day; before > 0; before -= 2 * time.Hour {
		n++
		sale := n
		s.at(s.now.Add(-before), func(ctx context.Context) error {
			return s.sell(ctx, "SAFESTART", s.customers[sale%10].SourceID, "helmet", sale)
		})
	}
}

// sell simulates a single-item sale, ignoring declines.
func (s *demoShop) sell(ctx context.Context, code, customer, product string, sale int) error {
	item := s.products[slices.IndexFunc(s.products, func(g demoProduct) bool { return g.id == product })]
	order := &wire.Order{SourceID: fmt.Sprint("T-", 5000+sale), Status: "PAID",
		Items: []wire.OrderItem{{ProductID: item.id, Quantity: wire.Some[int64](1), Price: wire.Some(item.price)}}}
	if err := s.e.Redeem(ctx, s.call, client.ForCode(code, customer, order), new(wire.RedeemResponse)); !isDeclined(err) {
		return err
	}
	return nil
}
