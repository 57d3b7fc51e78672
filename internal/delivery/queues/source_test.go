package queues

import (
	"fmt"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	amqp "github.com/rabbitmq/amqp091-go"
)

// Without it a thousand large messages end the leader for want of memory, and then the next one.
func TestABatchIsBoundedInBytes(t *testing.T) {
	const all = 20
	large := make([]byte, 1<<20-1000)
	check := func(name string, in Source) {
		t.Helper()
		for left := all; left > 0; {
			got, err := in.Receive(t.Context(), 1000)
			if err != nil || len(got) == 0 || len(got) > receiveBytes/len(large)+1 {
				t.Fatalf("%s: %d messages at once with %d left, %v", name, len(got), left, err)
			}
			left -= len(got)
		}
	}
	s, _ := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"commands"}})
	conn, err := nats.Connect(s.ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	from := make(chan amqp.Delivery, all)
	for i := range all {
		if _, err := js.Publish(t.Context(), "commands", large); err != nil {
			t.Fatal(err)
		}
		from <- amqp.Delivery{MessageId: fmt.Sprint(i), Body: large}
	}
	check("NATS", reads(t, &Settings{Address: "nats://" + s.Addr().String(), Subject: "commands"}, ""))
	check("RabbitMQ", &rabbitSource{in: from})
}
