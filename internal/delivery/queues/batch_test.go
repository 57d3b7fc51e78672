package queues

import (
	"fmt"
	"slices"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go/jetstream"
)

// hotBatch returns n messages with one key and the IDs 0 to n-1.
func hotBatch(n int) (batch []*Message) {
	for i := range n {
		batch = append(batch, &Message{ID: fmt.Sprint(i), Type: "voucher.created", Key: "hot", Body: []byte("{}")})
	}
	return batch
}

// publishBatch returns the confirmed IDs.
func publishBatch(t *testing.T, sink Sink, batch []*Message, mayReorder bool) (ids []string) {
	t.Helper()
	confirmed := make([]bool, len(batch))
	must(t, sink.PublishBatch(t.Context(), batch, confirmed, mayReorder))
	for i, m := range batch {
		if confirmed[i] {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func wantBacklog(t *testing.T, in Source, read int, want int64) {
	t.Helper()
	next(t, in, read)
	got, err := in.Backlog(t.Context())
	if err != nil || got != want {
		t.Errorf("backlog %d, %v; want %d", got, err, want)
	}
}

func TestNATSBatchWithARejection(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name, user string
		mayReorder bool
		third      Message
		want       []string
	}{
		{"none", "", false, Message{Type: "a"}, []string{"0", "1", "2", "3", "4", "5"}},
		{"full stream", "", false, Message{Type: "a", Body: make([]byte, 5000)}, []string{"0", "1", "4"}},
		{"no stream", "", false, Message{Type: "unbound"}, []string{"0", "1", "4"}},
		{"opted in", "", true, Message{Type: "a", Body: make([]byte, 5000)}, []string{"0", "1", "3", "4", "5"}},
		{"unknown replicas", "publisher", false, Message{Type: "a"}, []string{"0"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			config := jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"shop.voucher.>", "shop.a"}, MaxBytes: 4000, Discard: jetstream.DiscardNew}
			s, stream := newNATS(t, withPublisher, config)
			sink := natsSinkAt(t, s, tc.user, "shop")
			batch := hotBatch(6)
			batch[2].Type, batch[2].Body, batch[4].Key = tc.third.Type, tc.third.Body, "other"
			wantStored := func(want int) {
				t.Helper()
				info, err := stream.Info(t.Context())
				must(t, err)
				if int(info.State.Msgs) != want {
					t.Errorf("%d messages stored, want %d", info.State.Msgs, want)
				}
			}
			if got := publishBatch(t, sink, batch, tc.mayReorder); !slices.Equal(got, tc.want) {
				t.Errorf("confirmed %q, want %q", got, tc.want)
			}
			wantStored(len(tc.want))
			for _, m := range hotBatch(6) { // a rejected ID must not count as a duplicate
				if !slices.Contains(tc.want, m.ID) {
					must(t, sink.Publish(t.Context(), m))
				}
			}
			wantStored(6)
		})
	}
}

func TestNATSBatchesShareAStream(t *testing.T) {
	t.Parallel()
	s, stream := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"shop.>"}})
	batch := hotBatch(5)
	for _, m := range batch {
		m.Shared = true
	}
	for _, subject := range []string{"shop.erp", "shop.crm", "shop.erp"} {
		sink := natsSinkAt(t, s, "", subject)
		if strict, optedIn := publishBatch(t, sink, batch, false), publishBatch(t, sink, batch, true); len(strict) != 0 || len(optedIn) != 5 {
			t.Errorf("%s: confirmed %q by default and %q after opting in", subject, strict, optedIn)
		}
	}
	wantSubjects(t, stream, map[string]uint64{"shop.erp.voucher.created": 5, "shop.crm.voucher.created": 5})
	in := reads(t, &Settings{Address: s.ClientURL(), Subject: "shop.erp.voucher.created"}, "")
	wantBacklog(t, in, 2, 3)
	wantBacklog(t, in, 3, 0)
}

func TestKafkaBatchAndBacklog(t *testing.T) {
	t.Parallel()
	to := &Settings{Address: newKafka(t), Subject: DefaultSubject}
	sink, err := Open(t.Context(), to, anywhere)
	must(t, err)
	defer sink.Close()
	if strict, optedIn := publishBatch(t, sink, hotBatch(5), false), publishBatch(t, sink, hotBatch(5), true); len(strict) != 0 || len(optedIn) != 5 {
		t.Fatalf("confirmed %q by default and %q after opting in", strict, optedIn)
	}
	for i, r := range recordsOfKafka(t, to.Address, 5) {
		if id := string(r.Headers[0].Value); id != fmt.Sprint(i) {
			t.Errorf("record %d has the ID %s", i, id)
		}
	}
	in := reads(t, to, "")
	wantBacklog(t, in, 2, 3)
	wantBacklog(t, in, 3, 0)
}
