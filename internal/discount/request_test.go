package discount

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// parse reads a discount as a server does, and names the whole way to a bad field.
func parse(text string) (Discount, error) {
	var w wire.Discount
	err := wire.Decode([]byte(text), &w)
	var bad *wire.FieldError
	if errors.As(err, &bad) {
		field := strings.TrimSuffix("discount."+bad.Field, ".")
		return Discount{}, &wire.FieldError{Field: field, Key: bad.Key, Message: bad.Message}
	}
	return FromRequest(&w)
}

// Requests for a discount, and the discount that each makes.
func TestFromRequest(t *testing.T) {
	f := func(text string, want Discount) {
		t.Helper()
		got, err := parse(text)
		if err != nil || !same(got, want) {
			t.Errorf("%s\nis %+v, %v\nwant %+v", text, got, err, want)
		}
	}
	free := func(effect Effect) Discount {
		return Discount{Kind: Unit, Effect: effect, UnitOff: 1, UnitType: "prod_1"}
	}

	f(`{"type":"AMOUNT","amount_off":1000}`, amountOff(1000))
	f(`{"type":"AMOUNT","amount_off":1000.0,"effect":"APPLY_TO_ORDER"}`, amountOff(1000))
	f(`{"type":"AMOUNT","amount_off":1e3}`, amountOff(1000))
	f(`{"type":"AMOUNT","amount_off":9007199254740991}`, amountOff(1<<53-1))
	f(`{"type":"AMOUNT","amount_off":5,"amount_off_formula":null,"percent_off":null,"effect":null,"product":null}`, amountOff(5))
	f(`{"type":"AMOUNT","amount_off":5,"percent_off":0,"amount_limit":0,"aggregated_amount_limit":0}`, amountOff(5)) // SDKs write 0 for what nobody set

	f(`{"type":"PERCENT","percent_off":10.0}`, percent(1000, 0))
	f(`{"type":"PERCENT","percent_off":12.5,"amount_limit":2000}`, percent(1250, 2000))
	f(`{"type":"PERCENT","percent_off":0.01}`, percent(1, 0))
	f(`{"type":"PERCENT","percent_off":33.3300}`, percent(3333, 0))
	f(`{"type":"PERCENT","percent_off":1e2}`, percent(10000, 0))

	f(`{"type":"FIXED","fixed_amount":0}`, fixed(0))
	f(`{"type":"FIXED","fixed_amount":1500,"effect":"APPLY_TO_ORDER"}`, fixed(1500))

	f(`{"type":"UNIT","unit_off":1.0,"unit_type":"prod_1","effect":"ADD_NEW_ITEMS"}`, free(AddNewItems))
	f(`{"type":"UNIT","unit_off":1,"unit_type":"prod_1","effect":"ADD_MISSING_ITEMS","amount_off":null}`, free(AddMissingItems))
	f(`{"type":"UNIT","unit_off":1,"unit_type":"prod_1"}`, free(AddMissingItems))
	full := free(AddNewItems)
	full.Product = Ref{ID: "prod_1", SourceID: "S-1", Name: "T-shirt", Price: 2500, HasPrice: true}
	full.SKU = Ref{ID: "sku_1", Name: "L"}
	f(`{"type":"UNIT","unit_off":1,"unit_type":"prod_1","effect":"ADD_NEW_ITEMS",
		"product":{"id":"prod_1","source_id":"S-1","name":"T-shirt","price":2500},"sku":{"id":"sku_1","sku":"L"}}`, full)

	items := effect(amountOff(5), ApplyToItems)
	f(`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ITEMS","aggregated_amount_limit":20}`,
		with(items, func(d *Discount) { d.AggregatedAmountLimit = 20 }))
	f(`{"type":"AMOUNT","amount_off":5,"applicable_to":[{"id":"a"},{"object":"sku","source_id":"S-1"}]}`, // the effect follows from the items
		with(items, func(d *Discount) { d.ApplicableTo = []Target{{ID: "a"}, {SKU: true, SourceID: "S-1"}} }))
	f(`{"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1,"buy":{"quantity":3}}`,
		with(effect(percent(10000, 0), ApplyToCheapest), func(d *Discount) { d.AggregatedQuantityLimit, d.Buy = 1, buy(3, 1) }))
	f(`{"type":"UNIT","unit_off":1,"unit_type":"prod_1","buy":{"quantity":2,"repeat":5,"of":[{"object":"product","id":"a"}]}}`,
		with(free(AddMissingItems), func(d *Discount) { d.Buy = buy(2, 5, "a") }))
	f(`{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[{"unit_off":1,"unit_type":"a"},{"unit_off":2,"unit_type":"b","effect":"ADD_NEW_ITEMS","product":{"name":"B"}}]}`,
		Discount{Kind: Unit, Effect: AddManyItems, Units: []FreeUnits{
			{Effect: AddMissingItems, UnitOff: 1, UnitType: "a"}, {Effect: AddNewItems, UnitOff: 2, UnitType: "b", Product: Ref{Name: "B"}}}})
	f(`{"type":"AMOUNT","amount_off":5,"units":[],"applicable_to":null,"buy":null}`, amountOff(5))
}

