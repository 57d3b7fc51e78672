//go:build system

package queues

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
)

func TestSystemRabbitMQReportsGaps(t *testing.T) {
	s := rabbittest.Start(t)
	to := &Settings{Address: "amqp://" + s.Addr, Subject: "commands"}
	conn, err := amqp.Dial(to.Address)
	must(t, err)
	defer conn.Close()
	ch, err := conn.Channel()
	must(t, err)
	must(t, ch.Confirm(false))
	_, err = ch.QueueDeclare(to.Subject, true, false, false, false,
		amqp.Table{"x-queue-type": "stream", "x-max-length-bytes": 1000, "x-stream-max-segment-size-bytes": 500})
	must(t, err)
	publish := func() {
		confirmed, err := ch.PublishWithDeferredConfirm("", to.Subject, false, false, amqp.Publishing{Body: []byte("command")})
		must(t, err)
		if !confirmed.Wait() {
			t.Fatal("the message was not confirmed")
		}
	}
	publish()
	position := readWithGaps(t, reads(t, to, ""), 1)
	await.Until(t, "retention to remove a segment", func() bool {
		publish()
		in := reads(t, to, position)
		defer in.Close()
		_, messages := next(t, in, 1)
		first, err := strconv.Atoi(strings.Split(messages[0].Place, "/")[1])
		must(t, err)
		if first == 1 {
			readWithGaps(t, in, 0)
			return false
		}
		readWithGaps(t, in, 0, fmt.Sprint("offsets 1 to ", first-1))
		return true
	})
}
