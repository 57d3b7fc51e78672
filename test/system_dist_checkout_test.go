//go:build system

package test

import (
	"path/filepath"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// checkOutInTwoCalls quotes and redeems an order on a server with the recommended defaults.
func checkOutInTwoCalls(t *testing.T, url string) {
	t.Helper()

	check := func(err error) {
		t.Helper()

		if err != nil {
			t.Fatal(err)
		}
	}

	api, err := client.New(client.Config{URL: url, AppID: appID, AppToken: appToken})
	check(err)
	defer api.Close()

	var voucher wire.VoucherCreate
	check(wire.Decode([]byte(`{"discount": {"type": "PERCENT", "percent_off": 10}}`), &voucher))

	_, err = api.CreateVoucher(t.Context(), "TEN", &voucher)
	check(err)

	var cart wire.RedeemRequest
	check(cart.Decode([]byte(`{"redeemables": [{"object": "voucher", "id": "TEN"}], "session": {"key": "web-1", "paying": true},
		"order": {"source_id": "web-1", "items": [{"product_id": "jacket", "quantity": 1, "price": 6000}]}}`)))

	quote, err := api.Validate(t.Context(), &cart)
	check(err)

	cart.Order.Status, cart.ExpectedTotal = wire.OrderPaid, wire.Some(quote.Order.TotalAmount)
	_, err = api.Redeem(t.Context(), &cart)
	check(err)

	order, err := api.Order(t.Context(), "web-1")
	check(err)

	if order.Status != wire.OrderPaid || order.TotalAmount != 5400 {
		t.Errorf("order = %s at %d, want PAID at 5400", order.Status, order.TotalAmount)
	}
}

// sellFromTheArchive runs the archive's binary with nothing else in its root directory.
func sellFromTheArchive(t *testing.T, dist string) {
	root := t.TempDir()

	said(t, "sh", "-c", `tar -xf "$0"/scrip-*-linux-*.tar.gz -C "$1" --strip-components=1`, dist, root)
	said(t, "install", "-d", "-o", "65532", "-g", "65532", filepath.Join(root, "data"))
	serves(t, root, "65532:65532", "/scrip", "--data", "/data")
}
