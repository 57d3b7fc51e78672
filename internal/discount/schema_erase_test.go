package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this an erased customer's address stays in the metadata of her orders, or goes with what a return needs.
func TestMetadataErasure(t *testing.T) {
	inner, err := ReadSchema(wire.Raw(`{"floor":{"type":"string","eq":["first","second"]}}`), false)
	if err != nil {
		t.Fatal(err)
	}
	schema, err := ReadSchema(wire.Raw(`{"color":{"type":"string","eq":["red","blue"]},"tags":{"type":"string","array":true,"eq":["new"]},
		"door":{"type":"object","object_type":"door"},"note":{"type":"string"},"not":{"type":"string","ne":["x"]}}`), false)
	if err != nil {
		t.Fatal(err)
	}
	f := func(s *Schema, metadata, want string) {
		t.Helper()
		if got := s.WithoutTexts(wire.Raw(metadata), func(string) *Schema { return inner }); string(got) != want {
			t.Errorf("%s: %s, want %s", metadata, got, want)
		}
	}
	f(nil, `{"deliver_to":"Main St 5","sale":true,"size":44.50,"none":null}`, `{"none":null,"sale":true,"size":44.50}`)
	f(nil, `{"color":"red","list":["a",1,["b",{"c":"d","e":2}]]}`, `{"list":[1,[{"e":2}]]}`)
	f(schema, `{"color":"red","note":"red","not":"y","tags":["new","Ann"]}`, `{"color":"red","tags":["new"]}`)
	f(schema, `{"color":"Ann's red","door":{"floor":"first","name":"Ann","color":"red"}}`, `{"door":{"floor":"first"}}`)
	f(nil, ``, `{}`)
	f(nil, `{}`, `{}`)
}
