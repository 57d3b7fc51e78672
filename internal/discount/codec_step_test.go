package discount

import (
	"bytes"
	"encoding/hex"
	"errors"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Steps are in journal records: what they look like in format 1 stays.
func TestStepGolden(t *testing.T) {
	f := func(text string, codes ...any) {
		t.Helper()
		steps := stackOf(t, cart(priced("cap", 2, 100)), codes...).Steps()
		step := steps[len(steps)-1]
		want, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		if step.Discount != nil {
			step.Discount.olderEvaluation = evaluationOfAll
		}
		if got := AppendStep([]byte{0xaa}, &step); !bytes.Equal(got[1:], want) {
			t.Errorf("%+v\nis written %x\nwant       %x", step, got[1:], want)
		}
		got, rest, err := DecodeStep(append(want, 7))
		if err != nil || !bytes.Equal(rest, []byte{7}) || !bytes.Equal(AppendStep(nil, &got), want) {
			t.Errorf("%s reads %+v, rest %x, %v", text, got, rest, err)
		}
	}
	f("0101"+"0101011e"+"c801"+"1e"+"00"+"00"+"01"+"1e"+"00", amountOff(30))
	f("0100"+"aa01"+"64"+"00"+"aa01"+"01"+"64"+"00", amountOff(30), card(100))
	mug := with(unitOff(1, AddNewItems), func(d *Discount) { d.UnitType, d.Product = "m", Ref{Price: 5, HasPrice: true} })
	f("0101"+"01040201016d03000000"+"05"+"c801"+"00"+"05"+"00"+"02"+"0005"+"01"+"01"+"01"+"01"+"05"+"01"+"016d0000"+"05", mug)
}

func TestDecodeStepErrors(t *testing.T) {
	f := func(text string, want error) {
		t.Helper()
		src, err := hex.DecodeString(text)
		if err != nil {
			t.Fatal(err)
		}
		if s, _, err := DecodeStep(src); !errors.Is(err, want) || !reflect.DeepEqual(s, Step{}) {
			t.Errorf("%s: %+v, %v; want %v", text, s, err, want)
		}
	}
	f("", ErrCorrupt)
	f("02", ErrVersion)
	f("0102", ErrCorrupt)
	f("01010a", ErrVersion) // of its discount
	f("010000000000"+"ff7f", ErrCorrupt)
	f("0100000000"+"00"+"00"+"01"+"00000000"+"02", ErrCorrupt)
}

func TestPropertyStepRoundTrip(t *testing.T) {
	var stack Stack
	suite.Check(t, func(t *rapid.T) {
		anyStack(t, &stack, anyOrder(t))
		for _, step := range stack.Steps() {
			src := AppendStep(nil, &step)
			got, rest, err := DecodeStep(src)
			if err != nil || len(rest) != 0 || !bytes.Equal(AppendStep(nil, &got), src) {
				t.Fatalf("%+v came back as %+v, rest %x, %v", step, got, rest, err)
			}
			for n := range src {
				if _, _, err := DecodeStep(src[:n]); !errors.Is(err, ErrCorrupt) {
					t.Fatalf("%d of %d bytes: %v", n, len(src), err)
				}
			}
		}
	})
}

// Whatever bytes come: no panic, what is accepted is written the same again, and a
// step that is not of an order is refused or keeps M1 to M3.
func FuzzDecodeStep(f *testing.F) {
	f.Add([]byte("\x01\x01\x01\x01\x01\x1e\xc8\x01\x1e\x00\x00\x01\x1e\x00"))
	f.Add([]byte("\x01\x00\xaa\x01\x64\x00\xaa\x01\x01\x64\x00"))
	f.Add([]byte("\x01\x00\xc8\x01\x05\x00\x00\x02\x00\x05\x01\x01\x01\x01\x05\x01\x01m\x00\x00\x05"))
	f.Fuzz(func(t *testing.T, src []byte) {
		s, rest, err := DecodeStep(src)
		if err != nil {
			if !errors.Is(err, ErrCorrupt) && !errors.Is(err, ErrVersion) {
				t.Fatalf("an error of another family: %v", err)
			}
			return
		}
		if used := src[:len(src)-len(rest)]; !bytes.Equal(AppendStep(nil, &s), used) {
			t.Fatalf("%x is written %x", used, AppendStep(nil, &s))
		}
		var r Result
		if Replay(cart(priced("cap", 2, 100)), []Step{s, s}, &r); r.TotalAmount < 0 || r.TotalAmount > r.Amount {
			t.Fatalf("M1: %+v", r)
		}
	})
}
