package quotetoken

import (
	"bytes"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// fill sets some fields of a line. It fails on one of an unknown type, which the encoding cannot have yet.
func fill(t *rapid.T, value reflect.Value) {
	for field, part := range value.Fields() {
		if !rapid.Bool().Draw(t, field.Name) {
			continue
		}

		switch into := part.Addr().Interface().(type) {
		case *string:
			*into = rapid.String().Draw(t, "text")
		case *wire.Raw:
			*into = wire.Raw(`{"size":"M"}`)
		case *wire.Opt[int64]:
			*into = wire.Some(rapid.Int64().Draw(t, "number"))
		case *wire.Measure:
			*into = wire.Measure(rapid.Int64Range(1, int64(wire.MeasureMax)).Draw(t, "measure"))
		case *wire.Opt[bool]:
			*into = wire.Some(rapid.Bool().Draw(t, "flag"))
		case *wire.ItemProduct:
			fill(t, part)
		default:
			t.Fatalf("%s has the type %s", field.Name, field.Type)
		}
	}
}

func TestLinesKeepEveryField(t *testing.T) {
	var decoded []wire.OrderItem

	suite.Check(t, func(t *rapid.T) {
		lines := make([]wire.OrderItem, rapid.IntRange(0, 4).Draw(t, "lines"))
		for i := range lines {
			fill(t, reflect.ValueOf(&lines[i]).Elem())
		}

		contents := Contents{Lines: AppendLines(nil, lines)}

		var err error
		if decoded, err = contents.DecodeLines(decoded); err != nil {
			t.Fatal(err)
		}

		if got, want := wire.AppendItems(nil, decoded), wire.AppendItems(nil, lines); !bytes.Equal(got, want) {
			t.Fatalf("decoded %s, want %s", got, want)
		}
	})
}
