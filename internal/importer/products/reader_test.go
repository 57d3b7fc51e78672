package products

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
)

// completedRows returns a file's rows, sorted and with their cells joined by semicolons.
func completedRows(t testing.TB, header string, rows []string) (all []string) {
	t.Helper()
	text := header + "\n" + strings.Join(rows, "\n") + "\n"
	open := func() (*spreadsheet.Table, error) {
		return spreadsheet.Open(strings.NewReader(text), int64(len(text)), spreadsheet.Options{IsHeader: HasVariants})
	}

	reader, err := Open(open, Mapping{Header: strings.Split(header, ";"), Rewrite: slices.Clone[[]string]})
	if err != nil {
		t.Fatal(err)
	}

	for {
		cells, err := reader.Read()
		if errors.Is(err, io.EOF) {
			slices.Sort(all)
			return all
		}
		if err != nil {
			t.Fatal(err)
		}

		all = append(all, strings.Join(cells, ";"))
	}
}

func TestRowOrderDoesNotMatter(t *testing.T) {
	// Each maps a row to its completed form. # is the number of the product.
	layouts := map[string][][2]string{
		"Handle;Title;Vendor;Option1 Value;Variant SKU;Variant Price": {
			{"h#;Hat;V#;S;S#;5.00", "h#;Hat, S;V#;S;S#;5.00"},
			{"H#;;;M;M#;", "H#;Hat, M;V#;M;M#;"},
			{"h#;;;L;;7.00", "h#;Hat, L;V#;L;h#:L;7.00"},
			{"h#;;;;;", ""},
			{"Total;;;;;12.00", "Total;;;;;12.00"},
		},
		"ID;SKU;Name;Brand;Price;Parent": {
			{"#1;P#;Hat;V#;5.00;", "#1;P#;Hat;V#;5.00;"},
			{"#2;R#;Red;;;id:#1", "#2;R#;Red;V#;;id:#1"},
			{"#3;B#;;;6.00;P#", "#3;B#;Hat;V#;6.00;P#"},
		},
	}

	for header, templates := range layouts {
		for seed := range uint64(20) {
			rng := rand.New(rand.NewPCG(seed, 0))

			var rows, want []string
			for product := range 1 + rng.IntN(15) {
				number := strings.NewReplacer("#", fmt.Sprint(product+1))
				for _, template := range templates[:1+rng.IntN(len(templates))] {
					rows = append(rows, number.Replace(template[0]))
					if template[1] != "" {
						want = append(want, number.Replace(template[1]))
					}
				}
			}
			rng.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
			slices.Sort(want)

			if got := completedRows(t, header, rows); !slices.Equal(got, want) {
				t.Fatalf("seed %d: rows = %q, want %q", seed, got, want)
			}
		}
	}
}