// Requests that are refused: the error names the field, has the right key, and
// says what was probably meant.
func TestFromRequestErrors(t *testing.T) {
	f := func(text, field, key, suggestion string) {
		t.Helper()
		got, err := parse(text)
		var fe *wire.FieldError
		if !errors.As(err, &fe) || fe.Field != field || fe.Key != key || !strings.Contains(fe.Message, suggestion) || !same(got, Discount{}) {
			t.Errorf("%.200s\ngives %+v, %v\nwant %s, %s, suggestion %q", text, got, err, field, key, suggestion)
		}
	}
	bad := func(text, field string) { t.Helper(); f(text, "discount"+field, wire.KeyInvalidVoucher, "") }
	unread := func(text, field string) { t.Helper(); f(text, "discount"+field, wire.KeyInvalidPayload, "") } // wire refuses it
	negative := func(text, field string) { t.Helper(); f(text, "discount"+field, wire.KeyInvalidAmount, "") }
	slip := func(text, field, meant string) {
		t.Helper()
		f(text, "discount"+field, wire.KeyInvalidPayload, `did you mean "`+meant+`"?`)
	}
	later := func(text, field string) { t.Helper(); f(text, "discount"+field, wire.KeyNotSupported, "") }

	bad(``, ".type")
	unread(`{`, "")
	unread(`5`, "")
	unread(`{"type":5}`, ".type")
	unread(`{"type":"UNIT","unit_off":1,"unit_type":"x","product":"shirt"}`, ".product")
	unread(`{"type":"UNIT","unit_off":1,"unit_type":"x","product":{"id":7}}`, ".product.id")
	later(`{"type":"AMOUNT","amount_off":5,"is_dynamic":"yes"}`, ".is_dynamic")
	bad(`{}`, ".type")
	slip(`{"type":"amount","amount_off":5}`, ".type", "AMOUNT")
	slip(`{"type":"PRECENT","percent_off":5}`, ".type", "PERCENT")
	unread(`{"type":"FREE_BEER"}`, ".type")
	slip(`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ORDERS"}`, ".effect", "APPLY_TO_ORDER")
	slip(`{"type":"UNIT","unit_off":1,"unit_type":"x","effect":"ADD_NEW_ITEM"}`, ".effect", "ADD_NEW_ITEMS")
	unread(`{"type":"AMOUNT","amount_off":5,"effect":"X"}`, ".effect")
	unread(`{"type":"AMOUNT","amount_off":5,"effect":"`+strings.Repeat("A", 100_000)+`"}`, ".effect")
	bad(`{"type":"AMOUNT","amount_off":5,"effect":"ADD_NEW_ITEMS"}`, ".effect")
	bad(`{"type":"UNIT","unit_off":1,"unit_type":"x","effect":"APPLY_TO_ORDER"}`, ".effect")

	unread(`{"type":"AMOUNT","amount_off":10.5}`, ".amount_off")
	negative(`{"type":"AMOUNT","amount_off":-1}`, ".amount_off")
	unread(`{"type":"AMOUNT","amount_off":"10"}`, ".amount_off")
	unread(`{"type":"AMOUNT","amount_off":[10]}`, ".amount_off")
	unread(`{"type":"AMOUNT","amount_off":true}`, ".amount_off")
	unread(`{"type":"AMOUNT","amount_off":9007199254740992}`, ".amount_off")
	unread(`{"type":"AMOUNT","amount_off":1e400}`, ".amount_off")
	unread(`{"type":"AMOUNT","amount_off":1e-400}`, ".amount_off")
	unread(`{"type":"PERCENT","percent_off":12.345}`, ".percent_off")
	bad(`{"type":"PERCENT","percent_off":100.01}`, ".percent_off")
	negative(`{"type":"PERCENT","percent_off":-5}`, ".percent_off")
	negative(`{"type":"PERCENT","percent_off":10,"amount_limit":-1}`, ".amount_limit")
	negative(`{"type":"FIXED","fixed_amount":-1}`, ".fixed_amount")
	unread(`{"type":"UNIT","unit_off":1.5,"unit_type":"x"}`, ".unit_off")
	bad(`{"type":"UNIT","unit_off":1}`, ".unit_type")
	bad(`{"type":"UNIT","unit_off":1,"unit_type":"`+strings.Repeat("x", refBytesMax+1)+`"}`, ".unit_type")
	unread(`{"type":"UNIT","unit_off":1,"unit_type":"x","product":{"source_id":"`+strings.Repeat("x", refBytesMax+1)+`"}}`, ".product.source_id")
	negative(`{"type":"UNIT","unit_off":1,"unit_type":"x","product":{"price":-1}}`, ".product.price")
	unread(`{"type":"UNIT","unit_off":1,"unit_type":"x","sku":{"price":1.5}}`, ".sku.price")
	bad(`{"type":"UNIT","unit_off":1,"unit_type":"x","sku":{"sku":"`+strings.Repeat("x", refBytesMax+1)+`"}}`, ".sku.sku")

	// A field of another type would be a second discount that is never given.
	bad(`{"type":"AMOUNT","amount_off":5,"percent_off":1}`, ".percent_off")
	unread(`{"type":"AMOUNT","amount_off":5,"something_of_tomorrow":{"a":1}}`, ".something_of_tomorrow")
	bad(`{"type":"AMOUNT","amount_off":5,"amount_limit":3}`, ".amount_limit")
	bad(`{"type":"PERCENT","percent_off":5,"unit_type":"x"}`, ".unit_type")
	bad(`{"type":"FIXED","fixed_amount":5,"sku":{"id":"x"}}`, ".unit_type")

	// Fields that only mean something for single lines, or for free units.
	bad(`{"type":"AMOUNT","amount_off":5,"aggregated_amount_limit":100}`, ".aggregated_amount_limit")
	bad(`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY","aggregated_amount_limit":100}`, ".aggregated_amount_limit")
	bad(`{"type":"FIXED","fixed_amount":5,"effect":"APPLY_TO_ITEMS","aggregated_amount_limit":100}`, ".aggregated_amount_limit")
	bad(`{"type":"AMOUNT","amount_off":5,"aggregated_quantity_limit":1}`, ".aggregated_quantity_limit")
	bad(`{"type":"AMOUNT","amount_off":5,"effect":"APPLY_TO_ORDER","applicable_to":[{"id":"a"}]}`, ".applicable_to")
	bad(`{"type":"AMOUNT","amount_off":5,"applicable_to":[{"id":"a"},{"object":"sku"}]}`, ".applicable_to[1].id")
	unread(`{"type":"AMOUNT","amount_off":5,"applicable_to":{"id":"a"}}`, ".applicable_to")
	slip(`{"type":"AMOUNT","amount_off":5,"applicable_to":[{"object":"prodct","id":"a"}]}`, ".applicable_to[0].object", "product")
	bad(`{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS_PROPORTIONALLY"}`, ".effect")
	bad(`{"type":"PERCENT","percent_off":5,"effect":"APPLY_TO_ITEMS_BY_QUANTITY"}`, ".effect")
	bad(`{"type":"AMOUNT","amount_off":5,"effect":"ADD_MANY_ITEMS"}`, ".effect")
	bad(`{"type":"AMOUNT","amount_off":5,"units":[{"unit_off":1,"unit_type":"a"}]}`, ".units")
	bad(`{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[]}`, ".units")
	bad(`{"type":"UNIT","effect":"ADD_NEW_ITEMS","unit_off":1,"unit_type":"a","units":[{"unit_off":1,"unit_type":"a"}]}`, ".units")
	bad(`{"type":"UNIT","effect":"ADD_MANY_ITEMS","unit_off":1,"unit_type":"a","units":[{"unit_off":1,"unit_type":"a"}]}`, ".unit_type")
	bad(`{"type":"UNIT","units":[{"unit_off":1,"unit_type":"a"},{"unit_type":"a"}]}`, ".units[1].unit_off")
	unread(`{"type":"UNIT","units":[{"unit_off":1,"unit_type":"a","effect":"ADD_MANY_ITEMS"}]}`, ".units[0].effect")
	slip(`{"type":"UNIT","units":[{"unit_off":1,"unit_type":"a","effect":"ADD_NEW_ITEM"}]}`, ".units[0].effect", "ADD_NEW_ITEMS")
	bad(`{"type":"UNIT","units":[{"unit_off":1}]}`, ".units[0].unit_type")
	bad(`{"type":"UNIT","units":[`+strings.Repeat(`{"unit_off":1,"unit_type":"a"},`, unitsMax)+`{"unit_off":1,"unit_type":"a"}]}`, ".units")
	bad(`{"type":"AMOUNT","amount_off":5,"buy":{}}`, ".buy.quantity")
	bad(`{"type":"AMOUNT","amount_off":5,"buy":{"quantity":0}}`, ".buy.quantity")
	unread(`{"type":"AMOUNT","amount_off":5,"buy":{"quantity":1.5}}`, ".buy.quantity")
	bad(`{"type":"PERCENT","percent_off":5,"buy":{"quantity":2,"repeat":2}}`, ".buy.repeat")
	bad(`{"type":"PERCENT","percent_off":10,"evaluation":2}`, ".evaluation")
	bad(`{"type":"UNIT","unit_off":1,"unit_type":"a","buy":{"quantity":2,"repeat":0}}`, ".buy.repeat")
	bad(`{"type":"UNIT","unit_off":1,"unit_type":"a","buy":{"quantity":2,"of":[{}]}}`, ".buy.of[0].id")
	bad(`{"type":"AMOUNT","amount_off":5,"applicable_to":[{"object":"products_collection","source_id":"a"}]}`, ".applicable_to[0].id")
	bad(`{"type":"AMOUNT","amount_off":5,"applicable_to":[`+strings.Repeat(`{"id":"prod_0123456789abcdef"},`, 99)+`{"id":"a"}]}`, ".applicable_to")

	later(`{"type":"UNIT","units":[{"unit_off_formula":"A","unit_type":"a"}]}`, ".units[0].unit_off_formula")
	later(`{"type":"AMOUNT","amount_off":5,"amount_off_formula":"A"}`, ".amount_off_formula")
	later(`{"type":"PERCENT","percent_off":5,"percent_off_formula":"A"}`, ".percent_off_formula")
	later(`{"type":"FIXED","fixed_amount":5,"fixed_amount_formula":"A"}`, ".fixed_amount_formula")
	later(`{"type":"UNIT","unit_off":5,"unit_type":"x","unit_off_formula":"A"}`, ".unit_off_formula")
	later(`{"type":"AMOUNT","amount_off":5,"is_dynamic":true}`, ".is_dynamic")
}

