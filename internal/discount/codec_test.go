package discount

import (
	"bytes"
	"encoding/hex"
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// golden pairs a discount with its bytes. They are in catalogs and logs: a line may
// be added, never changed.
var golden = []struct {
	hex      string
	discount Discount
}{
	{"010101f403", amountOff(500)},
	{"010101ffffffffffffff0f", amountOff(1<<53 - 1)},
	{"010201e80700", percent(1000, 0)},
	{"010201904edc0b", percent(10000, 1500)},
	{"01030100", fixed(0)},
	{"010301bc05", fixed(700)},
	{"070201904edc0b", percent(10000, 1500)},
	{"040201904edc0b", percent(10000, 1500)},
	{"0502019003" + "00" + "10" + "01" + "02" + "01", with(percent(400, 0), func(d *Discount) { d.Roles = []LineRole{{2, RoleShipping}} })},
	{"010403010d70726f645f3568317070316e6700", Discount{Kind: Unit, Effect: AddMissingItems, UnitOff: 1, UnitType: ShippingUnit}},
	{"0104020205736869727403057368697274" + "03532d3107542d7368697274c413", unitOff(2, AddNewItems)},
	{"01040301" + "0161" + "0c" + "0161" + "00" + "00" + "00",
		Discount{Kind: Unit, Effect: AddMissingItems, UnitOff: 1, UnitType: "a", SKU: Ref{ID: "a", HasPrice: true}}},

	{"020104f40300", effect(amountOff(500), ApplyToItems)},
	{"020105f40300", effect(amountOff(500), ApplyToItemsProportionally)},
	{"020106f40301" + "8827", with(effect(amountOff(500), ApplyToItemsByQuantity), func(d *Discount) { d.AggregatedAmountLimit = 5000 })},
	{"020107f40300", effect(amountOff(500), ApplyToItemsProportionallyByQuantity)},
	{"020208e8070002" + "01", with(effect(percent(1000, 0), ApplyToCheapest), func(d *Discount) { d.AggregatedQuantityLimit = 1 })},
	{"020209e8071400", effect(percent(1000, 20), ApplyToMostExpensive)},
	{"02030a0704" + "02" + "00" + "0161" + "00" + "01" + "00" + "0162", with(effect(fixed(7), ApplyToEvery), func(d *Discount) {
		d.ApplicableTo = []Target{{ID: "a"}, {SKU: true, SourceID: "b"}}
	})},
	{"02030a0704" + "01" + "02" + "0163" + "00", with(effect(fixed(7), ApplyToEvery), func(d *Discount) {
		d.ApplicableTo = []Target{{Collection: true, ID: "c"}}
	})},
	{"030101f403" + "00" + "d207" + "01" + "8803" + "a006" + "000000", with(amountOff(500), func(d *Discount) {
		d.Currency, d.Amounts = 978, []Money{{Currency: 392, AmountOff: 800}}
	})},
	{"020101f40308" + "03" + "01" + "00", with(amountOff(500), func(d *Discount) { d.Buy = buy(3, 1) })},
	{"0204020205736869727403057368697274" + "03532d3107542d7368697274c413" + "08" + "02" + "05" + "01" + "00" + "0161" + "00",
		with(unitOff(2, AddNewItems), func(d *Discount) { d.Buy = buy(2, 5, "a") })},
	{"02040b" + "02" + "03" + "01" + "0161" + "00" + "02" + "02" + "0162" + "01" + "000001" + "63" + "00",
		Discount{Kind: Unit, Effect: AddManyItems, Units: []FreeUnits{
			{Effect: AddMissingItems, UnitOff: 1, UnitType: "a"}, {Effect: AddNewItems, UnitOff: 2, UnitType: "b", Product: Ref{Name: "c"}},
		}}},
}

// Old records must read the same for ever, and new ones must be written so.
func TestCodecGolden(t *testing.T) {
	for _, g := range golden {
		want, err := hex.DecodeString(g.hex)
		if err != nil {
			t.Fatal(err)
		}
		if offer, _, err := DecodeDiscount(want); err != nil || !same(offer, g.discount) || offer.evaluation() != wire.Evaluation3 {
			t.Errorf("the offer %s reads %+v, %v", g.hex, offer, err)
		}
		g.discount.olderEvaluation = StoredEvaluation(want) % wire.Evaluation3
		if got := AppendDiscount([]byte{0xaa}, &g.discount); !bytes.Equal(got[1:], want) || got[0] != 0xaa {
			t.Errorf("%+v\nis written %x\nwant       %x", g.discount, got[1:], want)
		}
		got, rest, err := DecodeRecordedDiscount(append(want, 1, 2, 3))
		if err != nil || !same(got, g.discount) || !bytes.Equal(rest, []byte{1, 2, 3}) {
			t.Errorf("%s reads %+v, rest %x, %v", g.hex, got, rest, err)
		}
	}
}

// Bytes that AppendDiscount never wrote. One that was accepted would be a
// second encoding of the same discount, and digests of replicas would differ.
func TestCodecErrors(t *testing.T) {
	f := func(text string, want error) {
		t.Helper()
		src, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		if d, _, err := DecodeDiscount(src); !errors.Is(err, want) || !same(d, Discount{}) {
			t.Errorf("%s: %+v, %v; want %v", text, d, err, want)
		}
	}
	f("", ErrCorrupt)
	f("00", ErrVersion)
	f("0a", ErrVersion)
	f("030101f403"+"00"+"00"+"00", ErrCorrupt) // no currency
	f("010001f403", ErrCorrupt)                // no kind
	f("010501f403", ErrCorrupt)                // a kind of the future without a version
	f("010100f403", ErrCorrupt)                // no effect
	f("010102f403", ErrCorrupt)                // an effect of another kind
	f("01010100", ErrCorrupt)                  // nothing off
	f("0101018000", ErrCorrupt)                // not the shortest form
	f("010101f48300", ErrCorrupt)              // the same, of 500
	f("0101018080808080808010", ErrCorrupt)    // 2^53
	f("010101ffffffffffffffffff01", ErrCorrupt)
	f("010201914e00", ErrCorrupt)               // above one hundred percent
	f("010201e88780801000", ErrCorrupt)         // 2^32 + 1000: narrowed, it would pass
	f("0104030100"+"00", ErrCorrupt)            // no unit type
	f("01040301016110", ErrCorrupt)             // an unknown flag
	f("01040301016102", ErrCorrupt)             // a price without a product
	f("010403010161"+"01"+"000000", ErrCorrupt) // a product that is empty
	f("0104030101ff00", ErrCorrupt)             // not UTF-8
	f("020101f40300", ErrCorrupt)               // format 1 says this
	f("010104f403", ErrCorrupt)                 // format 1 has no such effect
	f("01040b0103010161000000", ErrCorrupt)
	f("020104f40310", ErrCorrupt)                       // an unknown flag
	f("020104f4030100", ErrCorrupt)                     // a cap of nothing
	f("020104f40304"+"00", ErrCorrupt)                  // a list of nothing
	f("020104f40304"+"01"+"03"+"0161"+"00", ErrCorrupt) // neither a product, a SKU nor a collection
	f("020104f40304"+"ffffff7f"+"00", ErrCorrupt)       // a list that is not there
	f("020104f40308"+"00"+"01"+"00", ErrCorrupt)        // nothing is to be bought
	f("02040b"+"00"+"00", ErrCorrupt)                   // no units
	f("01040301"+"8002"+strings.Repeat("61", 256)+"00", ErrCorrupt)
}

// Cut anywhere, a record is refused and never read as a shorter one.
func TestCodecRejectsTruncatedInput(t *testing.T) {
	d := unitOff(300, AddMissingItems)
	d.SKU = Ref{ID: "sku", Name: "L"}
	whole := AppendDiscount(nil, &d)
	for n := range whole {
		if got, _, err := DecodeDiscount(whole[:n]); !errors.Is(err, ErrCorrupt) {
			t.Errorf("%d of %d bytes: %+v, %v", n, len(whole), got, err)
		}
	}
}

func TestCodecBound(t *testing.T) {
	long := strings.Repeat("x", refBytesMax)
	d := Discount{Kind: Unit, Effect: AddNewItems, UnitOff: 1<<53 - 1, UnitType: long,
		Product: Ref{long, long, long, 1<<53 - 1, true, false}, SKU: Ref{long, long, long, 1<<53 - 1, true, false}}
	if err := d.Validate(); err != nil {
		t.Fatal(err)
	}
	if n := len(AppendDiscount(nil, &d)); n > DiscountBytesMax {
		t.Errorf("%d bytes, more than DiscountBytesMax = %d", n, DiscountBytesMax)
	}

	// Lists are bounded together: the largest that is accepted fits, one more does not.
	d = effect(percent(1000, 0), ApplyToItems)
	for d.Validate() == nil {
		if n := len(AppendDiscount(nil, &d)); n > DiscountBytesMax {
			t.Fatalf("%d bytes are accepted", n)
		}
		d.ApplicableTo = append(d.ApplicableTo, Target{ID: "prod_0123456789abcdef"})
	}
	if n := len(d.ApplicableTo); n < 50 || n > 100 {
		t.Errorf("%d products are too many", n)
	}
}

func TestPropertyCodecRoundTrip(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		d := anyDiscount(t)
		got, rest, err := DecodeDiscount(AppendDiscount(nil, &d))
		if err != nil || !same(got, d) || len(rest) != 0 {
			t.Fatalf("%+v came back as %+v, rest %x, %v", d, got, rest, err)
		}
	})
}

// A discount that was not validated must not reach a record.
func TestCodecPanicsForNoKind(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("a discount without a kind was written")
		}
	}()
	AppendDiscount(nil, &Discount{})
}

// Whatever bytes come: no panic, and what is accepted is written the same again.
func FuzzDecodeDiscount(f *testing.F) {
	for _, g := range golden {
		if src, err := hex.DecodeString(g.hex); err == nil {
			f.Add(src)
		}
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		d, rest, err := DecodeRecordedDiscount(src)
		if err != nil {
			if !errors.Is(err, ErrCorrupt) && !errors.Is(err, ErrVersion) {
				t.Fatalf("an error of another family: %v", err)
			}
			return
		}
		used := src[:len(src)-len(rest)]
		if again := AppendDiscount(nil, &d); !bytes.Equal(again, used) {
			t.Fatalf("%x is written %x", used, again)
		}
		if d.Roles, d.olderEvaluation = nil, 0; d.Validate() != nil { // only a record has roles, and may be so long
			return
		}
		text := string(d.Wire().AppendJSON(nil))
		if back, err := parse(text); err != nil || !same(back, d) {
			t.Fatalf("%s reads %+v, %v", text, back, err)
		}
	})
}
