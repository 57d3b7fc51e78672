//go:build system

package test

import (
	"cmp"
	"os"
	"strconv"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
)

// Without it a large shop that cancels everything after a failed sale gives some orders back twice. Each message comes twice, and
// the server is killed while it reads. `make soak` has five times as many.
func TestSystemCancellations(t *testing.T) {
	t.Parallel()
	orders, err := strconv.Atoi(cmp.Or(os.Getenv("SCRIP_CANCELLATIONS"), "20000"))
	if err != nil {
		t.Fatal(err)
	}
	q := rabbittest.Start(t)
	conn, err := amqp.Dial("amqp://" + q.Addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	ch, err := conn.Channel()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := ch.QueueDeclare("commands", true, false, false, false, amqp.Table{"x-queue-type": "stream"}); err != nil {
		t.Fatal(err)
	}
	testCommands(t, "amqp://"+q.Addr, orders, orders/40, func(body string) {
		if err := ch.Publish("", "commands", false, false, amqp.Publishing{Body: []byte(body), DeliveryMode: amqp.Persistent}); err != nil {
			t.Fatal(err)
		}
	})
}