// Without this a type of discount could be added that requests cannot ask for, or that
// would come back from the disk as another.
func TestEveryKindTakesPart(t *testing.T) {
	asked, stored, types := map[Kind]bool{}, map[Kind]bool{}, reflect.TypeFor[wire.Discount]()
	for i := range golden {
		stored[golden[i].discount.Kind] = true
	}
	field, _ := types.FieldByName("Type")
	for _, name := range strings.Split(field.Tag.Get("enum"), ",") {
		k, err := ParseKind(name)
		if err != nil {
			t.Errorf("kind.go: %s, which wire/discount.go lets through, has no number", name)
		}
		asked[k] = true
	}
	for k := Amount; int(k) < len(kinds); k++ {
		if !asked[k] {
			t.Errorf("wire/discount.go: the enum of type lacks %s", k)
		}
		if effectsOf(k) == "" {
			t.Errorf("kind.go: %s takes no effect", k)
		}
		if !stored[k] {
			t.Errorf("codec_test.go: no golden bytes of %s", k)
		}
	}
	field, _ = types.FieldByName("Effect")
	if got := strings.Split(field.Tag.Get("enum"), ","); len(got) != len(effectNames)-1 {
		t.Errorf("wire/discount.go has %d effects, names.go %d", len(got), len(effectNames)-1)
	}
}

