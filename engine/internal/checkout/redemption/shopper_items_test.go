package redemption_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestShopperMessageNamesMissingItems(t *testing.T) {
	const (
		twoFilms     = `,"order":{"items":[{"source_id":"film","price":500,"quantity":2}]}`
		cheapestFree = `"type":"PERCENT","percent_off":100,"effect":"APPLY_TO_CHEAPEST","aggregated_quantity_limit":1`
		film, lens   = `{"source_id":"film"}`, `{"source_id":"lens"}`
	)

	w := bootstraptest.New(t, 1)
	w.Product(`{"source_id":"film","name":"Film"}`)
	w.Product(`{"source_id":"lens","name":"Lens"}`)
	w.Call.Languages = "en"

	for code, tc := range map[string]struct{ discount, want string }{
		"THREE":   {cheapestFree + `,"buy":{"quantity":3,"of":[` + film + `]}`, "Add 1 × Film to"},
		"EITHER":  {cheapestFree + `,"buy":{"quantity":3,"of":[` + film + `,` + lens + `]}`, "Add 1 × Film / Lens to"},
		"ANY":     {cheapestFree + `,"buy":{"quantity":4}`, "Add 2 more"},
		"BUNDLE":  {`"type":"FIXED","fixed_amount":900,"bundle":[{"quantity":4,"of":[` + film + `]},{"quantity":1,"of":[` + lens + `]}]`, "Add 2 × Film + 1 × Lens to"},
		"PRODUCT": {`"type":"PERCENT","percent_off":10,"applicable_to":[` + lens + `]`, "Add 1 × Lens to"},
		"UNNAMED": {`"type":"PERCENT","percent_off":10,"applicable_to":[{"source_id":"x17"}]`, "Add 1 more"},
	} {
		t.Run(code, func(t *testing.T) {
			w.Create(code, `{"discount":{`+tc.discount+`}}`)

			if got := w.Declined(code, twoFilms, wire.KeyOrderRulesViolated).ShopperMessage; !strings.HasPrefix(got, tc.want) {
				t.Errorf("shopper_message = %q, want the prefix %q", got, tc.want)
			}
		})
	}
}
