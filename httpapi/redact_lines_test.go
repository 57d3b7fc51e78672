package httpapi

import (
	"encoding/json"
	"strings"
	"testing"
)

const (
	engravedLines = `[{"source_id":"ring","price":9000,"quantity":1,"metadata":{"engraving":"private Ann"}},` +
		`{"source_id":"ring","price":9000,"quantity":1,"metadata":{"engraving":"private Bob"}}]`
	engravedCode = `"redeemables":[{"object":"voucher","id":"ENGRAVED"}]`
)

// startEngraver returns a shop with a checkout key named register, and a code whose rule reads the
// metadata of lines.
func startEngraver(t *testing.T) *team {
	n := startTeam(t, "null")

	key := n.want(200, "olga", post, "/v1/keys", `{"role":"CHECKOUT"}`)
	n.sessions["register"] = n.field(key, "app_id") + " " + n.field(key, "app_token")

	n.keep("ENGRAVING", "olga", post, "/v1/validation-rules",
		`{"name":"engraved","rules":{"1":{"name":"order.items.metadata_any","property":"engraving","conditions":{"$starts_with":["priv"]}}}}`)
	n.want(200, "olga", post, "/v1/vouchers/ENGRAVED",
		`{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null},"validation_rules":["{ENGRAVING}"]}`)

	return n
}

// storeEngravedOrder returns the request field that names a new stored order.
func (n *team) storeEngravedOrder(number string) string {
	n.t.Helper()
	n.want(200, "first", post, "/v1/orders", `{"source_id":"`+number+`","customer":{"source_id":"ann"},"items":`+engravedLines+`}`)

	return `"order":{"source_id":"` + number + `"}`
}

func (n *team) wantEngravings(response string, want ...string) {
	n.t.Helper()

	var order struct {
		Items []struct{ Metadata map[string]string }
	}
	n.decodeInto(response, &order)

	var got []string
	for _, line := range order.Items {
		got = append(got, line.Metadata["engraving"])
	}

	if strings.Join(got, ",") != strings.Join(want, ",") {
		n.t.Errorf("engravings = %q, want %q", got, want)
	}
}

func (n *team) decodeInto(response string, value any) {
	n.t.Helper()

	if err := json.Unmarshal([]byte(response), value); err != nil {
		n.t.Fatal(err, response)
	}
}

func (n *team) orderIn(response string) string {
	n.t.Helper()

	var body struct{ Order json.RawMessage }
	n.decodeInto(response, &body)

	return string(body.Order)
}

func TestCheckoutKeysDoNotSeeStoredLineMetadata(t *testing.T) {
	n := startEngraver(t)

	requests := map[string]struct{ path, body string }{
		"validation":    {"/v1/validations", `{CODE,ORDER}`},
		"automatic":     {"/v1/validations", `{ORDER,"options":{"automatic_promotions":true}}`},
		"one-code":      {"/v1/vouchers/ENGRAVED/validate", `{ORDER}`},
		"explanation":   {"/v1/explain", `{CODE,ORDER}`},
		"qualification": {"/v1/qualifications", `{ORDER}`},
		"dry-run":       {"/v1/redemptions", `{CODE,ORDER,"dry":true}`},
		"redemption":    {"/v1/redemptions", `{CODE,ORDER}`},
		"stack":         {"/v1/redemptions", `{CODE,ORDER,"options":{"automatic_promotions":true}}`},
		"legacy":        {"/v1/vouchers/ENGRAVED/redemption", `{ORDER}`},
		"batch":         {"/v1/redemptions/batch", `{"redemptions":[{CODE,ORDER}]}`},
	}

	for name, request := range requests {
		body := strings.NewReplacer("CODE", engravedCode, "ORDER", n.storeEngravedOrder(name)).Replace(request.body)

		for _, attempt := range []string{"first", "repeated"} {
			if response := n.want(200, "register", post, request.path, body); strings.Contains(response, "private") {
				t.Errorf("the %s %s reveals the metadata: %s", attempt, name, response)
			}
		}
	}

	stored := `{` + engravedCode + `,"order":{"source_id":"validation"}}`
	n.wantEngravings(n.orderIn(n.want(200, "first", post, "/v1/validations", stored)), "private Ann", "private Bob")

	own := `{` + engravedCode + `,"order":{"source_id":"validation","items":` + engravedLines + `}}`
	n.wantEngravings(n.orderIn(n.want(200, "register", post, "/v1/validations", own)), "private Ann", "private Bob")
}

func TestRedactedLinesCanBeSentBack(t *testing.T) {
	const paying = engravedCode + `,"session":{"type":"LOCK","key":"cart","paying":true}`

	n := startEngraver(t)
	order := n.orderIn(n.want(200, "register", post, "/v1/validations", `{`+paying+`,`+n.storeEngravedOrder("1001")+`}`))

	// Only the quote still gives the earlier price.
	n.want(200, "olga", put, "/v1/vouchers/ENGRAVED", `{"discount":{"type":"PERCENT","percent_off":5}}`)

	sale := n.want(200, "register", post, "/v1/redemptions", `{`+paying+`,"expected_total":16200,"order":`+order+`}`)
	if strings.Contains(sale, "private") {
		t.Errorf("the redemption reveals the metadata: %s", sale)
	}

	var redeemed struct{ Redemptions []struct{ ID string } }
	n.decodeInto(sale, &redeemed)
	n.wantEngravings(n.orderIn(n.want(200, "first", get, "/v1/redemptions/"+redeemed.Redemptions[0].ID, "")), "private Ann", "private Bob")

	var echoed struct{ Items []json.RawMessage }
	n.decodeInto(order, &echoed)
	ann, bob := string(echoed.Items[0]), string(echoed.Items[1])

	n.want(200, "first", put, "/v1/orders/1001", `{"status":"PAID","items":[`+ann+`,`+bob+`]}`)
	n.wantEngravings(n.want(200, "first", get, "/v1/orders/1001", ""), "private Ann", "private Bob")

	n.want(200, "first", post, "/v1/orders/1001/changes", `{"order":{"items":[`+bob+`]}}`)
	n.wantEngravings(n.want(200, "first", get, "/v1/orders/1001", ""), "private Bob")
}

func TestUnknownPlaceholdersAreRejected(t *testing.T) {
	n := startEngraver(t)
	order := n.orderIn(n.want(200, "register", post, "/v1/validations", `{`+engravedCode+`,`+n.storeEngravedOrder("cart-1")+`}`))

	otherOrder := strings.ReplaceAll(order, "cart-1", "order-1")
	edited := strings.ReplaceAll(order, `{"scrip_redacted"`, `{"gift":true,"scrip_redacted"`)

	for _, request := range []struct{ path, body, field string }{
		{"/v1/redemptions", `{` + engravedCode + `,"order":` + otherOrder + `}`, "order.items[0].metadata"},
		{"/v1/validations", `{` + engravedCode + `,"order":` + edited + `}`, "order.items[0].metadata"},
		{"/v1/orders", otherOrder, "items[0].metadata"},
	} {
		if got := n.field(n.want(400, "first", post, request.path, request.body), "field"); got != request.field {
			t.Errorf("%s rejects the field %q, want %q", request.path, got, request.field)
		}
	}
}
