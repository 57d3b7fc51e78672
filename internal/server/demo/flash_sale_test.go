package demo

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/dev/datadir"
	"github.com/scrip-engine/scrip/wire"
)

// newSale returns a sale without pacing on an empty engine, and an owner's call.
func newSale(t *testing.T) (*FlashSale, engine.Call) {
	t.Helper()
	log := slog.New(slog.DiscardHandler)
	sender := webhooks.NewSender([]netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")})
	e, err := engine.Open(engine.Config{Dir: "data", FS: datadir.InMemory(t), Logger: log, HeartbeatTimeout: 20 * time.Millisecond,
		Webhooks: sender, Queues: queues.Opener{Dial: sender.Dialer}})
	check(t, err)
	s := NewFlashSale(e, func() bool { return false }, log)
	s.interval = time.Microsecond
	t.Cleanup(func() {
		s.Close()
		check(t, e.Close())
	})
	owner := e.Default()
	owner.Caller.Staff = staff.Owner
	return s, owner
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantRedeemed(t *testing.T, s *FlashSale, want int64) {
	t.Helper()
	s.work.Wait()
	code, err := s.engine.Services().Vouchers.Voucher(t.Context(), s.engine.Default(), saleCode)
	check(t, err)
	if got := code.Redemption.RedeemedQuantity; got != want {
		t.Errorf("%d redemptions, want %d", got, want)
	}
}

func TestFlashSaleSellsOutEachTime(t *testing.T) {
	t.Parallel()
	s, owner := newSale(t)
	check(t, createFlashSale(t.Context(), s.engine))
	for run := range int64(2) {
		_, err := s.Start(t.Context(), owner)
		check(t, err)
		wantRedeemed(t, s, (run+1)*saleUses)
	}
}

func TestFlashSaleGuards(t *testing.T) {
	t.Parallel()
	s, owner := newSale(t)
	ctx, system := t.Context(), s.engine.Default()
	rejects := func(c engine.Call, key, disabledBy string) {
		t.Helper()
		if _, err := s.Start(ctx, c); !client.Is(err, key) {
			t.Errorf("got %v, want %s", err, key)
		}
		if status, err := s.Status(ctx, c); err != nil || status.DisabledBy != disabledBy || status.Running {
			t.Errorf("%+v, %v", status, err)
		}
	}
	rejects(owner, wire.KeyNotFound, "")
	check(t, createFlashSale(ctx, s.engine))
	admin, elsewhere := owner, owner
	admin.Caller.Staff = staff.Admin
	elsewhere.Caller.Project++
	rejects(system, wire.KeyForbidden, "")
	rejects(admin, wire.KeyForbidden, "")
	rejects(elsewhere, wire.KeyNotFound, "")

	s.hasMailServer = func() bool { return true }
	rejects(owner, wire.KeyForbidden, "mail_server")
	receiver := httptest.NewServer(http.NotFoundHandler())
	defer receiver.Close()
	var webhook wire.WebhookPut
	check(t, wire.Decode([]byte(`{"target_url":"`+receiver.URL+`","events":["customer.deleted"],"active":false}`), &webhook))
	_, err := s.engine.Services().Events.CreateWebhook(ctx, system, &webhook)
	check(t, err)
	rejects(owner, wire.KeyForbidden, "webhook")
	var sink wire.SinkPut
	check(t, wire.Decode([]byte(`{"name":"orders","events":["customer.deleted"],"address":"nats://`+receiver.Listener.Addr().String()+`","active":false}`), &sink))
	_, err = s.engine.Services().Events.CreateSink(ctx, system, &sink)
	check(t, err)
	rejects(owner, wire.KeyForbidden, "sink")

	check(t, s.sell(ctx)) // a sale that began earlier stops
	wantRedeemed(t, s, 0)

	_, err = s.engine.Services().Vouchers.UpdateVoucher(ctx, system, saleCode, &wire.VoucherUpdate{Metadata: wire.Some(wire.Raw(`{"scrip_demo":false}`))})
	check(t, err)
	rejects(owner, wire.KeyNotFound, "") // the code alone does not make a project the demo
}
