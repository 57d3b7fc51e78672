package planfile

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

func TestListsRoundTrip(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		names := rapid.SliceOf(rapid.StringMatching(`[a|\\,é]([a |\\]*[a|\\])?`)).Draw(t, "names")

		if got := (Cells{Products: FormatList(names)}).List(Products); !slices.Equal(got, names) {
			t.Fatalf("names = %q, want %q", got, names)
		}
	})
}

func TestTimesRoundTrip(t *testing.T) {
	const hour = int64(time.Hour / time.Millisecond)

	suite.Check(t, func(t *rapid.T) {
		// Daylight saving time starts at midnight in Santiago.
		zone, err := time.LoadLocation(rapid.SampledFrom([]string{"UTC", "Europe/Berlin", "America/Santiago"}).Draw(t, "zone"))
		if err != nil {
			t.Fatal(err)
		}

		at := rapid.Int64Range(490_000, 520_000).Draw(t, "hours")*hour + rapid.Int64Range(0, 1).Draw(t, "milliseconds")

		for _, column := range []string{Start, End} {
			cells := Cells{column: FormatTime(column, at, zone)}
			if got, err := cells.Time(column, "", zone); got != at || err != nil {
				t.Fatalf("%v = %d, %v, want %d", cells, got, err, at)
			}
		}
	})
}

// A benefit that parses is the same after it is stored, exported and parsed again.
func FuzzBenefit(f *testing.F) {
	for _, kind := range Types() {
		for _, quantity := range []string{"", "1", "3"} {
			f.Add(kind, "2", quantity)
			f.Add(kind, "12,5", quantity)
		}
	}

	currency, err := money.ParseCurrency("EUR")
	if err != nil {
		f.Fatal(err)
	}

	f.Fuzz(func(t *testing.T, kind, value, quantity string) {
		want, err := Cells{Type: kind, Value: value, Quantity: quantity}.Benefit(currency)
		if err != nil {
			return
		}

		var discount wire.Discount
		want.WriteTo(&discount, nil)

		stored, _ := BenefitOf(&discount, currency)
		cells := Cells{}
		cells.SetBenefit(stored, currency)

		if got, err := cells.Benefit(currency); got != want || err != nil {
			t.Errorf("%v = %+v, %v, want %+v", cells, got, err, want)
		}
	})
}

func TestMain(m *testing.M) {
	suite.SeedProperties()
	m.Run()
}
