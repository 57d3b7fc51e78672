package queues

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// rabbitSource reads a queue. Classic and quorum queues have no positions and redeliver
// unacknowledged messages in order. Streams have offsets and retain messages.
type rabbitSource struct {
	conn     *amqp.Connection
	socket   net.Conn
	ch       *amqp.Channel
	queue    string
	in       <-chan amqp.Delivery
	closed   chan *amqp.Error
	newest   uint64 // last delivery tag; 0 for none
	stream   string // prefix of stream positions
	position string // stream position to resume after

	unread  int64 // the cached result of Backlog
	counted time.Time

	gaps
	// expected is the offset after the stored position, until the first message arrives. Later
	// offsets are not checked, because the broker's own entries use offsets too.
	expected int64
}

// rabbitPrefetch bounds the unacknowledged messages held in memory. RabbitMQ has no byte limit.
const rabbitPrefetch = 256

// rabbitLinger is the wait for further buffered messages, so that a batch shares disk writes.
const rabbitLinger = 2 * time.Millisecond

const (
	// rabbitHandoverTimeout bounds the wait for a previous leader's consumer to disconnect.
	rabbitHandoverTimeout = 2 * time.Second
	rabbitPollInterval    = 50 * time.Millisecond
	// rabbitResumeTimeout bounds the wait for the message at the stored offset.
	rabbitResumeTimeout = 3 * time.Second
)

// rabbitOffset names both the offset header and the consumer argument.
const rabbitOffset = "x-stream-offset"

func readRabbitMQ(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer, from From) (Source, error) {
	conn, socket, err := connectRabbitMQ(ctx, s, to, dialer)
	if err != nil {
		return nil, err
	}
	cluster, _ := conn.Properties["cluster_name"].(string)
	r := &rabbitSource{conn: conn, socket: socket, queue: s.Subject, position: from.Place,
		stream: queueID(cmp.Or(cluster, s.Address), conn.Config.Vhost, s.Subject) + "/"}
	defer context.AfterFunc(ctx, func() { _ = socket.Close() })() // the client has no context support
	if err := r.consume(ctx, from.Name); err != nil {
		r.Close()
		return nil, err
	}
	return r, nil
}

// consume tries the queue as a stream first, since the broker reveals its type only by rejecting
// that.
func (r *rabbitSource) consume(ctx context.Context, name string) error {
	resumed, err := r.resume(ctx, name)
	if !resumed && err == nil {
		r.position = ""
		err = r.consumeWith(ctx, name, amqp.Table{rabbitOffset: "first"})
	}
	var amqpErr *amqp.Error
	if errors.As(err, &amqpErr) && amqpErr.Code == amqp.PreconditionFailed {
		r.position = ""
		err = r.consumeWith(ctx, name, nil)
	}
	if errors.As(err, &amqpErr) && amqpErr.Code == amqp.NotFound {
		return fmt.Errorf("there is no queue %s: create it", r.queue)
	}
	return err
}

// resume continues after the stored position if the last message read is still there. Streams have
// no ID, so this is the only way to detect recreation. Restarting from the beginning is slow but
// idempotent.
func (r *rabbitSource) resume(ctx context.Context, name string) (bool, error) {
	offset, _, _ := strings.Cut(strings.TrimPrefix(r.position, r.stream), "/")
	at, err := strconv.ParseInt(offset, 10, 64)
	if err != nil || !strings.HasPrefix(r.position, r.stream) { // no position for this stream
		return false, nil
	}
	if err := r.consumeWith(ctx, name, amqp.Table{rabbitOffset: at}); err != nil {
		return false, err
	}
	select {
	case m, open := <-r.in:
		if !open {
			return false, r.closeError()
		}
		if r.positionOf(&m) == r.position {
			return true, r.ch.Ack(m.DeliveryTag, false)
		}
	case <-time.After(rabbitResumeTimeout): // the stream is shorter
	case <-ctx.Done():
		return false, ctx.Err()
	}
	r.expected = at + 1
	return false, r.ch.Close()
}

