package retailer

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Package bench tests builds against a server.

func generate(t *testing.T, c Config) *Retailer {
	t.Helper()

	r, err := New(c)
	if err != nil {
		t.Fatal(err)
	}

	return r
}

func TestInvalidSizes(t *testing.T) {
	t.Parallel()

	for want, c := range map[string]Config{
		"scale: 0.001": {Scale: 0.001},
		"scale: 1.5":   {Scale: 1.5},
		"scale: NaN":   {Scale: math.NaN()},
		"weeks: -1":    {Weeks: -1},
		"weeks: 157":   {Weeks: WeeksMax + 1},
	} {
		if _, err := New(c); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error = %v, want one with %q", err, want)
		}
	}
}

func TestFullSize(t *testing.T) {
	t.Parallel()

	size := generate(t, Config{Scale: 1, Weeks: WeeksMax}).Size()
	if products, ended := size.Products+size.SKUs(), size.Weeks*size.Promotions(); products != 500_000 || ended != 312_000 {
		t.Errorf("%d products and SKUs and %d ended promotions, want 500000 and 312000", products, ended)
	}
}

func TestSeedDeterminesCarts(t *testing.T) {
	t.Parallel()

	carts := func(seed uint64) []string { return generate(t, Config{Seed: seed}).carts }
	if first := carts(1); !slices.Equal(first, carts(1)) || slices.Equal(first, carts(2)) {
		t.Error("the carts do not follow from the seed")
	}
}

func TestBarcode(t *testing.T) {
	t.Parallel()

	if got := Barcode(0, 1); got != "9520000000011" {
		t.Errorf("barcode = %s, want 9520000000011", got)
	}
}

// firstWeek returns the discounts of the first week, with collection names as IDs.
func firstWeek(r *Retailer) []string {
	b := builder{Retailer: r}
	for i := range r.size.Collections() {
		b.collectionIDs = append(b.collectionIDs, r.collectionName(i))
	}

	return b.weeklyDiscounts(0)
}

func TestWeeklyMixAtFullSize(t *testing.T) {
	t.Parallel()

	all := strings.Join(firstWeek(&Retailer{size: SizeAt(1, WeeksMax)}), "")
	for text, want := range map[string]int{`"type"`: 2000, "products_collection": 200, "bundle": 400} {
		if got := strings.Count(all, text); got != want {
			t.Errorf("promotions with %s = %d, want %d", text, got, want)
		}
	}
}

// averageCart returns the lines of the average cart, and the weekly promotions that match any of them.
func averageCart(t *testing.T, r *Retailer) (lines, matches float64) {
	const carts = 100

	discounts := firstWeek(r)
	for _, cart := range r.carts[:carts] {
		items, err := wire.DecodeItems([]byte("[" + cart + "]"))
		if err != nil {
			t.Fatal(err)
		}
		lines += float64(len(items))

		var names []string
		for _, item := range items[:len(items)-1] {
			digits, _, _ := strings.Cut(strings.TrimPrefix(item.SourceID, r.config.Prefix+"p"), "-")
			number, err := strconv.Atoi(digits)
			if err != nil {
				t.Fatal(err)
			}

			p := r.product(number)
			names = append(names, r.ProductID(number)+`"`, r.collectionName(p.category)+`"`, r.collectionName(p.brand)+`"`)
		}

		for _, discount := range discounts {
			if slices.ContainsFunc(names, func(name string) bool { return strings.Contains(discount, name) }) {
				matches++
			}
		}
	}

	return lines / carts, matches / carts
}

func TestCartsMatchAsManyPromotionsAtEveryScale(t *testing.T) {
	t.Parallel()

	for _, scale := range []float64{ScaleMin, 0.05, 0.18} {
		lines, matches := averageCart(t, generate(t, Config{Seed: 1, Scale: scale}))
		t.Logf("scale %g: %.1f lines match %.1f promotions", scale, lines, matches)

		if math.Abs(lines-20) > 2 || math.Abs(matches-11) > 1 {
			t.Errorf("scale %g: want about 20 lines and 11 promotions", scale)
		}
	}
}
