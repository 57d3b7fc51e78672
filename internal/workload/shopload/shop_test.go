package shopload

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

func TestTotal(t *testing.T) {
	t.Parallel()

	shop := New("x-", GenerateCarts(1, 1), 2, 1)
	shop = shop.WithCarts([]Cart{{{shop.Promotions[1].Products[0], 3, 333}, {1 << 20, 1, 505}}})

	for body, valid := range map[string]bool{
		`{"valid":true,"order":{"total_amount":1219}}`:  true,
		`{"valid":true,"order":{"total_amount":1220}}`:  false,
		`{"valid":false,"order":{"total_amount":1219}}`: false,
		`{"valid":true}`: false,
	} {
		if err := shop.Check(Price, 0, []byte(body)); (err == nil) != valid {
			t.Errorf("%s: error = %v", body, err)
		}
	}
}

func TestCartsMatchAsManyPromotionsAtEverySize(t *testing.T) {
	t.Parallel()

	for _, promotions := range []int{100, 1000, PromotionsMax} {
		matches := 0
		for _, cart := range New("", GenerateCarts(500, 1), promotions, 1).carts {
			matches += cart.matches
		}

		if mean := float64(matches) / 500; mean < 3 || mean > 4.5 {
			t.Errorf("%d promotions: a cart matches %.1f, want about 4", promotions, mean)
		}
	}
}

func TestReadCarts(t *testing.T) {
	t.Parallel()

	const text = `Order,Date,Thing,Quantity,Unit price
1,2025-01-02,"té ""x""",2,5.00
2,2025-01-02,cup,1,3.00
1,2025-01-02,cup,1,2.50
3,2025-01-02,cup,1,oops
`
	path := filepath.Join(t.TempDir(), "orders.csv")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	file, err := ReadCarts(path, []string{"Thing=items.source_id"})
	if err != nil {
		t.Fatal(err)
	}

	want := []Cart{{{0, 2, 500}, {1, 1, 250}}, {{1, 1, 300}}}
	if !reflect.DeepEqual(file.Carts, want) || file.Skipped != 1 {
		t.Errorf("carts = %v with %d skipped, want %v with 1", file.Carts, file.Skipped, want)
	}

	if _, err := ReadCarts(path, []string{"Absent=items.source_id"}); err == nil || !strings.Contains(err.Error(), "Absent") {
		t.Errorf("error = %v, want one that names the column", err)
	}
}
