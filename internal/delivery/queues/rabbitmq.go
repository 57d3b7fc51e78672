package queues

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// rabbitSink publishes to an exchange. Each Publish uses its own channel, because the broker
// reports rejections and returns per channel.
type rabbitSink struct {
	conn     *amqp.Connection
	socket   net.Conn
	exchange string
	channels chan *rabbitChannel // idle pool; nil entries are opened on demand
	batch    *rabbitChannel      // used by PublishBatch
	paused   context.Context     // canceled, with a cause, when the broker blocks or closes
}

type rabbitChannel struct {
	*amqp.Channel
	returned chan amqp.Return
	closed   chan *amqp.Error
}

const (
	// rabbitChannels matches the engine's publishing concurrency.
	rabbitChannels     = 128
	rabbitHeartbeat    = 10 * time.Second
	rabbitCloseTimeout = time.Second
)

// connectRabbitMQ connects to the virtual host that the path names, or else to /.
func connectRabbitMQ(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (*amqp.Connection, net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	socket, err := dialer.DialContext(ctx, "tcp", to.Host)
	if err != nil {
		return nil, nil, fmt.Errorf("connect: %w", err)
	}
	stop := context.AfterFunc(ctx, func() { _ = socket.Close() }) // the client has no context support
	defer stop()
	if to.Scheme == "amqps" {
		socket = tls.Client(socket, &tls.Config{ServerName: to.Hostname(), MinVersion: tls.VersionTLS12})
	}
	login := &amqp.PlainAuth{Username: s.User, Password: s.Secret}
	if s.User == "" && s.Secret == "" {
		login = &amqp.PlainAuth{Username: "guest", Password: "guest"} // RabbitMQ's conventional default
	}
	conn, err := amqp.Open(socket, amqp.Config{SASL: []amqp.Authentication{login}, Vhost: cmp.Or(strings.TrimPrefix(to.Path, "/"), "/"),
		Heartbeat: rabbitHeartbeat, Locale: "en_US", Properties: amqp.Table{"product": "Scrip", "connection_name": "scrip"}})
	if err != nil {
		_ = socket.Close()
		return nil, nil, fmt.Errorf("connect: %w", err)
	}
	return conn, socket, nil
}

func openRabbitMQ(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (Sink, error) {
	conn, socket, err := connectRabbitMQ(ctx, s, to, dialer)
	if err != nil {
		return nil, err
	}
	paused, pause := context.WithCancelCause(context.Background())
	r := &rabbitSink{conn: conn, socket: socket, exchange: s.Subject, paused: paused,
		channels: make(chan *rabbitChannel, max(1, min(rabbitChannels, int(conn.Config.ChannelMax)-1)))} // one is left for batches
	for range cap(r.channels) {
		r.channels <- nil
	}
	blocks := conn.NotifyBlocked(make(chan amqp.Blocking))
	go func() { // until the connection ends
		for b := range blocks {
			if b.Active {
				pause(fmt.Errorf("the broker is blocking messages: %s", b.Reason))
			}
		}
		pause(amqp.ErrClosed)
	}()
	return r, nil
}

func (r *rabbitSink) Publish(ctx context.Context, m *Message) error {
	var ch *rabbitChannel
	select {
	case ch = <-r.channels:
	case <-ctx.Done():
		return ctx.Err()
	}
	var err error
	if ch == nil {
		ch, err = r.channel(ctx, 1)
	}
	if err == nil {
		ch, err = r.publish(ctx, ch, m)
	}
	r.channels <- ch
	return err
}

// publish returns the channel if it can be used again.
func (r *rabbitSink) publish(ctx context.Context, ch *rabbitChannel, m *Message) (*rabbitChannel, error) {
	stop := context.AfterFunc(ctx, r.abort)
	response, err := r.send(ch, m)
	stop()
	if err != nil {
		return nil, err
	}
	select {
	case <-response.Done():
	case <-r.paused.Done():
		return nil, context.Cause(r.paused)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	select {
	case returned, open := <-ch.returned:
		if open {
			return ch, fmt.Errorf("no queue receives %s from the exchange %s: bind one with this routing key, or with #", returned.RoutingKey, r.exchange)
		}
	default:
	}
	if response.Acked() {
		return ch, nil
	}
	select {
	case reason := <-ch.closed:
		return nil, r.closeError(reason, m)
	default:
		return ch, errors.New("a queue bound to the exchange is full")
	}
}

func (r *rabbitSink) send(ch *rabbitChannel, m *Message) (*amqp.DeferredConfirmation, error) {
	return ch.PublishWithDeferredConfirm(r.exchange, m.Type, true, false, amqp.Publishing{
		MessageId: m.ID, Type: m.Type, Timestamp: m.At, Body: m.Body, ContentType: "application/json", DeliveryMode: amqp.Persistent})
}

// closeError converts a channel's close reason to an error for m.
func (r *rabbitSink) closeError(reason *amqp.Error, m *Message) error {
	switch {
	case reason == nil:
		return amqp.ErrClosed
	case reason.Code == amqp.NotFound:
		return fmt.Errorf("there is no exchange %s: create a topic exchange and bind a queue to it with the routing key #", r.exchange)
	// size is the only precondition that can fail
	case reason.Code == amqp.ContentTooLarge, reason.Code == amqp.PreconditionFailed:
		return &Refusal{fmt.Sprintf("%d bytes exceeds the queue's message size limit", len(m.Body))}
	}
	return reason
}

// channel opens a channel in confirm mode.
func (r *rabbitSink) channel(ctx context.Context, inFlight int) (*rabbitChannel, error) {
	defer context.AfterFunc(ctx, r.abort)()
	defer context.AfterFunc(r.paused, r.abort)() // a blocking broker does not respond

	ch, err := r.conn.Channel()
	if err == nil {
		err = ch.Confirm(false)
	}

	if err != nil {
		return nil, cmp.Or(context.Cause(r.paused), err)
	}

	// The library blocks on a full listener, so there is room to return every message in flight.
	return &rabbitChannel{ch, ch.NotifyReturn(make(chan amqp.Return, inFlight)), ch.NotifyClose(make(chan *amqp.Error, 1))}, nil
}

// abort unblocks pending I/O, since the client has no context support.
func (r *rabbitSink) abort() { _ = r.socket.Close() }

func (r *rabbitSink) Close() {
	_ = r.conn.CloseDeadline(time.Now().Add(rabbitCloseTimeout))
}
