//go:build system

package test

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/natstest"
	"github.com/scrip-engine/scrip/internal/dev/postgrestest"
	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
	"github.com/scrip-engine/scrip/wire"
)

// Every event of a flash sale reaches every sink in order, although each process is killed.
func TestSystemFlashSaleSurvivesKills(t *testing.T) {
	t.Parallel()
	rabbit, broker, db := rabbittest.Start(t, "max_message_size = 2000"), natstest.Start(t), postgrestest.Start(t)
	s := start(t, t.TempDir(), "--webhook-networks", "127.0.0.0/8")
	api := &surface{T: t, ctx: t.Context(), c: s.client(), url: s.url, raw: &http.Client{Transport: s.transport(), Timeout: waitMax}}
	queues := map[string]*warehouse{}
	for name, pipeline := range map[string]bool{"serial": false, "pipelined": true} {
		rabbit.Declare(name, "classic")
		queues[name] = attachWarehouse(t, s, fmt.Sprintf(`{"address": "amqp://%s", "subject": %q, "pipeline": %t}`, rabbit.Addr, name, pipeline))
	}
	_, err := broker.Connect().CreateStream(t.Context(), jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"scrip.>"}, MaxMsgSize: 2000})
	api.ok(err)
	streamed := attachWarehouse(t, s, `{"address": "`+broker.URL+`"}`)
	attachWarehouse(t, s, `{"address": "postgres://`+db.Addr+`/warehouse?sslmode=disable", "user": "shop", "secret": "secret"}`)
	api.post("/v1/vouchers/SALE", `{"discount": {"type": "AMOUNT", "amount_off": 100}, "redemption": {"quantity": 1000000}}`)

	orders := make(chan int)
	var shoppers sync.WaitGroup
	for range 16 {
		shoppers.Go(func() { redeemSale(t, s.once(), orders) })
	}
	finish := sync.OnceFunc(func() {
		close(orders)
		shoppers.Wait()
	})
	defer finish()
	sold := 0
	sell := func() {
		for range 150 {
			orders <- sold
			sold++
		}
	}
	sell()
	eventually(t, "delivery to start", func() bool { return streamed.ask("GET", streamed.path, "").Sent > 1 })
	for _, fault := range []func(){
		func() { s.kill(); s.begin() },
		broker.Kill, db.Kill, rabbit.Kill,
		func() { broker.Begin(); db.Begin(); rabbit.Begin() },
		func() { s.kill(); s.begin() },
	} {
		sell()
		fault()
	}
	sell()
	finish()

	ch := rabbit.Channel()
	for name, w := range queues {
		eventually(t, "all events in the queue "+name, func() bool {
			for {
				m, ok, err := ch.Get(name, true)
				api.ok(err)
				if !ok {
					return len(w.got) > sold && w.has()
				}
				w.take(m.MessageId, m.Body)
			}
		})
	}
	stream, err := broker.Connect().Stream(t.Context(), "SHOP")
	api.ok(err)
	next := uint64(1)
	eventually(t, "all events in NATS", func() bool {
		info, err := stream.Info(t.Context())
		api.ok(err)
		for ; next <= info.State.LastSeq; next++ {
			m, err := stream.GetMsg(t.Context(), next)
			api.ok(err)
			streamed.take(m.Header.Get(jetstream.MsgIDHeader), m.Data)
		}
		return len(streamed.got) > sold && streamed.has()
	})
	eventually(t, "all rows in PostgreSQL", func() bool {
		return db.SQL("warehouse", `SELECT to_regclass('scrip.redemptions') IS NOT NULL`) == "t\n" &&
			db.SQL("warehouse", `SELECT count(*), sum(discount_amount) FROM scrip.redemptions`) == fmt.Sprintf("%d|%d\n", sold, 100*sold)
	})
}

// redeemSale redeems SALE once per order, and occasionally adds an event that brokers reject as too large.
func redeemSale(t *testing.T, c *client.Client, orders <-chan int) {
	for n := range orders {
		id := fmt.Sprint("order-", n)
		settled(t, func(ctx context.Context) error {
			_, err := c.Redeem(ctx, &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: "voucher", ID: "SALE"}},
				Order: &wire.Order{SourceID: id, Amount: wire.Some[int64](1000)}}, client.Key(id))
			return err
		})
		if n%400 == 200 {
			settled(t, func(ctx context.Context) error {
				_, err := c.TrackEvent(ctx, &wire.CustomEvent{Event: "visit", Customer: &wire.Customer{SourceID: "ann"},
					Metadata: wire.Raw(fmt.Sprintf(`{"pages": "%02000d"}`, 0))}, client.Key("visit-"+id))
				return err
			})
		}
	}
}
