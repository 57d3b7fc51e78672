package queues

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// natsSink publishes to JetStream.
type natsSink struct {
	conn    *nats.Conn
	js      jetstream.JetStream
	subject string
	// noLookup is set once the server has not answered a lookup, usually for lack of permission.
	noLookup atomic.Bool
	// noStreamInfo is set once the server has denied a request for a stream's configuration.
	noStreamInfo bool
	closed       chan nats.Status
}

// connectTimeout bounds connection setup and control requests.
const connectTimeout = 10 * time.Second

func openNATS(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (Sink, error) {
	conn, js, err := connectNATS(ctx, s, to, dialer)
	if err != nil {
		return nil, err
	}
	return &natsSink{conn: conn, js: js, subject: s.Subject, closed: conn.StatusChanged(nats.CLOSED)}, nil
}

func connectNATS(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (*nats.Conn, jetstream.JetStream, error) {
	options := []nats.Option{nats.Name("scrip"), nats.NoReconnect(), nats.SetCustomDialer(contextDialer{ctx, dialer}), nats.Timeout(connectTimeout)}
	// The default handler prints to stderr. withDenial reads the error from the connection instead.
	options = append(options, nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {}))
	switch {
	case s.User != "":
		options = append(options, nats.UserInfo(s.User, s.Secret))
	case s.Secret != "":
		options = append(options, nats.Token(s.Secret))
	}
	conn, err := nats.Connect(to.String(), options...)
	if err != nil {
		return nil, nil, fmt.Errorf("connect: %w", err)
	}
	js, err := jetstream.New(conn)
	if err != nil {
		conn.Close()
		return nil, nil, fmt.Errorf("jetstream: %w", err)
	}
	return conn, js, nil
}

// contextDialer adds context cancellation, which the client lacks.
type contextDialer struct {
	ctx    context.Context
	dialer *net.Dialer
}

func (d contextDialer) Dial(network, address string) (net.Conn, error) {
	return d.dialer.DialContext(d.ctx, network, address)
}

func (n *natsSink) Publish(ctx context.Context, m *Message) error {
	_, err := n.publish(ctx, m)
	return err
}

// qualifiedID is a deduplication ID that no sink with another subject uses.
func (n *natsSink) qualifiedID(m *Message) string { return m.ID + "@" + n.subject }

func (n *natsSink) publish(ctx context.Context, m *Message) (*jetstream.PubAck, error) {
	subject := n.subject + "." + m.Type
	ack, err := n.js.Publish(ctx, subject, m.Body, jetstream.WithMsgID(m.ID))
	// JetStream deduplicates IDs across all subjects of a stream, so the original may be another
	// sink's. If that is possible and cannot be checked, a second copy is better than none.
	if err == nil && ack.Duplicate {
		original, known := n.subjectOf(ctx, ack)
		if known && original != subject || !known && m.Shared {
			_, err = n.js.Publish(ctx, subject, m.Body, jetstream.WithMsgID(n.qualifiedID(m)))
		}
	}
	var api *jetstream.APIError
	switch {
	case errors.Is(err, jetstream.ErrNoStreamResponse):
		return nil, fmt.Errorf("no stream captures %s: create one for %s.>", subject, n.subject)
	case errors.Is(err, nats.ErrMaxPayload), errors.As(err, &api) && api.ErrorCode == messageTooLarge:
		return nil, &Refusal{fmt.Sprintf("%d bytes exceeds the queue's message size limit", len(m.Body))}
	}
	return ack, withDenial(n.conn, err)
}

// natsLookupTimeout limits subjectOf. The server does not reply to a request that it denies.
const natsLookupTimeout = 2 * time.Second

// subjectOf returns the subject of the stored message that ack refers to. It is unknown if the
// message has been removed or the user may not read it.
func (n *natsSink) subjectOf(ctx context.Context, ack *jetstream.PubAck) (subject string, known bool) {
	if n.noLookup.Load() {
		return "", false
	}
	ctx, cancel := context.WithTimeout(ctx, natsLookupTimeout)
	defer cancel()
	// Stream.GetMsg would need a second request, and permission for it, to open the stream.
	reply, err := n.conn.RequestWithContext(ctx, jetstream.DefaultAPIPrefix+"STREAM.MSG.GET."+ack.Stream, fmt.Appendf(nil, `{"seq":%d}`, ack.Sequence))
	if err != nil {
		n.noLookup.Store(true)
		return "", false
	}
	var stored struct{ Message struct{ Subject string } }
	err = json.Unmarshal(reply.Data, &stored)
	return stored.Message.Subject, err == nil && stored.Message.Subject != ""
}

// withDenial adds the likely cause to a timeout: NATS reports missing permissions asynchronously.
func withDenial(conn *nats.Conn, err error) error {
	if !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	if last := conn.LastError(); errors.Is(last, nats.ErrPermissionViolation) {
		return fmt.Errorf("%w: %w", err, last)
	}
	return err
}

// messageTooLarge is JSStreamMessageExceedsMaximumErr of the server.
const messageTooLarge jetstream.ErrorCode = 10054

func (n *natsSink) Close() { n.conn.Close() }
