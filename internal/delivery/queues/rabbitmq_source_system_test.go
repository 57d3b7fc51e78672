//go:build system

package queues

import (
	"fmt"
	"slices"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/scrip-engine/scrip/internal/dev/rabbittest"
)

// Without it a command is lost with the node that has read it, or an order is cancelled before it is paid.
func TestSystemRabbitMQResumesInOrder(t *testing.T) {
	s := rabbittest.Start(t)
	conn, err := amqp.Dial("amqp://" + s.Addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	ch, err := conn.Channel()
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"classic", "quorum", "stream"} {
		if _, err := ch.QueueDeclare(kind, true, false, false, false, amqp.Table{"x-queue-type": kind}); err != nil {
			t.Fatal(err)
		}
		for i := range 6 {
			if err := ch.Publish("", kind, false, false, amqp.Publishing{MessageId: fmt.Sprint("m", i), Body: fmt.Append(nil, i), DeliveryMode: amqp.Persistent}); err != nil {
				t.Fatal(err)
			}
		}
		to := &Settings{Address: "amqp://" + s.Addr, Subject: kind}
		in := reads(t, to, "")
		first, all := next(t, in, 2)
		if !slices.Equal(first, []string{"0", "1"}) || all[1].ID != "m1" || (all[1].Place != "") != (kind == "stream") {
			t.Errorf("%s: %+v", kind, all)
		}
		position, err := in.Done(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		next(t, in, 2)
		if kind != "stream" {
			want := "the queue " + kind + " has another consumer, which would break message ordering"
			if _, err := (Opener{Dial: anywhere}).OpenSource(t.Context(), to, From{Name: "src_1"}); err == nil || err.Error() != want {
				t.Errorf("%v, want %s", err, want)
			}
		}
		in.Close() // the node dies
		if got, _ := next(t, reads(t, to, position), 4); !slices.Equal(got, []string{"2", "3", "4", "5"}) {
			t.Errorf("%s: %q after a crash", kind, got)
		}
		if kind == "stream" {
			if got, again := next(t, reads(t, to, ""), 2); !slices.Equal(got, []string{"0", "1"}) || again[1].Place != all[1].Place {
				t.Errorf("%q from the beginning, at %+v", got, again)
			}
			if _, err := ch.QueueDeclare("other stream", true, false, false, false, amqp.Table{"x-queue-type": kind}); err != nil {
				t.Fatal(err)
			}
			if err := ch.Publish("", "other stream", false, false, amqp.Publishing{Body: []byte("first")}); err != nil {
				t.Fatal(err)
			}
			other := &Settings{Address: to.Address, Subject: "other stream"}
			if got, at := next(t, reads(t, other, position), 1); got[0] != "first" || at[0].Place == all[0].Place {
				t.Errorf("another stream begins with %+v", at)
			}
			readsAStreamThatIsMadeAnew(t, ch, to, position, all[0].Place)
		}
	}
	if _, err := (Opener{Dial: anywhere}).OpenSource(t.Context(), &Settings{Address: "amqp://" + s.Addr, Subject: "other"}, From{Name: "src_1"}); err == nil || err.Error() != "there is no queue other: create it" {
		t.Errorf("%v", err)
	}
}

// readsAStreamThatIsMadeAnew wants all its messages, as new ones, whether it is shorter or longer than the old one was read.
func readsAStreamThatIsMadeAnew(t *testing.T, ch *amqp.Channel, to *Settings, position, oldFirst string) {
	t.Helper()
	for _, length := range []int{1, 4} {
		if _, err := ch.QueueDelete(to.Subject, false, false, false); err != nil {
			t.Fatal(err)
		}
		if _, err := ch.QueueDeclare(to.Subject, true, false, false, false, amqp.Table{"x-queue-type": "stream"}); err != nil {
			t.Fatal(err)
		}
		for i := range length {
			if err := ch.Publish("", to.Subject, false, false, amqp.Publishing{Body: fmt.Append(nil, "new ", i)}); err != nil {
				t.Fatal(err)
			}
		}
		if got, at := next(t, reads(t, to, position), length); got[0] != "new 0" || at[0].Place == oldFirst {
			t.Errorf("a new stream of %d messages begins with %+v", length, at)
		}
	}
}
