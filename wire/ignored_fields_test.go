package wire

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Each @ is a place for an unknown field, with the path prefix at the same index.
const bodyWithPlaces = `{@"metadata":{"a":[{"b":"}"}]},"redeemables":[{"object":"voucher","id":"A"},{@"object":"voucher","id":"B"}],
	"order":{@"total_applied_discount_amount":0,"items":[{"price":1},{@"price":2,"product":{@"name":"\"["}}]},"session":{@"key":"k"}}`

func TestIgnoredFieldsHaveTheirPaths(t *testing.T) {
	t.Parallel()

	prefixes := []string{"", "redeemables[1].", "order.", "order.items[1].", "order.items[1].product.", "session."}
	values := []string{`1`, `null`, ` "x"`, "\n[{}, {\"a\":[]}]", `{"zebra":{}}`}

	var req RedeemRequest // reused, as by the server

	for seed := range uint64(200) {
		rng, body := rand.New(rand.NewPCG(seed, 0)), bodyWithPlaces

		var got, want []string

		for _, prefix := range prefixes {
			var fields string
			for i := range rng.IntN(3) {
				fields += fmt.Sprintf(`"z\u0065bra%d" :%s,`, i, values[rng.IntN(len(values))])
				want = append(want, fmt.Sprint(prefix, "zebra", i))
			}

			body = strings.Replace(body, "@", fields, 1)
		}

		if err := req.Decode([]byte(body)); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}

		for _, field := range req.IgnoredFields() {
			got = append(got, field.Path)
		}

		if !slices.Equal(got, want) {
			t.Fatalf("seed %d: paths = %q, want %q", seed, got, want)
		}
	}
}

func TestCustomerInsideAnOrder(t *testing.T) {
	t.Parallel()

	for _, c := range []struct {
		inside, outside string
		want            string // the customer's ID or source ID
		wantIgnored     int
	}{
		{`"customer":{"source_id":"ann"}`, ``, "ann", 0},
		{`"customer": "ann"`, ``, "ann", 0},
		{`"customer_id":"cust_1"`, ``, "cust_1", 0},
		{`"customer_id":"cust_1","customer":{"id":"cust_1","object":"customer"}`, ``, "cust_1", 0},
		{`"customer_id":null,"customer":null`, ``, "", 0},
		{`"customer_id":"ann"`, `,"customer":"bob"`, "bob", 1},
		{`"customer_id":"ann"`, `,"tracking_id":"bob"`, "", 1},
	} {
		var req RedeemRequest
		if err := req.DecodeCart([]byte(`{"order":{` + c.inside + `,"amount":1}` + c.outside + `}`)); err != nil {
			t.Fatal(err)
		}

		var got string
		if req.Customer != nil {
			got = req.Customer.ID + req.Customer.SourceID
		}

		if ignored := len(req.IgnoredFields()); got != c.want || ignored != c.wantIgnored {
			t.Errorf("%s%s: customer = %q with %d ignored fields, want %q with %d", c.inside, c.outside, got, ignored, c.want, c.wantIgnored)
		}
	}
}

func FuzzIgnoredFields(f *testing.F) {
	f.Add(strings.ReplaceAll(bodyWithPlaces, "@", `"":[1],`))

	f.Fuzz(func(t *testing.T, body string) {
		var req RedeemRequest
		if req.Decode([]byte(body)) != nil {
			return
		}

		ignored := req.IgnoredFields()
		if len(ignored) != len(req.in.skipped) {
			t.Fatalf("found %d of %d skipped fields", len(ignored), len(req.in.skipped))
		}

		for _, field := range ignored {
			if !strings.HasSuffix(field.Path, spelling.Truncate(field.name)) {
				t.Errorf("path of %q = %q", field.name, field.Path)
			}
		}
	})
}
