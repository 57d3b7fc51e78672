//go:build system

package test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/scrip-engine/scrip/internal/dev/mailtest"
	"github.com/scrip-engine/scrip/internal/dev/natstest"
	"github.com/scrip-engine/scrip/wire"
)

// monitored starts a server that Prometheus scrapes.
func monitored(t *testing.T, flags ...string) (*surface, *shift) {
	server := start(t, t.TempDir(), flags...)
	monitor := newShift(t)
	monitor.ports["127.0.0.1:9101"] = strings.TrimPrefix(server.opsURL, "http://")
	monitor.watch("n1")
	return &surface{T: t, ctx: t.Context(), c: server.client(), url: server.url, raw: &http.Client{Transport: server.transport(), Timeout: waitMax}}, monitor
}

func TestSystemQueueFaultsFireAlerts(t *testing.T) {
	t.Parallel()
	s, monitor := monitored(t, "--webhook-networks", "127.0.0.0/8")
	broker := natstest.Start(t)
	js := broker.Connect()
	conn := js.Conn()
	_, err := js.CreateStream(s.ctx, jetstream.StreamConfig{Name: "EVENTS", Subjects: []string{"scrip.>"}, MaxMsgSize: 16})
	s.ok(err)
	_, err = js.CreateStream(s.ctx, jetstream.StreamConfig{Name: "COMMANDS", Subjects: []string{"commands"}, MaxMsgs: 1})
	s.ok(err)
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	for _, kind := range []string{"/sinks", "/sources"} {
		s.post("/management/v1/projects/"+project.ID+kind, `{"address":"`+broker.URL+`"}`)
	}

	s.voucher("TOO-LARGE", func(*wire.VoucherCreate) {})
	monitor.fires("ScripSinkRejected")
	// The stream retains one message, so a burst outruns the source.
	monitor.firesWhile(func() {
		for range 20 {
			s.ok(conn.Publish("commands", []byte(`{"id":"1","type":"order.put","body":{"source_id":"1","amount":1}}`)))
		}
	}, "ScripSourceGap")
	broker.Kill()
	s.voucher("UNSENT", func(*wire.VoucherCreate) {})
	monitor.fires("ScripSinkFailing", "ScripSinkLagging", "ScripSourceFailing")

	// A source pauses at 1,000 dead letters, and the remaining messages wait.
	broker.Begin()
	js = broker.Connect()
	_, err = js.CreateStream(s.ctx, jetstream.StreamConfig{Name: "MALFORMED", Subjects: []string{"malformed"}})
	s.ok(err)
	for range 2500 {
		_, err = js.Publish(s.ctx, "malformed", []byte("?"))
		s.ok(err)
	}
	s.post("/management/v1/projects/"+project.ID+"/sources", `{"address":"`+broker.URL+`","subject":"malformed"}`)
	monitor.fires("ScripSourceLagging")
}

func TestSystemWebhookFaultsFireAlerts(t *testing.T) {
	t.Parallel()
	var status atomic.Int32
	status.Store(http.StatusInternalServerError)
	endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(int(status.Load())) }))
	defer endpoint.Close()
	s, monitor := monitored(t, "--webhook-networks", "127.0.0.0/8")
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	s.post("/management/v1/projects/"+project.ID+"/webhooks", `{"target_url":"`+endpoint.URL+`","events":["*"]}`)
	s.voucher("RETRIED", func(*wire.VoucherCreate) {})
	monitor.fires("ScripWebhookLagging")
	status.Store(http.StatusGone)
	s.voucher("DROPPED", func(*wire.VoucherCreate) {})
	monitor.fires("ScripWebhookUndelivered")
}

func TestSystemEmailFaultsFireAlerts(t *testing.T) {
	t.Parallel()
	smtp := mailtest.Start(t, nil)
	s, monitor := monitored(t, "--mail-server", smtp.Addr, "--mail-from", "shop@shop.example", "--mail-tls", "none", "--public-url", publicAddress)
	s.post("/v1/campaigns", `{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}}}`)
	s.post("/v1/products", `{"source_id":"card","gift_card":{"campaign":"cards","min_amount":1000,"max_amount":5000}}`)
	for i, c := range []struct{ reply, alert string }{
		{"550 5.1.1 User unknown", "ScripEmailUndelivered"},
		{"554 5.7.1 Relay access denied", "ScripEmailFailing"},
	} {
		smtp.Answer("RCPT", c.reply)
		s.post("/v1/orders", fmt.Sprintf(`{"source_id":"order-%d","status":"PAID","customer":{"source_id":"bob"},"items":[{"source_id":"card","quantity":1,"price":5000,
			"metadata":{"gift_card":{"email":"ann@customer.example"}}}]}`, i))
		monitor.fires(c.alert)
	}
	monitor.fires("ScripEmailLagging")
}

func TestSystemDisabledRewardCampaignFiresAlert(t *testing.T) {
	t.Parallel()
	s, monitor := monitored(t)

	const codes = `"type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`
	s.post("/v1/campaigns", `{"name":"Thanks",`+codes+`}`)
	s.post("/v1/campaigns", `{"name":"Friends","campaign_type":"REFERRAL_PROGRAM","referral_program":{"referrer_reward":{"campaign":"Thanks"}},`+codes+`}`)
	s.post("/v1/campaigns/Friends/vouchers/ANN", `{}`)
	s.post("/v1/publications", `{"customer":{"source_id":"ann"},"voucher":"ANN"}`)

	s.post("/v1/campaigns/Thanks/disable", `{}`)
	s.post("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"ANN"}],"customer":{"source_id":"bob"},"order":{"amount":1000}}`)

	monitor.fires("ScripConsumerLagging")
}

func TestSystemRejectedCreditFiresAlert(t *testing.T) {
	t.Parallel()
	s, monitor := monitored(t)

	// No card can hold both its initial point and those of an order.
	s.post("/v1/loyalties", `{"name":"Club","type":"AUTO_UPDATE","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":1}}}`)
	s.post("/v1/loyalties/Club/earning-rules",
		`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":1,"points":1000000000}}}}]`)

	// The alert needs an increase between two scrapes.
	orders := 0
	monitor.firesWhile(func() {
		orders++
		s.post("/v1/orders", fmt.Sprintf(`{"source_id":"order-%d","status":"PAID","customer":{"source_id":"ann"},"amount":100000000}`, orders))
	}, "ScripConsumerAbandoned")
}
