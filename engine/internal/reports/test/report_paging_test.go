package test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) redeemTimes(code string, times int) {
	w.Helper()

	for range times {
		w.Redeem(code, anOrder)
	}
}

func TestDiscountCostsSortAndPage(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	for name, uses := range map[string]int{"tea": 5, "mug": 2, "cup": 2, "pot": 1, "teapot": 3, "unused": 0, "deleted": 4} {
		w.sale(name, "")
		w.redeemTimes(name, uses)
	}
	_, err := w.Campaigns.DeleteCampaign(t.Context(), w.Call, "deleted")
	w.OK(err)

	for name, test := range map[string]struct {
		query   queries.ReportQuery
		rows    string
		count   int64
		hasMore bool
	}{
		"unpaged":         {queries.ReportQuery{}, "tea=500 teapot=300 cup=200 mug=200 pot=100 =400", 0, false},
		"first page":      {queries.ReportQuery{Limit: 2}, "tea=500 teapot=300", 6, true},
		"last page":       {queries.ReportQuery{Limit: 2, Number: 3}, "pot=100 =400", 6, false},
		"remainder alone": {queries.ReportQuery{Limit: 5, Number: 2}, "=400", 6, false},
		"past the end":    {queries.ReportQuery{Limit: 5, Number: 3}, "", 6, false},
		"unknown order":   {queries.ReportQuery{Limit: 2, Order: "color"}, "tea=500 teapot=300", 6, true},
		"lowest":          {queries.ReportQuery{Limit: 1, Order: "cost_amount"}, "pot=100", 6, true},
		"by name":         {queries.ReportQuery{Limit: 2, Order: "campaign"}, "cup=200 mug=200", 6, true},
		"search":          {queries.ReportQuery{Limit: 5, Search: "POT"}, "teapot=300 pot=100", 2, false},
	} {
		got, err := w.Reports.DiscountCosts(t.Context(), w.Call, test.query)
		w.OK(err)

		var rows []string
		for _, row := range got.Data {
			rows = append(rows, fmt.Sprintf("%s=%d", row.Campaign, row.Cost))
		}

		if joined := strings.Join(rows, " "); joined != test.rows {
			t.Errorf("%s: rows = %q, want %q", name, joined, test.rows)
		}
		if got.RowCount != test.count || got.HasMore != test.hasMore || got.Total.Cost != 1700 {
			t.Errorf("%s: count, has more, total = %d, %t, %d, want %d, %t, 1700", name, got.RowCount, got.HasMore, got.Total.Cost, test.count, test.hasMore)
		}
	}
}

func TestOverviewFiltersAndOrders(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	w.sale("busy", "")
	w.sale("capped", `,"limits":[{"scope":"per_campaign","redemptions":100}]`)
	w.sale("second", w.dateIn("start_date", 2*aDay))
	w.sale("first", w.dateIn("expiration_date", 2*aDay))
	w.sale("draft", `,"draft":true`)
	w.redeemTimes("busy", 3)
	w.redeemTimes("capped", 2)

	handover := wire.Time(w.Core.Clock.Now().Add(2 * aDay).Truncate(time.Second).UnixMilli())
	dated := wire.Some(true)

	w.Advance(time.Second)
	edited, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "second", bootstraptest.Decode[wire.CampaignUpdate](t, `{"description":"new"}`))
	w.OK(err)

	for name, test := range map[string]struct {
		query queries.OverviewQuery
		want  string
	}{
		"busiest":       {queries.OverviewQuery{Order: "-this_week", Limit: 2}, "busy running, capped running"},
		"last edited":   {queries.OverviewQuery{Order: "-updated_at", Limit: 1}, "second scheduled"},
		"by start":      {queries.OverviewQuery{Order: "start_date", Limit: 3, Number: 2}, "draft draft, second scheduled"},
		"active":        {queries.OverviewQuery{State: wire.StateActive}, "first running, capped running, busy running, second scheduled"},
		"unknown order": {queries.OverviewQuery{State: wire.StateActive, Order: "color"}, "first running, capped running, busy running, second scheduled"},
		"one":           {queries.OverviewQuery{CampaignID: edited.ID}, "second scheduled"},
		"unknown":       {queries.OverviewQuery{CampaignID: "camp_none"}, ""},
		"limit scope":   {queries.OverviewQuery{LimitScope: wire.ScopePerCampaign}, "capped running"},
		"undated":       {queries.OverviewQuery{Dated: wire.Some(false)}, "capped running, busy running, draft draft"},
		"before":        {queries.OverviewQuery{Dated: dated, ValidBefore: handover}, "first running"},
		"after":         {queries.OverviewQuery{Dated: dated, ValidAfter: handover}, "second scheduled"},
		"across":        {queries.OverviewQuery{Dated: dated, ValidAfter: handover - 1, ValidBefore: handover + 1}, "first running, second scheduled"},
	} {
		if _, rows := w.overview(test.query); rows != test.want {
			t.Errorf("%s: rows = %q, want %q", name, rows, test.want)
		}
	}
}

func TestPromotionEndsWithItsLastTier(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	tier := `{"name":"tea","action":{"discount":{"type":"AMOUNT","amount_off":100}}` + w.dateIn("expiration_date", aDay) + `}`
	w.Campaign(`{"name":"tea","campaign_type":"PROMOTION","promotion":{"tiers":[` + tier + `]}}`)

	wantRows := func(state, want string) {
		t.Helper()

		if _, rows := w.overview(queries.OverviewQuery{State: state}); rows != want {
			t.Errorf("%s: rows = %q, want %q", state, rows, want)
		}
	}

	wantRows(wire.StateRunning, "tea running")

	w.Advance(aDay)
	wantRows(wire.StateRunning, "")
	wantRows(wire.StateEnded, "tea ended")

	_, err := w.Campaigns.UpdateCampaign(t.Context(), w.Call, "tea", &wire.CampaignUpdate{Archived: wire.Some(true)})
	w.OK(err)
	wantRows(wire.StateArchived, "tea ended")
}
