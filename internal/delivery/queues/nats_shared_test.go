package queues

import (
	"context"
	"errors"
	"maps"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func natsSinkAt(t *testing.T, s *server.Server, user, subject string) Sink {
	t.Helper()
	sink, err := Open(t.Context(), &Settings{Address: s.ClientURL(), User: user, Secret: user, Subject: subject}, anywhere)
	must(t, err)
	t.Cleanup(sink.Close)
	return sink
}

// withPublisher adds the user "publisher", who may only publish to shop.>.
func withPublisher(o *server.Options) {
	o.NoAuthUser = "admin"
	o.Users = []*server.User{{Username: "admin"}, {Username: "publisher", Password: "publisher",
		Permissions: &server.Permissions{Publish: &server.SubjectPermission{Allow: []string{"shop.>"}}}}}
}

func wantSubjects(t *testing.T, stream jetstream.Stream, want map[string]uint64) {
	t.Helper()
	info, err := stream.Info(t.Context(), jetstream.WithSubjectFilter(">"))
	must(t, err)
	if !maps.Equal(info.State.Subjects, want) {
		t.Errorf("the stream has %v, want %v", info.State.Subjects, want)
	}
}

func TestNATSSinksShareAStream(t *testing.T) {
	t.Parallel()
	s, stream := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"shop.>"}})
	for _, subject := range []string{"shop.erp", "shop.crm", "shop.erp", "shop.crm"} {
		must(t, natsSinkAt(t, s, "", subject).Publish(t.Context(), &Message{ID: "ev_1", Type: "created"}))
	}
	wantSubjects(t, stream, map[string]uint64{"shop.erp.created": 1, "shop.crm.created": 1})
}

func TestNATSReportsMissingPermission(t *testing.T) {
	t.Parallel()
	s, _ := newNATS(t, withPublisher, jetstream.StreamConfig{Name: "OTHER", Subjects: []string{"other.>"}})
	sink := natsSinkAt(t, s, "publisher", "other")
	// The server rejects asynchronously. Provoke that first, so the test does not race with it.
	conn := sink.(*natsSink).conn
	must(t, errors.Join(conn.Publish("other.created", nil), conn.Flush()))
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if err := sink.Publish(ctx, &Message{ID: "ev_1", Type: "created"}); !errors.Is(err, nats.ErrPermissionViolation) {
		t.Errorf("got %v, want a permission violation", err)
	}
}

func TestNATSSinksShareAStreamWithoutLookup(t *testing.T) {
	t.Parallel()
	s, stream := newNATS(t, withPublisher, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"shop.>"}})
	erp, crm := natsSinkAt(t, s, "publisher", "shop.erp"), natsSinkAt(t, s, "publisher", "shop.crm")
	shared, own := &Message{ID: "ev_1", Type: "shared", Shared: true}, &Message{ID: "ev_2", Type: "own"}
	must(t, erp.Publish(t.Context(), shared))
	for _, m := range []*Message{shared, shared, own, own} {
		must(t, crm.Publish(t.Context(), m))
	}
	wantSubjects(t, stream, map[string]uint64{"shop.erp.shared": 1, "shop.crm.shared": 1, "shop.crm.own": 1})
}