// Discounts in answers. SDKs read these names; percentages carry no needless zeros.
func TestDiscountResponses(t *testing.T) {
	f := func(d Discount, want string) {
		t.Helper()
		if text := string(d.Wire().AppendJSON(nil)); text != strings.TrimSuffix(want, "}")+`,"evaluation":3}` {
			t.Errorf("%s\nwant %s", text, want)
		}
	}
	f(amountOff(500), `{"type":"AMOUNT","effect":"APPLY_TO_ORDER","amount_off":500}`)
	f(percent(1000, 0), `{"type":"PERCENT","effect":"APPLY_TO_ORDER","percent_off":10}`)
	f(percent(1205, 9), `{"type":"PERCENT","effect":"APPLY_TO_ORDER","percent_off":12.05,"amount_limit":9}`)
	f(fixed(0), `{"type":"FIXED","effect":"APPLY_TO_ORDER","fixed_amount":0}`)
	d := unitOff(2, AddNewItems)
	d.SKU = Ref{ID: "sku_1", Name: "L"}
	f(d, `{"type":"UNIT","effect":"ADD_NEW_ITEMS","unit_off":2,"unit_type":"shirt",`+
		`"product":{"id":"shirt","source_id":"S-1","name":"T-shirt","price":2500},"sku":{"id":"sku_1","sku":"L"}}`)
	f(with(effect(percent(1000, 0), ApplyToCheapest), func(d *Discount) {
		d.AggregatedAmountLimit, d.AggregatedQuantityLimit, d.ApplicableTo, d.Buy = 9, 1, []Target{{ID: "a"}}, buy(3, 1)
	}), `{"type":"PERCENT","effect":"APPLY_TO_CHEAPEST","percent_off":10,"aggregated_amount_limit":9,"aggregated_quantity_limit":1,`+
		`"applicable_to":[{"object":"product","id":"a"}],"buy":{"quantity":3,"repeat":1}}`)
}

