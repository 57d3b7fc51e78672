package sinks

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

// Received is a message that has come.
type Received struct {
	// ID is what its sender has given it beside the body: Nats-Msg-Id, message_id, or the header id; "" for none.
	ID string
	// Place is where it is in the queue, and no other message ever: "" where the queue has no places.
	Place string
	Body  []byte
}

// Source is an open connection to a queue that messages come from. One goroutine uses it.
type Source interface {
	// Receive returns the next messages in their order, at most so many, and no more once they have receiveBytes. It waits a
	// moment for the first, and returns none if there is none by then.
	Receive(ctx context.Context, most int) ([]Received, error)
	// Done is told that everything which came so far is done with, for good. It returns the place from which another
	// connection goes on; "" where the queue knows that itself. What it could not tell the queue comes again.
	Done(ctx context.Context) (place string, err error)
	Close()
}

// receiveBytes bounds what is in memory of a batch: whoever carries it out needs several times as much. A message may have a
// megabyte or more, and most have less than a kilobyte.
const receiveBytes = 16 << 20

// reader opens the queue of a kind for reading.
type reader func(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer, from From) (Source, error)

// From says who reads, and where.
type From struct {
	Name  string // of who reads: the queue may know it, and has no other with that
	Place string // that Done has returned; "" is the beginning
}

// queueID tells a queue from all others where the system gives it no id: by whose it is, and its name. Whose it is is what the
// servers say of themselves, as one of them may get another address.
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
func StreamOf(place string) string {
	if match := hexStream.FindStringSubmatch(place); match != nil {
		return match[1]
	}
	return place[:max(0, strings.LastIndexByte(place, '/'))]
}

// errTables is for who wants to read a database.
var errTables = errors.New("must be a queue URL: nats://, amqp:// or kafka://")

// CheckSource returns why no messages can come from there.
func (s *Settings) CheckSource() error {
	if s.IsTables() {
		return errTables
	}
	_, _, err := s.servers()
	return err
}

// CheckSource is Settings.CheckSource.
func (o Opener) CheckSource(s *Settings) error { return s.CheckSource() }

// OpenSource connects to the first server of a queue that answers.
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
