package queues

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/url"
	"regexp"
	"strings"
)

// Received is an incoming message.
type Received struct {
	// ID is the sender's Nats-Msg-Id, message_id or id header, if any.
	ID string
	// Place is the message's unique position, or "" if the queue has no positions.
	Place string
	Body  []byte
}

// Source is a connection that consumes a queue. It is not safe for concurrent use.
type Source interface {
	// Receive returns the next messages in order, stopping at the given count or at receiveBytes.
	// It returns none if none arrives after a short wait.
	Receive(ctx context.Context, limit int) ([]Received, error)
	// Done acknowledges all messages received so far. It returns the position to resume from, or ""
	// if the broker tracks it. Messages whose acknowledgment fails are redelivered.
	Done(ctx context.Context) (position string, err error)
	// Backlog counts the messages that the broker has not delivered yet.
	Backlog(ctx context.Context) (int64, error)
	// TakeGaps describes the unread messages that the stream has removed since the last call.
	TakeGaps() []string
	Close()
}

// receiveBytes bounds a batch; processing needs several times as much memory. Messages are
// typically under a kilobyte but may exceed a megabyte.
const receiveBytes = 16 << 20

type reader func(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer, from From) (Source, error)

// From identifies a consumer and its start position.
type From struct {
	Name  string // unique consumer name
	Place string // returned by Done; "" is the beginning
}

// queueID derives an ID for a queue that has none. Callers prefer the cluster name to the address,
// which can change.
func queueID(parts ...string) string {
	h := sha256.New()
	for _, p := range parts {
		_, _ = fmt.Fprintf(h, "%d %s", len(p), p) // never fails
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// hexStream matches the positions of Kafka and RabbitMQ, which begin with a hexadecimal stream ID.
var hexStream = regexp.MustCompile(`^([0-9a-f]{32})(?: |/\d+/)`)

// StreamOf returns the prefix that identifies the stream in a Received.Place or in a position from
// Source.Done, or "" if there is none. A broker may change the identity of an existing stream.
func StreamOf(position string) string {
	if match := hexStream.FindStringSubmatch(position); match != nil {
		return match[1]
	}
	return position[:max(0, strings.LastIndexByte(position, '/'))]
}

var errTables = errors.New("must be a queue URL: nats://, amqp:// or kafka://")

// CheckSource validates the address for use as a source.
func (s *Settings) CheckSource() error {
	if s.IsTables() {
		return errTables
	}
	_, _, err := s.servers()
	return err
}

// CheckSource calls Settings.CheckSource.
func (o Opener) CheckSource(s *Settings) error { return s.CheckSource() }

// OpenSource connects to the first reachable broker, in random order.
func (o Opener) OpenSource(ctx context.Context, s *Settings, from From) (Source, error) {
	k, servers, err := s.servers()
	if err != nil {
		return nil, fmt.Errorf("the address %w", err)
	}
	for _, i := range rand.Perm(len(servers)) {
		var out Source
		if out, err = k.read(ctx, s, servers[i], o.Dial(servers[i].Scheme == k.secure.name), from); err == nil {
			return out, nil
		}
	}
	return nil, err
}
