package queues

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go/jetstream"
	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/twmb/franz-go/pkg/kfake"

	"github.com/scrip-engine/scrip/internal/dev/postgrestest"
	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
)

// BenchmarkPublish is what docs/contributing/benchmarks.md says of queues.
func BenchmarkPublish(b *testing.B) {
	for _, c := range []struct {
		name  string
		start func(b *testing.B) (address string)
	}{
		{"NATS", func(b *testing.B) string {
			s, _ := newNATS(b, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"scrip.>"}})
			return "nats://" + s.Addr().String()
		}},
		{"Kafka", func(b *testing.B) string { return newKafka(b, kfake.DataDir(b.TempDir())) }},
		{"RabbitMQ", func(b *testing.B) string {
			s := rabbittest.Start(b)
			conn, err := amqp.Dial("amqp://" + s.Addr)
			if err != nil {
				b.Fatal(err)
			}
			defer conn.Close()
			ch, err := conn.Channel()
			if err == nil {
				err = ch.ExchangeDeclare("scrip", "topic", true, false, false, false, nil)
			}
			if err == nil {
				_, err = ch.QueueDeclare("warehouse", true, false, false, false, nil)
			}
			if err == nil {
				err = ch.QueueBind("warehouse", "#", "scrip", false, nil)
			}
			if err != nil {
				b.Fatal(err)
			}
			return "amqp://" + s.Addr
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			address := c.start(b)                                             // once: only what runs in it is repeated
			b.Run("codes", func(b *testing.B) { publishAll(b, address, 64) }) // on two cores 128 at once, as the engine does
			b.Run("one-code", func(b *testing.B) { publishAll(b, address, 0) })
		})
	}
}

// BenchmarkTables is the same of PostgreSQL, for redemptions of gift cards: each writes its card, its order, itself and an
// entry of the ledger.
func BenchmarkTables(b *testing.B) {
	const together = 500
	to := &Settings{Address: "postgres://" + postgrestest.Start(b).Addr + "/warehouse?sslmode=disable", User: "shop", Secret: "secret", Subject: DefaultSubject}
	n := 0
	for name, codes := range map[string]int{"codes": 1 << 30, "one-code": 1} {
		b.Run(name, func(b *testing.B) {
			db, err := Opener{Dial: anywhere}.OpenTables(b.Context(), to, "snk_1")
			if err != nil {
				b.Fatal(err)
			}
			defer db.Close()
			for b.Loop() {
				batch := &Batch{Place: fmt.Sprint(n), Until: time.Now()}
				for i := range together {
					n++
					id, code := fmt.Sprintf("%016x", uint64(n)*0x9e3779b97f4a7c15), fmt.Sprint("v_", n%codes) // ids show no order
					if i < codes {
						batch.Codes = append(batch.Codes, Code{ID: code, Code: code, Type: "GIFT_VOUCHER", CreatedAt: batch.Until})
					}
					batch.Orders = append(batch.Orders, Order{ID: id, SourceID: id, Amount: 5000, CreatedAt: batch.Until})
					batch.Redemptions = append(batch.Redemptions, Redemption{ID: id, OrderID: id, CodeID: code, GiftAmount: 100, RedeemedAt: batch.Until})
					batch.Ledger = append(batch.Ledger, Entry{ID: id, CodeID: code, RedemptionID: id, Type: "CREDITS_REDEMPTION", Amount: -100, HappenedAt: batch.Until})
				}
				if refused, err := db.Put(b.Context(), batch); err != nil || len(refused) > 0 {
					b.Fatal(refused, err)
				}
			}
			b.ReportMetric(float64(b.N*together)/b.Elapsed().Seconds(), "events/s")
		})
	}
}

// publishAll has some messages on their way for each core, or without any one after the other, as those of one code are.
func publishAll(b *testing.B, address string, forEachCore int) {
	q, err := Open(b.Context(), &Settings{Address: address, Subject: DefaultSubject}, anywhere)
	if err != nil {
		b.Fatal(err)
	}
	defer q.Close()
	body := []byte(`{"id":"` + strings.Repeat("x", 450) + `"}`) // as long as most events
	var lanes, ids atomic.Int64
	publish := func(more func() bool) {
		key := fmt.Sprint("v_", lanes.Add(1))
		for more() {
			m := &Message{ID: fmt.Sprint("ev_", ids.Add(1)), Type: "redemption.succeeded", Key: key, At: time.Now(), Body: body}
			if err := q.Publish(b.Context(), m); err != nil {
				b.Error(err)
				return
			}
		}
	}
	b.ResetTimer()
	if forEachCore == 0 {
		publish(func() bool { return ids.Load() < int64(b.N) })
	} else {
		b.SetParallelism(forEachCore)
		b.RunParallel(func(pb *testing.PB) { publish(pb.Next) })
	}
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "events/s")
}
