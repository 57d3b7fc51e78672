package carttest

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

func (s *randomShop) resolve(v catalog.View, items []wire.OrderItem) *productindex.Cart {
	cart := new(productindex.Cart)
	cart.Resolve(s.Domain.ProductIndexes.At(v, s.project()), items, s.zone)
	cart.SetTime(s.now)

	for i := range items {
		it := toItem(&items[i])
		cart.Lines[i].IsMerchandise = it.IsGoods()
	}

	return cart
}

func (s *randomShop) compareLine(got *productindex.Line, want *interpretedLine) {
	s.Helper()

	sameContent := reflect.DeepEqual(got.Content, want.Content) && reflect.DeepEqual(got.SKU, want.SKU)
	if got.Product != want.Product || got.Sku != want.Sku || !sameContent {
		s.Fatalf("item of %+v = %+v, want %+v", got.Requested, got.Item, want.Item)
	}

	keys := got.AppendNameKeys(nil)

	for _, collection := range []string{"c0", "c1", "c2", "c3", "c4", "c5", s.pick(s.collectionIDs...)} {
		answer := want.In(collection)
		if got.In(collection) != answer {
			s.Fatalf("%+v in %s = %d, want %d", got.Requested, collection, got.In(collection), answer)
		}

		if answer == discount.Yes && !slices.Contains(keys, invertedindex.NameKey(collection)) {
			s.Fatalf("the keys of %+v lack %s", got.Requested, collection)
		}
	}
}

// recordedSteps applies the discounts, and returns what a sale would store of them.
func recordedSteps(items []discount.Item, discounts []*discount.Discount) (encoded []byte) {
	var stack discount.Stack
	stack.Start(&discount.Order{Items: items})

	for _, d := range discounts {
		if stack.Discount(d) == coupon.OK {
			step := &stack.Steps()[len(stack.Steps())-1]
			encoded = discount.AppendAllocation(discount.AppendStep(encoded, step), step)
		}
	}

	return encoded
}

// compareCart compares the two forms of a random cart, and reports whether it got a discount.
func (s *randomShop) compareCart(v catalog.View) bool {
	s.Helper()

	items := s.cart()
	cart := s.resolve(v, items)
	compiled, interpreted := make([]discount.Item, len(items)), make([]discount.Item, len(items))

	for i := range items {
		got, want := &cart.Lines[i], s.interpret(v, &items[i])

		s.compareLine(got, want)

		compiled[i], interpreted[i] = toItem(&items[i]), toItem(&items[i])
		compiled[i].Known, interpreted[i].Known = got, want
	}

	discounts := []*discount.Discount{s.discount(), s.discount(), s.discount()}

	got, want := recordedSteps(compiled, discounts), recordedSteps(interpreted, discounts)
	if !bytes.Equal(got, want) {
		s.Fatalf("steps of %s = %q, want %q", wire.AppendItems(nil, items), got, want)
	}

	return len(want) > 0
}

//test:norace
func TestCompiledCartsMatchTheInterpreter(t *testing.T) {
	const cartsPerEdit = 20

	s := newRandomShop(t)
	carts, discounted := suite.Size(10_000, 100_000), 0
	older := s.Core.Catalog.View()

	for range carts / cartsPerEdit {
		s.edit()

		for range cartsPerEdit {
			v := s.Core.Catalog.View()

			switch choice := s.rng.IntN(100); {
			case choice == 0:
				older = v
			case choice < 20:
				v = older // edits have overtaken the request
			}

			if s.compareCart(v) {
				discounted++
			}
		}
	}

	if discounted < carts/4 {
		t.Errorf("discounted carts = %d of %d, want at least a quarter", discounted, carts)
	}
}

func TestEditsKeepOtherProductsCompiled(t *testing.T) {
	s := newRandomShop(t)
	find := func() *productindex.Content {
		return s.Domain.FindProduct(s.Core.Catalog.View(), s.project(), "hat", "", "", "").Content
	}

	s.Product(`{"source_id":"hat","name":"Hat"}`)
	first := find()

	s.putProduct()
	s.replaceCollection(productindex.Item{})

	if got := find(); got != first || got.Name != "Hat" {
		t.Errorf("content = %p, want the existing one (%p)", got, first)
	}
}

func TestConcurrentLookupsSeeTheirOwnView(t *testing.T) {
	s := newRandomShop(t)

	var views []catalog.View
	for range 100 {
		s.edit()
		views = append(views, s.Core.Catalog.View())
	}

	var readers sync.WaitGroup

	for range 4 {
		readers.Go(func() {
			for i := range 10 * len(views) {
				v, items := views[i/10], []wire.OrderItem{{SourceID: fmt.Sprint("n", i%10)}}
				got, want := &s.resolve(v, items).Lines[0], s.interpret(v, &items[0])

				if got.Product != want.Product || got.Sku != want.Sku || got.In("c0") != want.In("c0") {
					t.Errorf("%s in view %d differs from the interpreter", items[0].SourceID, v.Index())
				}
			}
		})
	}

	readers.Wait()
}

//test:norace
func TestDescribedLinesAreMatchedOnce(t *testing.T) {
	suite.Serial(t)

	s := newRandomShop(t)
	s.Product(`{"source_id":"stored","name":"a","metadata":{"category":"bags"}}`)

	_, err := s.Collection(`{"name":"shoes","type":"AUTO_UPDATE","filter":{"metadata.category":{"conditions":{"$is":["shoes"]}}}}`)
	s.OK(err)

	index := s.Domain.ProductIndexes.At(s.Core.Catalog.View(), s.project())
	cart := new(productindex.Cart)

	for _, product := range []string{"stored", "unknown"} {
		items, err := wire.DecodeItems([]byte(`[{"product_id":"` + product + `","quantity":1,"metadata":{"category":"shoes"}}]`))
		s.OK(err)

		allocations := testing.AllocsPerRun(100, func() {
			cart.Resolve(index, items, s.zone)
			cart.Lines[0].IsMerchandise = true

			if cart.Lines[0].In("shoes") != discount.Yes {
				t.Fatalf("the %s product is not in its line's category", product)
			}
		})

		if allocations > 0 {
			t.Errorf("matching the %s product again takes %v allocations, want 0", product, allocations)
		}
	}
}
