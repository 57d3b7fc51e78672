package queues

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Message is an event to publish.
type Message struct {
	ID   string // event ID
	Type string // such as redemption.succeeded
	Key  string // ordering key
	At   time.Time
	Body []byte // the event as JSON
	// Shared indicates that another sink may publish the same event to the same broker under a
	// different subject.
	Shared bool
}

// Sink is an open connection to a queue.
type Sink interface {
	// Publish returns nil once the broker has stored the message. A *Refusal is permanent; after
	// other errors the outcome is unknown and retrying is safe. It may be called concurrently.
	Publish(ctx context.Context, m *Message) error
	// PublishBatch sends a non-empty batch without waiting for each confirmation, and sets confirmed[i] if the
	// broker has stored batch[i]. Unless mayReorder is set, it sends only messages that cannot overtake
	// a rejected one with the same key, possibly none. The caller passes the rest to Publish, which
	// reports the cause of a rejection. After an error, close the sink. Calls must not overlap.
	PublishBatch(ctx context.Context, batch []*Message, confirmed []bool, mayReorder bool) error
	Close()
}

// Refusal is a permanent rejection of a message.
type Refusal struct{ Reason string }

func (r *Refusal) Error() string { return r.Reason }

// Settings configure the connection to a broker or database.
type Settings struct {
	// Address is a URL without credentials. It may list several brokers, separated by commas.
	Address string `json:"address"`
	// User may be empty, in which case Secret is a token.
	User   string `json:"user,omitempty"`
	Secret string `json:"secret,omitempty"`
	// Subject names the subject, exchange, queue, topic or schema.
	Subject string `json:"subject"`
}

// DefaultSubject is used when no subject is configured.
const DefaultSubject = "scrip"

// kind describes a supported broker.
type kind struct {
	name string
	// URL schemes without and with TLS. Public addresses require TLS.
	plain, secure scheme
	// subject describes the meaning of Settings.Subject.
	subject string
	// open connects once, to a URL with a port. Reconnecting is up to the caller.
	open func(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (Sink, error)
	// read opens a Source.
	read reader
}

// scheme is a URL scheme and its default port.
type scheme struct{ name, port string }

// kinds must match docs/guides/webhooks.md and web/src/text/sinks.ts.
var kinds = []kind{
	{"NATS JetStream", scheme{"nats", "4222"}, scheme{"tls", "4222"}, "the subject prefix", openNATS, readNATS},
	{"RabbitMQ", scheme{"amqp", "5672"}, scheme{"amqps", "5671"}, "the exchange", openRabbitMQ, readRabbitMQ},
	{"Kafka", scheme{"kafka", "9092"}, scheme{"kafkas", "9093"}, "the topic", openKafka, readKafka},
}

// Dial returns a dialer restricted to the addresses allowed with or without TLS.
type Dial func(encrypted bool) *net.Dialer

// Check validates the address.
func (s *Settings) Check() error {
	if s.IsTables() {
		_, _, err := postgresConfig(s)
		return err
	}
	_, _, err := s.servers()
	return err
}

var errAddress = errors.New("must be an address such as nats://queue.internal:4222, amqp://queue.internal, kafka://one.internal,two.internal or postgres://db.internal/warehouse")

// servers returns the broker kind and one URL per host.
func (s *Settings) servers() (*kind, []*url.URL, error) {
	name, rest, _ := strings.Cut(s.Address, "://")
	i := slices.IndexFunc(kinds, func(k kind) bool { return name == k.plain.name || name == k.secure.name })
	if i < 0 {
		return nil, nil, errAddress
	}
	k := &kinds[i]
	port := k.plain.port
	if name == k.secure.name {
		port = k.secure.port
	}
	hosts, path, _ := strings.Cut(rest, "/")
	var all []*url.URL
	for host := range strings.SplitSeq(hosts, ",") {
		to, err := url.Parse(name + "://" + host + "/" + path)
		switch {
		case err == nil && to.User != nil:
			return nil, nil, errors.New("must not contain a user name or password: send them in their own fields")
		case err != nil || to.Hostname() == "" || to.RawQuery != "":
			return nil, nil, errAddress
		}
		to.Host = net.JoinHostPort(to.Hostname(), cmp.Or(to.Port(), port))
		all = append(all, to)
	}
	return k, all, nil
}

// SameSystem reports whether both addresses belong to the same kind of queue, such as NATS.
func (s *Settings) SameSystem(other *Settings) bool {
	a, _, errA := s.servers()
	b, _, errB := other.servers()
	return errA == nil && errB == nil && a == b
}

var errSubject = errors.New("must be dot-separated words, such as shop.scrip")

// CheckSubject validates a subject.
func CheckSubject(text string) error {
	for word := range strings.SplitSeq(text, ".") {
		if word == "" || strings.ContainsFunc(word, func(r rune) bool {
			return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '-' || r == '_')
		}) {
			return errSubject
		}
	}
	return nil
}

// Opener opens sinks and sources through Dial.
type Opener struct{ Dial Dial }

// CheckSink calls Settings.Check.
func (o Opener) CheckSink(s *Settings) error { return s.Check() }

// OpenSink calls Open.
func (o Opener) OpenSink(ctx context.Context, s *Settings) (Sink, error) { return Open(ctx, s, o.Dial) }

// Open connects to the first reachable broker, in random order.
func Open(ctx context.Context, s *Settings, dial Dial) (Sink, error) {
	k, servers, err := s.servers()
	if err != nil {
		return nil, fmt.Errorf("the address %w", err)
	}
	for _, i := range rand.Perm(len(servers)) {
		var out Sink
		if out, err = k.open(ctx, s, servers[i], dial(servers[i].Scheme == k.secure.name)); err == nil {
			return out, nil
		}
	}
	return nil, err
}