// positionOf returns "" outside streams. It includes a message hash, because a recreated stream reuses
// offsets.
func (r *rabbitSource) positionOf(m *amqp.Delivery) string {
	at, ok := m.Headers[rabbitOffset].(int64)
	if !ok {
		return ""
	}
	return r.stream + strconv.FormatInt(at, 10) + "/" + queueID(m.MessageId, string(m.Body))
}

// consumeWith uses a new channel, since a rejected request closes the previous one.
func (r *rabbitSource) consumeWith(ctx context.Context, name string, args amqp.Table) (err error) {
	if r.ch, err = r.conn.Channel(); err != nil {
		return err
	}
	if args == nil { // stream consumers do not compete
		if err := r.awaitExclusive(ctx); err != nil {
			return err
		}
	}
	r.closed = r.ch.NotifyClose(make(chan *amqp.Error, 1))
	if err := r.ch.Qos(rabbitPrefetch, 0, false); err != nil {
		return err
	}
	r.in, err = r.ch.Consume(r.queue, "scrip-"+name, false, false, false, false, args)
	return err
}

// awaitExclusive waits until the queue has no other consumer. A previous leader may hold an
// unacknowledged message that later ones must not overtake.
func (r *rabbitSource) awaitExclusive(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, rabbitHandoverTimeout)
	defer cancel()
	poll := time.NewTicker(rabbitPollInterval)
	defer poll.Stop()
	for {
		q, err := r.ch.QueueDeclarePassive(r.queue, true, false, false, false, nil)
		if err != nil || q.Consumers == 0 {
			return err
		}
		select {
		case <-poll.C:
		case <-ctx.Done():
			return fmt.Errorf("the queue %s has another consumer, which would break message ordering", r.queue)
		}
	}
}

func (r *rabbitSource) Receive(ctx context.Context, limit int) (all []Received, err error) {
	wait := time.NewTimer(receiveWait)
	defer wait.Stop()
	for size := 0; len(all) < limit && size < receiveBytes; {
		select {
		case m, open := <-r.in:
			if !open {
				return nil, r.closeError()
			}
			all, size = append(all, r.accept(&m)), size+len(m.Body)
			wait.Reset(rabbitLinger)
		case <-wait.C:
			return all, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return all, nil
}

func (r *rabbitSource) accept(m *amqp.Delivery) Received {
	if offset, ok := m.Headers[rabbitOffset].(int64); ok && r.expected != 0 {
		r.addGap("offsets", r.expected, offset)
		r.expected = 0
	}
	r.newest = m.DeliveryTag
	r.position = r.positionOf(m)
	return Received{ID: m.MessageId, Body: m.Body, Place: r.position}
}

// Backlog counts the queue's undelivered messages, at most once a second. It is zero for a stream,
// whose length includes messages already read.
func (r *rabbitSource) Backlog(ctx context.Context) (int64, error) {
	if r.position != "" || r.newest == 0 { // a stream, or nothing was received
		return 0, nil
	}
	if time.Since(r.counted) < time.Second {
		return r.unread, nil
	}
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { _ = r.socket.Close() })()
	q, err := r.ch.QueueDeclarePassive(r.queue, true, false, false, false, nil)
	r.unread, r.counted = int64(q.Messages), time.Now()
	return r.unread, err
}

func (r *rabbitSource) closeError() error {
	select {
	case reason := <-r.closed:
		if reason != nil {
			return reason
		}
	default:
	}
	return amqp.ErrClosed
}

func (r *rabbitSource) Done(ctx context.Context) (position string, err error) {
	if r.newest != 0 {
		defer context.AfterFunc(ctx, func() { _ = r.socket.Close() })()
		err = r.ch.Ack(r.newest, true)
		r.newest = 0
	}
	return r.position, err
}

func (r *rabbitSource) Close() {
	_ = r.conn.CloseDeadline(time.Now().Add(rabbitCloseTimeout))
}
