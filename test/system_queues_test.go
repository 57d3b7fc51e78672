//go:build system

package test

import (
	"cmp"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
)

// Without it a crash of either side loses an event, or a warehouse reads of a code that was switched on before it was made.
func TestSystemKillNineRabbitMQ(t *testing.T) {
	t.Parallel()
	q := rabbittest.Start(t, "max_message_size = 2000")
	reads := func(what func(ch *amqp.Channel) error) {
		t.Helper()
		conn, err := amqp.Dial("amqp://" + q.Addr)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		ch, err := conn.Channel()
		if err == nil {
			err = what(ch)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	reads(func(ch *amqp.Channel) error {
		_, err := ch.QueueDeclare("warehouse", true, false, false, false, nil)
		return cmp.Or(err, ch.ExchangeDeclare("scrip", "topic", true, false, false, false, nil), ch.QueueBind("warehouse", "#", "scrip", false, nil))
	})

	w := newWarehouse(t, "amqp://"+q.Addr)
	w.crashes(q.Kill, q.Begin)

	reads(func(ch *amqp.Channel) error {
		eventually(t, "all events", func() bool {
			for {
				m, more, err := ch.Get("warehouse", true)
				if err != nil {
					t.Fatal(err)
				}
				if !more {
					return w.has()
				}
				w.take(m.MessageId, m.Body)
			}
		})
		return nil
	})
}
