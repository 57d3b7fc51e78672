package demo

import (
	"bytes"
	"encoding/csv"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The currencies have two, zero and three decimals, and the zones are furthest from UTC.
func TestWeeklyPlans(t *testing.T) {
	t.Parallel()

	for currency, zone := range map[string]string{"USD": "UTC", "JPY": "Pacific/Kiritimati", "KWD": "Pacific/Pago_Pago"} {
		t.Run(currency, func(t *testing.T) {
			t.Parallel()

			now := time.Date(2026, time.December, 29, 4, 0, 0, 0, time.UTC)
			e := seededShop(t, engine.Config{Currency: currency, TimeZone: zone}, now)

			checkRegisterPrices(t, e)
			checkPendingPlan(t, e)
			checkPromotionsWereUsed(t, e, now)
		})
	}
}

func checkRegisterPrices(t *testing.T, e *engine.Engine) {
	t.Helper()

	order := &wire.Order{Items: []wire.OrderItem{
		{ProductID: "PUMP", Quantity: wire.Some[int64](1)},
		{ProductID: "BISCUIT", Quantity: wire.Some[int64](3)},
	}}
	sale := &wire.RedeemRequest{Order: order, Options: wire.Options{AutomaticPromotions: true, InStore: true}}

	var priced wire.ValidationResponse
	check(t, e.Validate(t.Context(), e.Default(), sale, &priced))

	if got, want := priced.Order.TotalAmount, int64(3900+2*400); got != want {
		t.Errorf("total = %d, want %d", got, want)
	}
}

func checkPendingPlan(t *testing.T, e *engine.Engine) {
	t.Helper()

	requests, err := e.Services().Access.Requests(t.Context(), e.Default())
	check(t, err)

	if len(requests.Data) != 1 || requests.Data[0].Status != wire.RequestWaiting {
		t.Errorf("requests = %+v, want one that is waiting", requests.Data)
	}

	project, err := e.Services().Access.Project(t.Context(), e.Default())
	check(t, err)

	if project.Releases.Campaigns {
		t.Error("the demo still requires approvals")
	}

	users, err := e.Services().Access.StaffMembers(t.Context(), e.Default())
	check(t, err)

	if len(users.Data) != 0 {
		t.Errorf("users = %d, want 0", len(users.Data))
	}
}

func checkPromotionsWereUsed(t *testing.T, e *engine.Engine, now time.Time) {
	t.Helper()

	var file bytes.Buffer
	opened := wire.Time(now.AddDate(0, 0, -Days).UnixMilli())
	check(t, e.Services().Plans.ExportPromotions(t.Context(), e.Default(), opened, 0, &file))

	rows, err := csv.NewReader(&file).ReadAll()
	check(t, err)

	if got := len(rows) - 1; got != 10 {
		t.Fatalf("promotions = %d, want 10", got)
	}

	uses := slices.Index(rows[0], "uses")
	for _, row := range rows[1:] {
		if row[uses] == "0" {
			t.Errorf("%s was never used", row[1])
		}
	}
}
