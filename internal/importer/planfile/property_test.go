package planfile

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

const propertySeed = 1

func TestRoundedNumbersAreExactAmounts(t *testing.T) {
	random := rand.New(rand.NewPCG(propertySeed, 0))

	for code, perMinorUnit := range map[string]int64{"JPY": 10_000, "USD": 100, "KWD": 10} {
		currency, err := money.ParseCurrency(code)
		if err != nil {
			t.Fatal(err)
		}

		for range 1000 {
			n := 10_000 + random.Int64N(20_000_000)
			text, changed := spelling.Round(fmt.Sprintf("%d.%04d", n/10_000, n%10_000), currency.Exponent())

			got, err := Cells{Value: text}.Money(Value, currency)
			if want := (n + perMinorUnit/2) / perMinorUnit; err != nil || got != want || changed != (n%perMinorUnit != 0) {
				t.Fatalf("seed %d: %s %s = %d (%v), want %d", propertySeed, text, code, got, err, want)
			}
		}
	}
}

func TestMergeKeepsOrRejectsEveryRow(t *testing.T) {
	random := rand.New(rand.NewPCG(propertySeed, 0))

	var rows []Row

	for line := range int64(300) {
		product := FormatList([]string{fmt.Sprint(`a|\`, line)})
		rows = append(rows, Row{Line: line, Cells: Cells{ID: fmt.Sprint(random.IntN(40)), Value: fmt.Sprint(random.IntN(2)), Products: product}})
	}

	rejected := map[int64]bool{}
	merged := Merge(rows, func(row Row, _ error) { rejected[row.Line] = true })

	for _, row := range rows {
		into := merged[slices.IndexFunc(merged, func(m Row) bool { return m.Cells[ID] == row.Cells[ID] })].Cells
		isKept := slices.Contains(into.List(Products), row.Cells.List(Products)[0])

		if agrees := into[Value] == row.Cells[Value]; isKept != agrees || rejected[row.Line] == agrees {
			t.Errorf("seed %d: line %d kept = %t, want %t", propertySeed, row.Line, isKept, agrees)
		}
	}
}