func TestPropertyResponseRoundTrip(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		d := anyDiscount(t)
		text := string(d.Wire().AppendJSON(nil))
		if got, err := parse(text); err != nil || !same(got, d) {
			t.Fatalf("%s reads %+v, %v", text, got, err)
		}
	})
}

// Whatever text comes: no panic, every error names a field, and what is accepted
// is shown as something that is accepted again.
func FuzzFromRequest(f *testing.F) {
	f.Add([]byte(`{"type":"AMOUNT","amount_off":1e3}`))
	f.Add([]byte(`{"type":"PERCENT","percent_off":12.5,"amount_limit":2000}`))
	f.Add([]byte(`{"type":"FIXED","fixed_amount":0}`))
	f.Add([]byte(`{"type":"UNIT","unit_off":1,"unit_type":"x","product":{"id":"x","price":3},"sku":{"sku":"L"}}`))
	f.Add([]byte(`{"type":"UNIT","effect":"ADD_MANY_ITEMS","units":[{}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		d, err := parse(string(text))
		if err != nil {
			var fe *wire.FieldError
			if !errors.As(err, &fe) || !strings.HasPrefix(fe.Field, "discount") || fe.Key == "" {
				t.Fatalf("an error without a field: %v", err)
			}
			return
		}
		shown := string(d.Wire().AppendJSON(nil))
		if back, err := parse(shown); err != nil || !same(back, d) {
			t.Fatalf("%s reads %+v, %v", shown, back, err)
		}
	})
}
