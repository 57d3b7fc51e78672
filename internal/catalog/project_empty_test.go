package catalog

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// The proposer checks this too, but a write can overtake its command.
func TestCurrencyChangeNeedsAnEmptyProject(t *testing.T) {
	m := newShop(t)

	toYen := &UpdateProject{Project: 1, Currency: Set("JPY")}

	m.ok(toYen)
	m.ok(&UpdateProject{Project: 1, GoodwillADay: Set[int64](5000)})
	m.wants(coupon.Reevaluate, header(), &UpdateProject{Project: 1, Currency: Set("HUF")})

	if got := m.c.View().Project(1).Currency; got != "JPY" {
		t.Errorf("currency = %s, want JPY", got)
	}
}
