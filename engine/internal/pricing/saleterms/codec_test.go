package saleterms

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	suite.SeedProperties()
	m.Run()
}

func oneOf[T any](t *rapid.T, values ...T) T { return rapid.SampledFrom(values).Draw(t, "value") }

func drawAnswers(t *rapid.T, n int) (answers []discount.Answer) {
	for range n {
		answers = append(answers, oneOf(t, discount.No, discount.Unknown, discount.Yes))
	}

	return answers
}

func drawRecord(t *rapid.T) (r *Record, items []wire.OrderItem) {
	flag := func() bool { return oneOf(t, false, true) }
	number := func() int64 { return oneOf[int64](t, 0, 1, 300, 1<<50-1) }
	text := func() string { return oneOf(t, "", "a", "größe") }
	identity := func() Identity { return oneOf(t, Identity{}, Identity{"id", ""}, Identity{"id", "source"}) }

	r = &Record{At: number(), Settings: uint64(number()), Fields: oneOf(t, nil, []string{"a", "b"})}

	for range oneOf(t, 0, 1, 3) {
		o := OfferRef{Code: Code{uint16(number()), uint32(number())}, Campaign: uint32(number()), Tier: uint32(number())}
		o.Index, o.At, o.Budget, o.Units = uint64(number()), number(), number(), number()
		o.Class.Category, o.ZoneName, o.Gifts = text(), text(), oneOf(t, nil, []byte{7})
		o.Class.Exclusive, o.Automatic, o.IsAlternative = flag(), flag(), flag()

		for range oneOf(t, 0, 2) {
			o.RuleRefs = append(o.RuleRefs, RuleRef{uint32(number()), drawAnswers(t, oneOf(t, 0, 1, 5))})
		}

		r.Offers = append(r.Offers, o)
	}

	for range oneOf(t, 0, 1, 4, 9) {
		l := LineFacts{Role: oneOf(t, discount.RoleGoods, discount.RoleFee), Product: identity(), SKU: identity(), MinPrice: oneOf[int64](t, 0, 5000)}
		l.OwnsProductMetadata, l.OwnsSKUMetadata = flag(), flag()
		l.Metadata, l.Price = oneOf(t, nil, wire.Raw(`{"a":1}`)), oneOf(t, wire.Opt[int64]{}, wire.Some(number()))
		r.Lines = append(r.Lines, l)

		shown := identity()
		product := wire.ItemProduct{ID: shown.ID, SourceID: shown.SourceID}
		items = append(items, wire.OrderItem{Product: product, SKU: product})
	}

	for range oneOf(t, 0, 2) {
		r.Collections = append(r.Collections, Membership{text(), flag(), drawAnswers(t, len(r.Lines))})
	}

	for range oneOf(t, 0, 2) {
		r.ConfinedRows = append(r.ConfinedRows, ConfinedRow{uint32(number()), drawAnswers(t, len(r.Lines))})
	}

	return r, items
}

func TestRecordRoundTrips(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		want, items := drawRecord(t)
		encoded := want.Append(nil, items)

		if got, err := decodeRecord(encoded, items); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("decoded %+v, %v, want %+v", got, err, want)
		}

		for length := range encoded {
			if _, err := decodeRecord(encoded[:length], items); err == nil {
				t.Fatalf("%d of %d bytes were accepted", length, len(encoded))
			}
		}
	})
}

func TestDamagedRecordIsRejectedOrConsistent(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		r, items := drawRecord(t)

		encoded := r.Append(nil, items)
		encoded[rapid.IntRange(0, len(encoded)-1).Draw(t, "position")] = rapid.Byte().Draw(t, "damage")

		first, err := decodeRecord(encoded, items)
		if err != nil {
			return
		}

		if second, err := decodeRecord(first.Append(nil, items), items); err != nil || !reflect.DeepEqual(first, second) {
			t.Fatalf("decoded %+v, %v, want %+v", second, err, first)
		}
	})
}

func TestOversizedRecordKeepsItsRedeemedOffers(t *testing.T) {
	large, items := make([]byte, recordBytesMax), make([]wire.OrderItem, 1)

	for wantLines, r := range []Record{
		{Offers: []OfferRef{{}}, Lines: []LineFacts{{Metadata: large}}},
		{Offers: []OfferRef{{}, {IsAlternative: true, Gifts: large}}, Lines: []LineFacts{{}}},
	} {
		got, err := decodeRecord(r.Append(nil, items), items)
		if err != nil {
			t.Fatal(err)
		}

		if len(got.Offers) != 1 || len(got.Lines) != wantLines {
			t.Errorf("%d offers and %d lines, want 1 and %d", len(got.Offers), len(got.Lines), wantLines)
		}
	}
}
