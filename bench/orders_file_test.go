package bench

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const ordersHeader = "Order,Date,Customer ID,Total,SKU,Quantity,Unit price\n"

func writeOrders(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "orders.csv")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestOrdersReplay(t *testing.T) {
	w := newWorld(t)
	c := small(t, scenarioOrders, w.http)
	c.Runs, c.Codes = 1, 1
	c.OrdersFile = writeOrders(t, ordersHeader+`1,01/02/2025,private,12.50,"té ""x""",2,5.00
1,,,,cup,1,2.50
2,01/02/2025,,3.00,cup,1,3.00
3,01/02/2025,private,oops,cup,1,3.00
4,01/22/2025,private,4.00,cup,1,4.00
`)
	f, err := readOrders(c.OrdersFile)
	if err != nil || len(f.orders) != 3 || f.items != 4 || f.skipped != 1 || !strings.HasPrefix(f.firstProblem, "line 5") {
		t.Fatalf("read %+v, %v", f, err)
	}
	expect(t, measure(t, c), "redeem", 150)

	// The audit's retries must match the requests of the run, including the second pass of the file.
	shape := newBench(c).shape()
	shape.orders = &orders{replay: f.orders}
	for key, amount := range []int64{1250, 300, 400, 1250} {
		req, err := shape.retry(&Op{Key: uint64(key)})
		if err != nil {
			t.Fatal(err)
		}
		text := string(req.AppendJSON(nil))
		if req.Order.Amount.Value != amount || (req.Customer == nil) != (key == 1) || strings.Contains(text, "private") {
			t.Errorf("request %d: %s", key, text)
		}
		if _, err := w.http.Admin.Redeem(t.Context(), shape.Key(uint64(key)), req); err != nil {
			t.Errorf("retry %d: %v", key, err)
		}
	}
	v, err := w.http.Admin.Voucher(t.Context(), shape.Codes.Code(0))
	if err != nil || v.Redemption.RedeemedQuantity != 150 {
		t.Errorf("after the retries: %+v, %v", v, err)
	}
}

func TestInvalidOrdersFile(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ scenario, path, want string }{
		{scenarioOrders, filepath.Join(t.TempDir(), "missing.csv"), "missing.csv"},
		{scenarioOrders, t.TempDir(), "regular file"},
		{scenarioOrders, writeOrders(t, ""), "empty"},
		{scenarioOrders, writeOrders(t, "a,b\n1,2\n"), "Order number"},
		{scenarioOrders, writeOrders(t, ordersHeader), "no valid orders"},
		{scenarioOrders, writeOrders(t, ordersHeader+"1,2025-01-01,c,oops,cup,1,3.00\n"), "line 2: Total"},
		{scenarioShop, writeOrders(t, "Order,Date,Total\n1,2025-01-01,3.00\n"), "line items"},
		{"hot", "orders.csv", "orders scenario"},
	} {
		c := small(t, tc.scenario, Target{})
		c.OrdersFile = tc.path
		if _, err := Planned(c); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("got %v, want an error with %q", err, tc.want)
		}
	}
}
