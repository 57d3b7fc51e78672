package test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a customer whose order changes on the day after would have used up that day's discount, too; or she could use it
// twice in a day by changing an order.
func TestAChangedOrderCountsOnTheDayOfItsCode(t *testing.T) {
	w := newWorld(t, 1)
	w.limited("Daily", `{"scope":"per_customer_per_campaign","period":"day","redemptions":1}`, "")
	w.shop().Add("Daily", "DAILY", `{}`)
	order := func(number string) string {
		return `,"customer":{"source_id":"ann"},"order":{"source_id":"` + number + `","items":[` + goodsLine("tea", 1, 1000) + `]}`
	}
	_, err := w.tryStack("", "DAILY", order("monday"))
	w.ok(err)
	_, err = w.tryStack("", "DAILY", order("again"))
	w.wants(err, wire.KeyQuantityExceeded)
	w.clock.Advance(24 * time.Hour)
	w.changes("monday", `{"order":`+items(goodsLine("tea", 2, 1000))+`}`, "1000 0")
	_, err = w.tryStack("", "DAILY", order("tuesday"))
	w.ok(err)
	_, err = w.tryStack("", "DAILY", order("tuesday-2"))
	w.wants(err, wire.KeyQuantityExceeded)
}
