package sinks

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

// Message is an event on its way.
type Message struct {
	ID   string // of the event
	Type string // such as redemption.succeeded
	Key  string // messages with the same one keep their order
	At   time.Time
	Body []byte // the event as JSON
	// Shared indicates that another sink may publish the same event to the same broker under a
	// different subject.
	Shared bool
}

// Sink is an open connection to a queue.
type Sink interface {
	// Publish returns nil when the queue has the message. After a *Refusal it will never take it; after any other error it
	// may have it or not, and who publishes it again does no harm. Some goroutines may call it at once.
	Publish(ctx context.Context, m *Message) error
	Close()
}

// Refusal is why a queue will never take a message.
type Refusal struct{ Reason string }

func (r *Refusal) Error() string { return r.Reason }

// Settings say where a queue is.
type Settings struct {
	// Address begins with a scheme of one of kinds, and has neither name nor password. Between commas it may name several
	// servers of one queue.
	Address string `json:"address"`
	// User may be empty: then Secret is a token.
	User   string `json:"user,omitempty"`
	Secret string `json:"secret,omitempty"`
	// Subject is where the queue looks for messages, as kinds says.
	Subject string `json:"subject"`
}

// DefaultSubject is for who names none.
const DefaultSubject = "scrip"

// kind is a system that events can go to, and messages can come from.
type kind struct {
	name string
	// plain and secure are how its addresses begin, without TLS and with it, where an address may be any public one.
	plain, secure scheme
	// subject says what Settings.Subject is there.
	subject string
	// open connects once: who has lost a connection opens another one, when it is time for that. The address has a port.
	open func(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer) (Sink, error)
	// read is open for the other way.
	read reader
}

// scheme is how an address begins, and its port if it names none.
type scheme struct{ name, port string }

// kinds are all of them. docs/guides/webhooks.md has the same table, and web/src/text/sinks.ts says what each needs.
var kinds = []kind{
	{"NATS JetStream", scheme{"nats", "4222"}, scheme{"tls", "4222"}, "the subject prefix", openNATS, readNATS},
	{"RabbitMQ", scheme{"amqp", "5672"}, scheme{"amqps", "5671"}, "the exchange", openRabbitMQ, readRabbitMQ},
	{"Kafka", scheme{"kafka", "9092"}, scheme{"kafkas", "9093"}, "the topic", openKafka, readKafka},
}

// Dial returns what connects to the addresses that events may go to, with TLS or without.
type Dial func(encrypted bool) *net.Dialer

// Check returns why there can be no queue at the address.
func (s *Settings) Check() error {
	if s.IsTables() {
		_, _, err := postgresConfig(s)
		return err
	}
	_, _, err := s.servers()
	return err
}

var errAddress = errors.New("must be an address such as nats://queue.internal:4222, amqp://queue.internal, kafka://one.internal,two.internal or postgres://db.internal/warehouse")

// servers are those that the address names, as if each had one of its own, and what they are.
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

// CheckSubject returns why messages cannot be named so.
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

// Opener opens queues at the addresses that Dial connects to.
type Opener struct{ Dial Dial }

// CheckSink is Settings.Check.
func (o Opener) CheckSink(s *Settings) error { return s.Check() }

// OpenSink is Open.
func (o Opener) OpenSink(ctx context.Context, s *Settings) (Sink, error) { return Open(ctx, s, o.Dial) }

// Open connects to a queue: to the first of its servers that answers.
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
