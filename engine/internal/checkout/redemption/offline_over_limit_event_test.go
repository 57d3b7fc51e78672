package redemption_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

func TestSaleBeyondLimitIsPublishedAndCountedOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("ONCE", tenPercent+`,"redemption":{"quantity":1}}`)
	w.Redeem("ONCE", `,"order":{"amount":100}`)
	sell := func() {
		w.sells("ONCE 600 quantity_exceeded, NONE 4 not_found", naming(gave("ONCE", 600), gave("NONE", 4)), cartOf("17", 6000))
	}
	sell()
	sell()
	registry := prometheus.NewRegistry()
	registry.MustRegister(w.Redemption.Metrics.SoldBeyondLimit)
	if got := bootstraptest.Gathered(t, registry, "scrip_engine_sold_beyond_limit_total")[""]; got != 2 {
		t.Errorf("counted %v entries, want 2", got)
	}
	w.reopen()
	sell()

	var got []string
	group := w.Core.Shards[0]
	for seq := uint64(1); ; seq++ {
		var rec journal.Record
		found, err := domain.Record(group, seq, &rec)
		w.OK(err)
		if !found {
			break
		}
		if event, ok := w.EventOf(group, &rec); ok && event.Type == wire.EventSoldBeyondLimit {
			d := event.Data
			got = append(got, fmt.Sprintf("%s %q %d %s %s", d.OrderSourceID, d.Code, d.Amount.Value, d.Currency, d.Error))
		}
	}
	currency := w.beyondLimit(wire.BeyondOpen)[0].Currency
	want := []string{`17 "ONCE" 600 ` + currency + " quantity_exceeded", `17 "" 4 ` + currency + " not_found"}
	if !slices.Equal(got, want) {
		t.Errorf("events = %q, want %q", got, want)
	}
}
