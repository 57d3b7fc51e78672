//go:build system

package queues

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
)

// Without it an event that no queue has got counts as sent, or one that is too large holds up all others for ever.
func TestSystemRabbitMQ(t *testing.T) {
	s := rabbittest.Start(t, "max_message_size = 1000")
	conn, err := amqp.Dial("amqp://" + s.Addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	server, err := conn.Channel()
	if err != nil {
		t.Fatal(err)
	}
	ok := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	at := time.Unix(1_790_000_000, 0)
	to := &Settings{Address: "amqp://" + s.Addr, User: "guest", Secret: "wrong", Subject: DefaultSubject}
	if _, err := Open(t.Context(), to, anywhere); err == nil || !strings.Contains(err.Error(), "password not allowed") {
		t.Errorf("with a wrong password: %v", err)
	}
	to.Secret = "guest"
	q, err := Open(t.Context(), to, anywhere)
	ok(err)
	defer func() { q.Close() }()
	publish := func(id, kind, body string) error {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		return q.Publish(ctx, &Message{ID: id, Type: kind, At: at, Body: []byte(body)})
	}
	fails := func(err error, says string) {
		t.Helper()
		var refusal *Refusal
		if err == nil || errors.As(err, &refusal) || !strings.Contains(err.Error(), says) {
			t.Errorf("%v, want %q", err, says)
		}
	}

	fails(publish("ev_1", "voucher.created", ""), "there is no exchange scrip: create a topic exchange")
	ok(server.ExchangeDeclare("scrip", "topic", true, false, false, false, nil))
	fails(publish("ev_1", "voucher.created", ""), "no queue receives voucher.created from the exchange scrip: bind one")
	_, err = server.QueueDeclare("warehouse", true, false, false, false, nil)
	ok(err)
	ok(server.QueueBind("warehouse", "voucher.#", "scrip", false, nil))

	// Those that are too large go beside the others.
	var going sync.WaitGroup
	const many = 100
	for i := range many {
		going.Go(func() {
			size := i
			if i%2 == 1 {
				size += 1000
			}
			err := publish(fmt.Sprint("ev_", i), "voucher.created", strings.Repeat("x", size))
			var refusal *Refusal
			if errors.As(err, &refusal) != (i%2 == 1) || i%2 == 0 && err != nil {
				t.Errorf("%d bytes: %v", size, err)
			}
		})
	}
	going.Wait()
	for range many / 2 {
		m, exists, err := server.Get("warehouse", true)
		if err != nil || !exists || m.MessageId != fmt.Sprint("ev_", len(m.Body)) || m.Type != "voucher.created" || m.RoutingKey != m.Type || !m.Timestamp.Equal(at) ||
			m.ContentType != "application/json" || m.DeliveryMode != amqp.Persistent {
			t.Fatalf("%+v, %v, %v", m, exists, err)
		}
	}

	_, err = server.QueueDeclare("small", true, false, false, false, amqp.Table{"x-max-length": 1, "x-overflow": "reject-publish"})
	ok(err)
	ok(server.QueueBind("small", "order.#", "scrip", false, nil))
	ok(publish("ev_1", "order.created", ""))
	fails(publish("ev_2", "order.created", ""), "exchange is full")

	checkRabbitBatches(t, q, server)
	checkRabbitBacklog(t, q, to)

	s.Call("rabbit_disk_monitor set_disk_free_limit [1000000000000000000]")
	await.Until(t, "the alarm has reached the connection", func() bool { // until then the server rightly takes messages
		err = publish("ev_3", "voucher.created", "")
		return err != nil
	})
	fails(err, "the broker is blocking messages: low on disk")

	// The broker may block after a confirmation, when the next message needs a new channel.
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	_, err = q.(*rabbitSink).channel(ctx, 1)
	fails(err, "the broker is blocking messages: low on disk")
	ok(ctx.Err())

	q.Close()
	s.Call("rabbit_disk_monitor set_disk_free_limit [1000]")
	q, err = Open(t.Context(), to, anywhere)
	ok(err)
	ok(publish("ev_3", "voucher.created", ""))

	s.Kill()
	fails(publish("ev_4", "voucher.created", ""), "")
	to.Address += "/nowhere"
	_, err = Open(t.Context(), to, anywhere)
	fails(err, "connect: ")
	s.Begin()
	_, err = Open(t.Context(), to, anywhere)
	fails(err, "nowhere")
}

// checkRabbitBatches needs an empty queue for voucher events and a full one for order events.
func checkRabbitBatches(t *testing.T, sink Sink, ch *amqp.Channel) {
	for _, tc := range []struct {
		name       string
		mayReorder bool
		second     Message
		want       []string
	}{
		{"default", false, Message{Type: "voucher.created"}, nil},
		{"oversized", true, Message{Type: "voucher.created", Body: make([]byte, 2000)}, []string{"0"}},
		{"unroutable", true, Message{Type: "unbound"}, []string{"0", "2"}},
		{"full queue", true, Message{Type: "order.created"}, []string{"0", "2"}},
		{"accepted", true, Message{Type: "voucher.created"}, []string{"0", "1", "2"}},
	} {
		batch := hotBatch(3)
		batch[1].Type, batch[1].Body = tc.second.Type, tc.second.Body
		confirmed := publishBatch(t, sink, batch, tc.mayReorder)
		var stored []string
		await.Until(t, tc.name, func() bool {
			m, ok, err := ch.Get("warehouse", true)
			must(t, err)
			if ok {
				stored = append(stored, m.MessageId)
			}
			return !ok && len(stored) >= len(tc.want)
		})
		// An oversized message closes the channel, which can drop earlier confirmations.
		dropped := tc.name == "oversized" && len(confirmed) == 0
		if !slices.Equal(stored, tc.want) || !dropped && !slices.Equal(confirmed, tc.want) {
			t.Errorf("%s: stored %q, confirmed %q, want %q", tc.name, stored, confirmed, tc.want)
		}
	}
}

func checkRabbitBacklog(t *testing.T, sink Sink, to *Settings) {
	publishBatch(t, sink, hotBatch(rabbitPrefetch+5), true)
	in := reads(t, &Settings{Address: to.Address, Subject: "warehouse"}, "")
	defer in.Close()
	wantBacklog(t, in, rabbitPrefetch, 5)
}
