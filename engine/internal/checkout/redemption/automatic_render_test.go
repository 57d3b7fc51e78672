package redemption_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestOffersHaveTranslatedDisplayNames(t *testing.T) {
	for languages, want := range map[string]string{"": "Pot week", "de": "Topfwoche", "fr, de-AT;q=0.8": "Topfwoche", "fr": "Pot week"} {
		t.Run(languages, func(t *testing.T) {
			s := newStorefront(t)
			s.promotion("stock", percentOffItems(20, "pot"), `"display_name":"Pot week","display_names":{"de":"Topfwoche"}`)
			s.Call.Languages = languages

			for operation, order := range map[string]*wire.OrderCalculated{
				"validation": s.price(1600, automatically, orderOf("o", "1*pot@2000")).Order,
				"redemption": s.sell(1600, automatically, orderOf("o", "1*pot@2000")).Order,
				"preview":    s.change("stock:800", `"dry":true`, orderOf("o", "2*pot@2000")).Order,
				"change":     s.change("stock:800", orderOf("o", "2*pot@2000")).Order,
			} {
				if !strings.Contains(string(order.AppendJSON(nil)), `"display_name":"`+want+`"`) {
					t.Errorf("offers of the %s = %s, want the display name %q", operation, jsonOf(t, order.Offers), want)
				}
			}
		})
	}
}
