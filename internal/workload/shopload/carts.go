package shopload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/wire"
)

// Line is a line of a cart. Products are numbered from 0, and prices are in minor units.
type Line struct {
	Product         int
	Quantity, Price int64
}

// Cart is the lines of one order.
type Cart []Line

func (c Cart) amount() (sum int64) {
	for _, line := range c {
		sum += line.Quantity * line.Price
	}

	return sum
}

// GenerateCarts returns n carts of 1 to 39 lines, from a catalog of 2,500 products.
func GenerateCarts(n int, seed uint64) []Cart {
	const products, linesMax = 2500, 39

	rng := rand.New(rand.NewPCG(seed, 1))
	prices := make([]int64, products)
	for i := range prices {
		prices[i] = 99 + rng.Int64N(2900)
	}

	carts := make([]Cart, n)
	for i := range carts {
		for range 1 + rng.IntN(linesMax) {
			product := rng.IntN(products)
			carts[i] = append(carts[i], Line{Product: product, Quantity: 1 + rng.Int64N(4), Price: prices[product]})
		}
	}

	return carts
}

const (
	// fileLinesMax bounds the lines held in memory, at about 120 bytes each.
	fileLinesMax = 2_000_000
	// amountMin ensures that the code's discount does not round to zero.
	amountMin = 10
)

// CartFile holds the carts of an order export, without IDs or personal data.
type CartFile struct {
	Carts []Cart
	// Skipped counts unusable orders. FirstProblem describes the first of them.
	Skipped      int
	FirstProblem string

	products map[string]int
	lines    int
}

// ReadCarts reads an order export with optional mapping entries. It fails if no order is usable.
func ReadCarts(path string, entries []string) (*CartFile, error) {
	f := &CartFile{products: map[string]int{}}
	if err := EachMappedOrder(path, entries, AnyCurrency, f.add); err != nil {
		return nil, err
	}
	if len(f.Carts) == 0 {
		return nil, NoValidOrders(f.FirstProblem)
	}

	return f, nil
}

func (f *CartFile) add(o *orders.Order) error {
	if o.Bad != "" {
		f.skip(o.Bad)
		return nil
	}

	var cart Cart
	for i := range o.Items {
		item := &o.Items[i]
		quantity := max(1, item.Quantity.Value)
		price := cmp.Or(item.Price.Value, item.Amount.Value/quantity)
		cart = append(cart, Line{Product: f.product(item), Quantity: quantity, Price: price})
	}
	if cart.amount() < amountMin {
		f.skip(fmt.Sprintf("line %d: the order needs 1 to %d line items, worth at least %d minor units", o.Line, wire.OrderItemsMax, amountMin))
		return nil
	}

	f.Carts = append(f.Carts, cart)
	f.lines += len(cart)
	if f.lines > fileLinesMax {
		return fmt.Errorf("the orders exceed %d line items; remove the rows from line %d on", fileLinesMax, o.Line)
	}

	return nil
}

func (f *CartFile) product(item *wire.OrderItem) int {
	id := cmp.Or(item.SourceID, item.SKUID, item.ProductID, item.Product.Name)
	number, known := f.products[id]
	if !known {
		number = len(f.products)
		f.products[strings.Clone(id)] = number
	}

	return number
}

func (f *CartFile) skip(problem string) {
	f.Skipped++
	f.FirstProblem = cmp.Or(f.FirstProblem, problem)
}
