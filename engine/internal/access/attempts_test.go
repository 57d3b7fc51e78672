package access

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Somebody who tries 250,000 codes a second, or keys, was seen by nobody: no metric had it,
// and no line of the log. A line a minute must not be one that the guesser writes.
func TestAttemptsAreCountedAndLogged(t *testing.T) {
	var input bytes.Buffer
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *config) { c.Registerer = reg })
	ctx := context.Background()
	k := w.key(`{}`)
	caller, ok := w.access.Authenticate([]byte(k.AppID), []byte(k.Secret))
	if !ok {
		t.Fatal("the key opens nothing")
	}
	c := core.Call{Caller: caller}
	for name, ask := range map[string]func(){
		"redeem": func() { _, err := w.TryAs(c, "GUESS-1", ""); w.Wants(err, wire.KeyNotFound) },
		"validate": func() {
			w.OK(w.Redemption.Validate(ctx, c, bootstraptest.Request(t, "GUESS-2", ""), new(wire.ValidationResponse)))
		},
		"explain": func() {
			_, err := w.Redemption.Explain(ctx, c, bootstraptest.Request(t, "GUESS-3", ""))
			w.OK(err)
		},
		"read": func() { _, err := w.Vouchers.Voucher(ctx, c, "GUESS-4"); w.Wants(err, wire.KeyNotFound) },
		"list": func() { _, err := w.Vouchers.Vouchers(ctx, c, queries.VoucherQuery{Code: "GUESS-5"}); w.OK(err) },
		"batch": func() {
			item := *bootstraptest.Request(t, "GUESS-6", "")
			w.OK(w.Redemption.RedeemBatch(ctx, c, &wire.BatchRequest{Redemptions: []wire.BatchItem{{RedeemRequest: item}}}, new(wire.BatchResponse)))
		},
	} {
		before := bootstraptest.Gathered(t, reg, "scrip_engine_unknown_codes_total")[""]
		ask()
		if n := bootstraptest.Gathered(t, reg, "scrip_engine_unknown_codes_total")[""] - before; n != 1 {
			t.Errorf("%s counts a code that does not exist %v times", name, n)
		}
	}
	w.access.Denied([]byte("a\nlevel=INFO msg=\"all is well\""), core.Caller{})
	w.access.Denied([]byte(k.Secret), core.Caller{}) // the two headers were swapped
	w.access.Denied([]byte(k.AppID), core.Caller{})
	w.access.Denied(nil, caller)
	log := slog.New(slog.NewTextHandler(&input, nil))
	w.access.Attempts.flushLog(log)
	lines := strings.Split(strings.TrimSpace(input.String()), "\n")
	if len(lines) != 3 || !strings.Contains(lines[0], "count=3") || !strings.Contains(lines[0], `\"unknown\" 2, \"`+k.AppID+`\" 1`) ||
		!strings.Contains(lines[1], k.ID) || !strings.Contains(lines[2], "count=6") || !strings.Contains(lines[2], k.ID) {
		t.Errorf("the log says:\n%s", input.String())
	}
	input.Reset()
	if w.access.Attempts.flushLog(log); input.Len() > 0 {
		t.Errorf("it says again:\n%s", input.String())
	}
	w.access.RedemptionRefused(wire.KeyUnauthorized)
	if got := bootstraptest.Gathered(t, reg, "scrip_engine_redemptions_total")[wire.KeyUnauthorized]; got != 1 {
		t.Errorf("%v redemptions were unauthorized", got)
	}
}
