package main

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	cartSeed       = 1
	generatedCarts = 1000
	// cartLinesMax excludes wholesale orders, a few of which would dominate the average.
	cartLinesMax = 100
)

// loadCarts reads an order export, or generates carts if path is empty.
func loadCarts(path string) ([]shopload.Cart, error) {
	if path == "" {
		return shopload.GenerateCarts(generatedCarts, cartSeed), nil
	}

	file, err := shopload.ReadCarts(path, nil)
	if err != nil {
		return nil, fmt.Errorf("-orders %s: %w", path, err)
	}

	carts := slices.DeleteFunc(file.Carts, func(c shopload.Cart) bool { return len(c) > cartLinesMax })
	if len(carts) == 0 {
		return nil, fmt.Errorf("-orders %s: every order has more than %d lines", path, cartLinesMax)
	}

	return carts, nil
}

func newShop(carts []shopload.Cart, promotions int) *shopload.Shop {
	return shopload.New("", carts, promotions, cartSeed)
}

// threeLineShop has only the cart of the headline's checkout.
func threeLineShop() *shopload.Shop {
	return newShop([]shopload.Cart{{
		{Product: 1, Quantity: 1, Price: 5000},
		{Product: 2, Quantity: 2, Price: 2500},
		{Product: 3, Quantity: 1, Price: 2500},
	}}, 0)
}

// coveringCarts returns carts that together match every promotion.
func coveringCarts(shop *shopload.Shop) (carts []shopload.Cart) {
	for promotions := range slices.Chunk(shop.Promotions, 20) {
		var cart shopload.Cart
		for _, p := range promotions {
			cart = append(cart, shopload.Line{Product: p.Products[0], Quantity: 1, Price: 1000})
		}
		carts = append(carts, cart)
	}

	return carts
}
