package rabbittest

import (
	"cmp"

	amqp "github.com/rabbitmq/amqp091-go"
)

// Channel opens a channel on a new connection, which is closed when the test ends.
func (s *Server) Channel() *amqp.Channel {
	s.t.Helper()
	conn, err := amqp.Dial("amqp://" + s.Addr)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = conn.Close() }) // the server may have been killed
	ch, err := conn.Channel()
	if err != nil {
		s.t.Fatal(err)
	}
	return ch
}

// Declare creates a durable exchange that routes everything to a queue of the same name.
func (s *Server) Declare(name, queueType string) {
	s.t.Helper()
	ch := s.Channel()
	_, err := ch.QueueDeclare(name, true, false, false, false, amqp.Table{"x-queue-type": queueType})
	err = cmp.Or(err, ch.ExchangeDeclare(name, "topic", true, false, false, false, nil), ch.QueueBind(name, "#", name, false, nil))
	if err != nil {
		s.t.Fatal(err)
	}
}
