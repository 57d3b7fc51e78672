package redemption_test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
)

func TestLongLinesAreStoredCompressed(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct{ customer, metadata string }{
		"encrypted strings":  {`{"source_id":"ann"}`, `{"engraving":"for Ann"}`},
		"strings of a guest": {`null`, `{"engraving":"for Ann"}`},
		"nothing to encrypt": {`{"source_id":"ann"}`, `{"sizes":[1,2]}`},
		"no strings":         {`{"source_id":"ann"}`, `{"size":1}`},
	} {
		inTermsShop(t, name, func(s termsShop) {
			s.promotion("offer", percentOffOrder(10))

			line := `{"source_id":"mug","quantity":1,"price":100,"metadata":` + tc.metadata + `}`
			lines := strings.Repeat(line+",", 99) + line
			s.sell(9000, automatically, `"customer":`+tc.customer, `"order":{"source_id":"o","items":[`+lines+`]}`)

			order, err := s.Orders.ReadOrder(s.Context(), &s.Call, "o")
			s.OK(err)

			_, err = order.Ledger()
			s.OK(err)

			isCompressed := func(tag journal.Tag, _ []byte, isPacked bool) bool { return tag == journal.TagItems && isPacked }
			if !journal.AnyField(order.Stored(0).Parent.Details, isCompressed) {
				s.Error("the lines are not compressed")
			}
		})
	}
}
