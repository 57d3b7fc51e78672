//go:build e2e

package test

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a crash between a command and the word to the queue redeems twice, or gives a redemption back twice; and so does
// a queue that is read from its beginning.
func TestKillNineCommandsFromNATS(t *testing.T) {
	t.Parallel()
	q, err := natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: natsserver.RANDOM_PORT, JetStream: true, StoreDir: t.TempDir(), NoLog: true, NoSigs: true})
	if err != nil {
		t.Fatal(err)
	}
	q.Start()
	defer func() { q.Shutdown(); q.WaitForShutdown() }()
	if !q.ReadyForConnections(time.Minute) {
		t.Fatal("the queue does not start")
	}
	conn, err := nats.Connect(q.ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	// The queue itself lets messages come twice.
	if _, err := js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "COMMANDS", Subjects: []string{"commands"}, Duplicates: 100 * time.Millisecond}); err != nil {
		t.Fatal(err)
	}
	testCommands(t, "nats://"+q.Addr().String(), 300, 1, func(body string) {
		if _, err := js.PublishAsync("commands", []byte(body)); err != nil {
			t.Fatal(err)
		}
	})
}

// Without it the same happens to who uses Kafka.
func TestKillNineCommandsFromKafka(t *testing.T) {
	t.Parallel()
	q, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(4, "commands"))
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	to, err := kgo.NewClient(kgo.SeedBrokers(q.ListenAddrs()...), kgo.DefaultProduceTopic("commands"))
	if err != nil {
		t.Fatal(err)
	}
	defer to.Close()
	testCommands(t, "kafka://"+q.ListenAddrs()[0], 100, 10, func(body string) {
		to.Produce(t.Context(), &kgo.Record{Value: []byte(body)}, func(_ *kgo.Record, err error) {
			if err != nil {
				t.Error(err)
			}
		})
	})
}

// testCommands is a shop that redeems by a queue, and cancels everything again, while the server is killed. Each order is paid by one
// of the cards. publish sends a message.
func testCommands(t *testing.T, address string, orders, cards int, publish func(body string)) {
	t.Helper()
	credit := int64(cards) * 1_000_000
	paid := credit - 10*int64(orders)
	s := start(t, t.TempDir(), "--webhook-networks", "127.0.0.0/8")
	c := s.client()
	for i := range cards {
		code := fmt.Sprint("CARD-", i)
		if _, err := c.CreateVoucher(t.Context(), code, &wire.VoucherCreate{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](1_000_000)}}, client.Key(code)); err != nil {
			t.Fatal(err)
		}
	}
	project, err := c.Project(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	all := "/management/v1/projects/" + project.ID + "/sources"
	ask := func(method, path, body string) (source wire.Source) {
		t.Helper()
		a, err := s.asker().Send(t.Context(), &answers.Exchange{Method: method, Path: path, Body: json.RawMessage(body)})
		if err != nil || a.Status != 200 || json.Unmarshal(a.Answer, &source) != nil {
			t.Fatalf("%s: %+v, %v", path, a, err)
		}
		return source
	}
	first := ask("POST", all, `{"address": "`+address+`"}`)
	redeem := func(i int) string {
		return fmt.Sprintf(`{"id": "redeem-%d", "type": "redemption.create", "body": {"redeemables": [{"object": "voucher", "id": "CARD-%d", "gift": {"credits": 10}}], "order": {"source_id": "o-%d", "amount": 100}}}`, i, i%cards, i)
	}
	cancel := func(i int) string {
		return fmt.Sprintf(`{"id": "cancel-%d", "type": "order.put", "body": {"source_id": "o-%d", "status": "CANCELED"}}`, i, i)
	}
	balance := func() (all int64) {
		t.Helper()
		for i := range cards {
			v, err := c.Voucher(t.Context(), fmt.Sprint("CARD-", i))
			if err != nil {
				t.Fatal(err)
			}
			all += v.Gift.Balance.Or(0)
		}
		return all
	}
	began := time.Now()
	for i := range orders {
		publish(redeem(i))
		publish(redeem(i))
		if i == orders/2 {
			eventually(t, "the first redemptions", func() bool { return balance() < credit })
			s.kill()
			s.begin()
		}
	}
	eventually(t, "all redemptions", func() bool { return balance() <= paid })
	t.Logf("%d orders were redeemed after %s", orders, time.Since(began))
	for i := range orders {
		publish(cancel(i))
		publish(cancel(i))
		if i == orders/2 {
			eventually(t, "the first rollbacks", func() bool { return balance() > paid })
			s.kill()
			s.begin()
		}
	}
	eventually(t, "all rollbacks", func() bool { return balance() >= credit })
	t.Logf("and cancelled after %s", time.Since(began))

	// Another source begins with the first message that there ever was.
	ask("PUT", all+"/"+first.ID, `{"active": false}`)
	second := ask("POST", all, `{"address": "`+address+`"}`)
	eventually(t, "the whole queue once more", func() bool { return ask("GET", all+"/"+second.ID, "").Known >= int64(4*orders) })
	t.Logf("and all was read again after %s", time.Since(began))
	if now := ask("GET", all+"/"+second.ID, ""); balance() != credit || now.Taken != 0 || now.Refused != 0 || now.DeadLetters != 0 {
		t.Errorf("the card has %d of %d after %+v", balance(), credit, now)
	}
	counts := map[string]int{}
	for q := (client.EventQuery{Limit: 100}); ; {
		list, err := c.Events(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		for _, event := range list.Data {
			counts[event.Type]++
		}
		if !list.HasMore {
			break
		}
		q.Cursor = list.NextCursor
	}
	if counts[wire.EventRedemptionSucceeded] != orders || counts[wire.EventRollbackSucceeded] != orders || counts[wire.EventOrderCanceled] != orders {
		t.Errorf("%d orders: %v", orders, counts)
	}
}
