package queues

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// newNATS starts a real server with JetStream, and returns a stream for scrip.>.
func newNATS(t testing.TB, change func(*server.Options), stream jetstream.StreamConfig) (*server.Server, jetstream.Stream) {
	t.Helper()
	o := &server.Options{Host: "127.0.0.1", Port: server.RANDOM_PORT, JetStream: true, StoreDir: t.TempDir(), NoLog: true, NoSigs: true}
	change(o)
	s, err := server.NewServer(o)
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	t.Cleanup(func() { s.Shutdown(); s.WaitForShutdown() })
	if !s.ReadyForConnections(time.Minute) {
		t.Fatal("the server does not start")
	}
	conn, err := nats.Connect(s.ClientURL(), nats.UserInfo(o.Username, o.Password))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	out, err := js.CreateStream(t.Context(), stream)
	if err != nil {
		t.Fatal(err)
	}
	return s, out
}

func anywhere(bool) *net.Dialer { return new(net.Dialer) }

// Without it an event that is sent again after a lost answer is there twice, and a refused one holds up all others for ever.
func TestNATSDeduplicates(t *testing.T) {
	s, stream := newNATS(t, func(o *server.Options) { o.Username, o.Password = "scrip", "pass" },
		jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"scrip.>"}, MaxMsgSize: 1000})
	to := &Settings{Address: "nats://" + s.Addr().String(), User: "scrip", Secret: "wrong", Subject: DefaultSubject}
	if _, err := Open(t.Context(), to, anywhere); !errors.Is(err, nats.ErrAuthorization) {
		t.Errorf("with a wrong password: %v", err)
	}
	to.Secret = "pass"
	q, err := Open(t.Context(), to, anywhere)
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	publish := func(id, kind, body string) error {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		return q.Publish(ctx, &Message{ID: id, Type: kind, Body: []byte(body)})
	}
	for _, id := range []string{"ev_1", "ev_2", "ev_1"} {
		if err := publish(id, "voucher.created", id); err != nil {
			t.Fatal(err)
		}
	}
	var refusal *Refusal
	if err := publish("ev_3", "voucher.created", strings.Repeat("x", 2000)); !errors.As(err, &refusal) {
		t.Errorf("a message that is too long: %v", err)
	}
	info, err := stream.Info(t.Context())
	if err != nil || info.State.Msgs != 2 {
		t.Fatalf("%+v, %v", info, err)
	}
	got, err := stream.GetMsg(t.Context(), 2)
	if err != nil || got.Subject != "scrip.voucher.created" || string(got.Data) != "ev_2" {
		t.Errorf("%+v, %v", got, err)
	}
	s.Shutdown()
	if err := publish("ev_4", "voucher.created", ""); err == nil || errors.As(err, &refusal) {
		t.Errorf("after the end of the server: %v", err)
	}
}

// Without it who has no stream yet reads of a timeout, and looks for the mistake in the network.
func TestNATSWithoutAStream(t *testing.T) {
	s, _ := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "OTHER", Subjects: []string{"other.>"}})
	q, err := Open(t.Context(), &Settings{Address: "nats://" + s.Addr().String(), Subject: DefaultSubject}, anywhere)
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	if err := q.Publish(t.Context(), &Message{ID: "ev_1", Type: "voucher.created"}); err == nil || !strings.Contains(err.Error(), "create one for scrip.>") {
		t.Error(err)
	}
}
