//go:build e2e

package test

import (
	"encoding/json"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// tellSinks is a shop whose warehouse reads a queue. It gets what happens, and once more what it has lost.
func tellSinks(s *surface) {
	q, err := natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: natsserver.RANDOM_PORT, JetStream: true, StoreDir: s.TempDir(), NoLog: true, NoSigs: true})
	s.ok(err)
	q.Start()
	defer q.Shutdown()
	if !q.ReadyForConnections(time.Minute) {
		s.Fatal("the queue does not start")
	}
	conn, err := nats.Connect(q.ClientURL())
	s.ok(err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	s.ok(err)
	// A message that comes twice within this time is taken once.
	stream, err := js.CreateStream(s.ctx, jetstream.StreamConfig{Name: "SCRIP", Subjects: []string{"scrip.>"}, Duplicates: 100 * time.Millisecond})
	s.ok(err)
	reader, err := stream.CreateOrUpdateConsumer(s.ctx, jetstream.ConsumerConfig{Durable: "warehouse"})
	s.ok(err)
	next := func(kind string) (event wire.Event) {
		s.Helper()
		msg, err := reader.Next(jetstream.FetchMaxWait(time.Minute))
		s.ok(err)
		s.ok(msg.Ack())
		if err := json.Unmarshal(msg.Data(), &event); err != nil || msg.Subject() != "scrip."+kind {
			s.Fatalf("%s has %s, %v", msg.Subject(), msg.Data(), err)
		}
		return event
	}
	ask := func(want int, method, path, body string, into any) {
		s.Helper()
		status, answer := s.send(method, path, "application/json", body)
		if status != want || into != nil && json.Unmarshal([]byte(answer), into) != nil {
			s.Fatalf("%s %s: %d %s", method, path, status, answer)
		}
	}
	project, err := s.c.Project(s.ctx)
	s.ok(err)
	all := "/management/v1/projects/" + project.ID + "/sinks"
	var sink wire.Sink
	var list struct{ Data []wire.Sink }
	ask(400, "POST", all, `{"address":"no address"}`, nil)
	ask(200, "POST", all, `{"name":"Warehouse","address":"nats://`+q.Addr().String()+`","events":["voucher.created","redemption.succeeded"]}`, &sink)
	if ask(200, "GET", all, "", &list); len(list.Data) != 1 || list.Data[0].Name != "Warehouse" {
		s.Errorf("%+v", list)
	}
	s.voucher("QUEUED", func(*wire.VoucherCreate) {})
	made := next("voucher.created")
	if made.Data.Code != "QUEUED" {
		s.Errorf("%+v", made)
	}
	red, err := s.redeem("QUEUED", "ann", 1000)
	s.ok(err)
	first := next("redemption.succeeded")
	if first.Data.RedemptionID != red.ID {
		s.Errorf("%+v, want %s", first, red.ID)
	}
	one := all + "/" + sink.ID
	await.Until(s, "the count", func() bool { ask(200, "GET", one, "", &sink); return sink.Sent >= 2 })
	ask(200, "POST", one+"/replay", `{"from":"`+made.CreatedAt.String()+`"}`, nil)
	if one, two := next("voucher.created"), next("redemption.succeeded"); one.ID != made.ID || two.ID != first.ID {
		s.Errorf("%+v and %+v came again", one, two)
	}
	ask(200, "PUT", one, `{"active":false}`, &sink)
	if sink.Active {
		s.Error("the sink is still active")
	}
	ask(204, "DELETE", one, "", nil)
	ask(404, "GET", one, "", nil)
}
