package queues

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// reads opens a queue for reading, behind a place.
func reads(t *testing.T, s *Settings, position string) Source {
	t.Helper()
	in, err := Opener{Dial: anywhere}.OpenSource(t.Context(), s, From{Name: "src_1", Place: position})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(in.Close)
	return in
}

// next are the bodies of the next n messages.
func next(t *testing.T, in Source, n int) (bodies []string, all []Received) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for len(all) < n {
		got, err := in.Receive(ctx, n-len(all))
		if err != nil {
			t.Fatalf("%v after %q", err, bodies)
		}
		for _, m := range got {
			bodies, all = append(bodies, string(m.Body)), append(all, m)
		}
	}
	return bodies, all
}

// Without it a command is lost with the node that has read it, or an order is cancelled before it is paid.
func TestNATSResumesInOrder(t *testing.T) {
	for _, retention := range []jetstream.RetentionPolicy{jetstream.LimitsPolicy, jetstream.WorkQueuePolicy} {
		s, stream := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"commands"}, Retention: retention})
		conn, err := nats.Connect(s.ClientURL())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		js, err := jetstream.New(conn)
		if err != nil {
			t.Fatal(err)
		}
		for i := range 6 {
			if _, err := js.Publish(t.Context(), "commands", fmt.Append(nil, i), jetstream.WithMsgID(fmt.Sprint("m", i))); err != nil {
				t.Fatal(err)
			}
		}
		to := &Settings{Address: "nats://" + s.Addr().String(), Subject: "commands"}
		in := reads(t, to, "")
		first, all := next(t, in, 2)
		if !slices.Equal(first, []string{"0", "1"}) || all[1].ID != "m1" || all[1].Place == "" || all[0].Place == all[1].Place {
			t.Errorf("%v: %+v", retention, all)
		}
		position, err := in.Done(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		next(t, in, 2) // and the node dies
		if got, again := next(t, reads(t, to, position), 4); !slices.Equal(got, []string{"2", "3", "4", "5"}) {
			t.Errorf("%v: %q after a crash", retention, again)
		}
		if info, err := stream.Info(t.Context()); err != nil || (info.State.Msgs == 6) != (retention == jetstream.LimitsPolicy) {
			t.Errorf("%v: %+v, %v", retention, info.State, err)
		}
		if retention == jetstream.LimitsPolicy {
			if got, again := next(t, reads(t, to, ""), 2); !slices.Equal(got, []string{"0", "1"}) || again[1].Place != all[1].Place {
				t.Errorf("%q from the beginning, at %+v", got, again)
			}
			if got, _ := next(t, reads(t, to, "SHOP/another/5"), 1); got[0] != "0" {
				t.Errorf("a new stream with the old name begins with %s", got[0])
			}
		}
	}
}

func TestNATSWorkQueueIsEmptyOnceItsBatchIsDone(t *testing.T) {
	const commands = 1000

	config := jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"commands"}, Retention: jetstream.WorkQueuePolicy}
	s, stream := newNATS(t, func(*server.Options) {}, config)

	conn, err := nats.Connect(s.ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()

	for i := range commands {
		if _, err := conn.RequestWithContext(t.Context(), "commands", fmt.Append(nil, i)); err != nil {
			t.Fatal(err)
		}
	}

	in := reads(t, &Settings{Address: "nats://" + s.Addr().String(), Subject: "commands"}, "")
	next(t, in, commands)

	if _, err := in.Done(t.Context()); err != nil {
		t.Fatal(err)
	}

	in.Close()

	info, err := stream.Info(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	if info.State.Msgs != 0 {
		t.Errorf("commands left = %d, want 0", info.State.Msgs)
	}
}

// Without it commands are skipped for good that came too late for a batch, or that a node has taken which led before.
func TestNATSIsRereadWhenMessagesAreMissing(t *testing.T) {
	s, stream := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"commands"}})
	conn, err := nats.Connect(s.ClientURL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 6 {
		if _, err := js.Publish(t.Context(), "commands", fmt.Append(nil, i)); err != nil {
			t.Fatal(err)
		}
	}
	to := &Settings{Address: "nats://" + s.Addr().String(), Subject: "commands"}
	old := reads(t, to, "")
	next(t, old, 1)
	in := reads(t, to, "")
	next(t, in, 2)
	position, err := in.Done(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if got, err := old.Receive(t.Context(), 1); !errors.Is(err, errGap) {
		t.Errorf("who led before takes %+v, %v", got, err)
	}
	old.Close()
	if _, err := stream.Consumer(t.Context(), "scrip-src_1"); err != nil {
		t.Errorf("who led before has ended the consumer of the next one: %v", err)
	}
	if got, err := in.Receive(t.Context(), 1); !errors.Is(err, errGap) {
		t.Fatalf("%+v, %v behind a gap", got, err)
	}
	in.Close()
	if got, _ := next(t, reads(t, to, position), 4); !slices.Equal(got, []string{"2", "3", "4", "5"}) {
		t.Errorf("%q", got)
	}
}

// Without it nobody learns why nothing is taken, or a stream that keeps nothing for who is away loses commands.
func TestNATSReportsSourceErrors(t *testing.T) {
	s, _ := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"commands"}, Retention: jetstream.InterestPolicy})
	f := func(subject, want string) {
		t.Helper()
		_, err := Opener{Dial: anywhere}.OpenSource(t.Context(), &Settings{Address: "nats://" + s.Addr().String(), Subject: subject}, From{Name: "src_1"})
		if err == nil || err.Error() != want {
			t.Errorf("%v, want %s", err, want)
		}
	}
	f("commands", "the stream SHOP uses interest retention: use limits or workqueue")
	f("other", "no stream has the subject other: create one")
}
