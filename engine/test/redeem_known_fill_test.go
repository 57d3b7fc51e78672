package test

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a cart that names its products by id has no amount, and an order that is sent
// again after a change of prices is refused as another.
func TestLinesOfKnownProducts(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	shoe := w.shop().Product(`{"source_id":"shoe","name":"Shoe","price":5000,"metadata":{"season":"winter"}}`)
	red := w.shop().SKU("shoe", `{"source_id":"red","sku":"Red shoe","price":6000}`)
	w.shop().SKU("shoe", `{"source_id":"yen","price":7000,"currency":"JPY"}`)
	const order = `,"order":{"items":[{"product_id":"shoe","quantity":2},{"source_id":"red","related_object":"sku","quantity":1}]}`
	first, err := w.shop().Try("paid", "TEN", order)
	w.ok(err)
	one, other := first.Order.Items[0], first.Order.Items[1]
	if first.Order.TotalAmount != 14400 || one.Price.Value != 5000 || one.Product.ID != shoe.ID || one.Product.Name != "Shoe" || string(one.Product.Metadata) != `{"season":"winter"}` {
		t.Errorf("%d for %+v", first.Order.TotalAmount, one)
	}
	if one.ProductID != "shoe" || other.SKUID != red.ID || other.ProductID != shoe.ID || other.SKU.SKU != "Red shoe" || other.SKU.SourceID != "red" {
		t.Errorf("%+v, %+v", one, other)
	}
	w.shop().Product(`{"source_id":"shoe","price":9000}`)
	again, err := w.shop().Try("paid", "TEN", order)
	w.ok(err)
	if again.ID != first.ID || again.Order.TotalAmount != 14400 {
		t.Errorf("%+v after %+v", again, first)
	}
	consents := `,"order":{"items":[{"product_id":"shoe","quantity":1,"price":100,"product":{"name":"Mine","metadata":{"season":"any"}}}]}`
	if it := w.shop().Validate("TEN", consents).Order.Items[0]; it.Amount.Value != 100 || it.Product.Name != "Mine" || string(it.Product.Metadata) != `{"season":"any"}` {
		t.Errorf("what the request says is lost: %+v", it)
	}
	w.shop().Declined("TEN", `,"order":{"items":[{"sku_id":"yen","quantity":1}]}`, wire.KeyMissingAmount)
	w.shop().Declined("TEN", `,"order":{"items":[{"product_id":"unknown","quantity":1}]}`, wire.KeyMissingAmount)

	// What could not be kept is left out, and the order is redeemed all the same.
	w.shop().Product(`{"source_id":"long","price":1,"metadata":{"text":"` + strings.Repeat("x", 4000) + `"}}`)
	lines := strings.TrimSuffix(strings.Repeat(`{"product_id":"long"},`, coupon.OrderItemsMax), ",")
	if r := w.shop().Redeem("TEN", `,"order":{"items":[`+lines+`]}`); r.Order.Amount != coupon.OrderItemsMax || len(r.Order.Items[0].Product.Metadata) > 2 {
		t.Errorf("%d for %+v", r.Order.Amount, r.Order.Items[0])
	}
}

// Without this a free product is a second line beside the one that the customer has, costs
// nothing to give back, or is not recognised by the shop.
func TestUnitsOfKnownProducts(t *testing.T) {
	w := newWorld(t, 1)
	shoe := w.shop().Product(`{"source_id":"shoe","name":"Shoe","price":5000}`)
	w.shop().SKU("shoe", `{"source_id":"red","price":6000}`)
	w.shop().Create("SHOE", `{"discount":{"type":"UNIT","effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"`+shoe.ID+`"},"redemption":{"quantity":null}}`)
	w.shop().Create("RED", `{"discount":{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[{"effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"red"}]},"redemption":{"quantity":null}}`)
	w.shop().Create("SHIP", `{"discount":{"type":"UNIT","effect":"ADD_MISSING_ITEMS","unit_off":1,"unit_type":"prod_5h1pp1ng"},"redemption":{"quantity":null}}`)
	have := w.shop().Redeem("SHOE", `,"order":{"items":[{"source_id":"shoe","quantity":1,"price":4000}]}`)
	if len(have.Order.Items) != 1 || have.Order.TotalAmount != 0 {
		t.Errorf("the shoe in the cart: %+v", have.Order)
	}
	v := w.shop().Validate("SHOE", `,"order":{"items":[{"source_id":"hat","quantity":1,"price":100}]}`)
	added := v.Order.Items[1]
	if v.Order.TotalAmount != 100 || v.Order.TotalDiscountAmount != 5000 || added.Product.SourceID != "shoe" || v.Redeemables[0].Result.Discount.Product.SourceID != "shoe" {
		t.Errorf("%+v for %+v", added, v.Redeemables[0].Result.Discount)
	}
	v = w.shop().Validate("RED", `,"order":{"amount":100}`)
	if it := v.Order.Items[0]; v.Order.TotalDiscountAmount != 6000 || it.SKU.SourceID != "red" || v.Redeemables[0].Result.Discount.Units[0].SKU.SourceID != "red" {
		t.Errorf("%+v", it)
	}
	shipping, err := w.campaigns.Product(context.Background(), w.c, "5h1pp1ng")
	w.ok(err)
	if shipping.ID != "prod_5h1pp1ng" || shipping.Name != "Shipping" {
		t.Errorf("%+v", shipping)
	}
	old, err := w.redemption.ValidateVoucher(context.Background(), w.c, "SHIP", bootstraptest.Request(t, "SHIP", `,"order":{"items":[{"source_id":"5h1pp1ng","quantity":1,"price":499}]}`))
	w.ok(err)
	if old.Order.TotalDiscountAmount != 499 || len(old.Order.Items) != 1 || old.Discount.Product.Name != "Shipping" || old.Discount.Product.SourceID != "5h1pp1ng" {
		t.Errorf("%+v %+v", old.Order, old.Discount)
	}
}
