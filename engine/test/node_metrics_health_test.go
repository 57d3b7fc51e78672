package test

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without this somebody on call does not see that a budget ends, that a key guesses, that there
// is no backup, or that a server drains.
func TestHealthMetrics(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *Config) { c.Registerer = reg })
	f := func(name, label string, want float64) {
		t.Helper()
		if got, ok := gathered(t, reg, name)[label]; !ok || got != want {
			t.Errorf("%s{%s}: %v, want %v", name, label, got, want)
		}
	}
	f("scrip_engine_state", "ready", 1)
	f("scrip_engine_backup_time_seconds", "", 0)
	camp := w.shop().TenPercent("Ending", `,"limits":[{"scope":"per_campaign","redemptions":4}]`, "")
	w.shop().Add(camp.ID, "END", `{"redemption":{"quantity":null}}`)
	for range 3 {
		w.shop().Redeem("END", "")
	}
	f("scrip_engine_campaign_limit_used_ratio", camp.ID+" Ending", 0.75)

	_, err := w.shop().Try("guess", "NOBODY", "")
	w.wants(err, wire.KeyNotFound)
	f("scrip_engine_key_unknown_codes_total", "", 1)

	const overLimit = "scrip_engine_campaign_over_limit_time_seconds"

	f(overLimit, " ", 0)
	w.shop().Redeem("END", "")

	for code, labels := range map[string]string{"END": camp.ID + " Ending", "NONE": " "} {
		var req wire.RedeemRequest
		w.ok(req.Decode([]byte(`{"sold":true,"redeemables":[{"object":"voucher","id":"` + code + `","given":{"amount":10}}],"order":{"source_id":"o-` + code + `","amount":100}}`)))

		call := w.Default()
		call.Key = code
		w.ok(w.Services().Redemption.Redeem(t.Context(), call, &req, new(wire.RedeemResponse)))

		if at := gathered(t, reg, overLimit)[labels]; at == 0 {
			t.Errorf("no over-limit sale of %q is reported", labels)
		}
	}

	for _, dir := range []string{"first", "second"} {
		w.clock.Advance(90e9)
		info, err := w.node.Backup(t.Context(), dir)
		w.ok(err)
		f("scrip_engine_backup_time_seconds", "", float64(info.At)/1000)
	}
	w.node.Drain()
	f("scrip_engine_state", "draining", 1)
	f("scrip_engine_state", "ready", 0)
}

func TestSerialGoroutinesAreMeasured(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *Config) { c.Registerer = reg })

	w.shop().Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	w.shop().Redeem("TEN", "")

	for _, labels := range []string{"log shard-0", "apply shard-0", "views shard-0", "log catalog", "apply catalog"} {
		await.Until(t, "busy time of "+labels, func() bool { return gathered(t, reg, "scrip_serial_busy_seconds_total")[labels] > 0 })
	}
}
