package queues

import (
	"slices"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// readWithGaps reads n messages, checks the reported gaps, and returns the position after them.
func readWithGaps(t *testing.T, in Source, n int, want ...string) string {
	t.Helper()
	_, messages := next(t, in, n)
	if got := in.TakeGaps(); !slices.Equal(got, want) {
		t.Errorf("gaps %q, want %q", got, want)
	}
	position, err := in.Done(t.Context())
	must(t, err)
	for _, m := range messages {
		if stream := StreamOf(position); stream == "" || stream != StreamOf(m.Place) {
			t.Errorf("positions %q and %q do not identify one stream", position, m.Place)
		}
	}
	return position
}

func TestNATSReportsGaps(t *testing.T) {
	t.Parallel()
	s, _ := newNATS(t, func(*server.Options) {}, jetstream.StreamConfig{Name: "SHOP", Subjects: []string{"commands"}, MaxMsgs: 2})
	conn, err := nats.Connect(s.ClientURL())
	must(t, err)
	defer conn.Close()
	publish := func(n int) {
		for range n {
			_, err := conn.RequestWithContext(t.Context(), "commands", nil)
			must(t, err)
		}
	}
	to := &Settings{Address: s.ClientURL(), Subject: "commands"}
	publish(3)
	position := readWithGaps(t, reads(t, to, ""), 2)
	publish(2)
	position = readWithGaps(t, reads(t, to, position), 2)
	publish(3)
	in := reads(t, to, position)
	readWithGaps(t, in, 2, "sequences 6 to 6")
	publish(5)
	readWithGaps(t, in, 2, "sequences 9 to 11")
}

func TestKafkaReportsGaps(t *testing.T) {
	t.Parallel()
	cluster, address := newKafkaCluster(t)
	c, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	must(t, err)
	defer c.Close()
	for range 8 {
		must(t, c.ProduceSync(t.Context(), &kgo.Record{Topic: "scrip"}).FirstErr())
	}
	trim := func(offset int64) {
		req := kmsg.NewPtrDeleteRecordsRequest()
		req.Topics = []kmsg.DeleteRecordsRequestTopic{{Topic: "scrip", Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: offset}}}}
		_, err := req.RequestWith(t.Context(), c)
		must(t, err)
	}
	to := &Settings{Address: address, Subject: "scrip"}
	trim(1)
	position := readWithGaps(t, reads(t, to, ""), 1)
	trim(2)
	position = readWithGaps(t, reads(t, to, position), 1)
	trim(6)
	readWithGaps(t, reads(t, to, position), 2, "partition 0, offsets 3 to 5")
}
