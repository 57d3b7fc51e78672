package queues

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestKafkaPositionText(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct{ text, want string }{
		"without epochs":             {"topic-1 0:17,1:5", "topic-1 0:17,1:5"},
		"with epochs":                {"topic-1 0:17,1:5,e0:3,e1:0", "topic-1 0:17,1:5,e0:3,e1:0"},
		"truncated":                  {"later 0:17,e0:3,topic:topic-1", "later 0:17,e0:3,topic:topic-1"},
		"of another topic":           {"topic-2 0:17,e0:3", "topic-1 "},
		"of another truncated topic": {"later 0:17,e0:3,topic:topic-2", "topic-1 "},
		"empty":                      {"", "topic-1 "},
	} {
		if at := parseKafkaPosition(c.text, "topic-1"); at.String() != c.want {
			t.Errorf("%s: position = %q, want %q", name, at.String(), c.want)
		}
	}
}

func TestKafkaPositionOmitsTooManyEpochs(t *testing.T) {
	t.Parallel()

	for partitions, want := range map[int32]int{kafkaEpochsMax: kafkaEpochsMax, kafkaEpochsMax + 1: 0} {
		at := parseKafkaPosition("", "topic-1")
		for p := range partitions {
			at.advance(&kgo.Record{Partition: p})
		}

		if got := strings.Count(at.String(), ",e"); got != want {
			t.Errorf("%d partitions: epochs = %d, want %d", partitions, got, want)
		}
	}
}

// The source has read five records from a leader. The next leader had three, and has since taken four more.
func TestKafkaRereadsATruncatedPartition(t *testing.T) {
	t.Parallel()

	cluster, address := newKafkaCluster(t)
	c, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	must(t, err)
	defer c.Close()

	produce := func(bodies ...string) {
		for _, body := range bodies {
			must(t, c.ProduceSync(t.Context(), &kgo.Record{Topic: "scrip", Value: []byte(body)}).FirstErr())
		}
	}

	to := &Settings{Address: address, Subject: "scrip"}
	produce("0", "1", "2")
	before := readWithGaps(t, reads(t, to, ""), 3)
	ahead := strings.Replace(before, " 0:3,", " 0:5,", 1)

	epoch := cluster.PartitionInfo("scrip", 0).Epoch
	must(t, cluster.MoveTopicPartition("scrip", 0, cluster.LeaderFor("scrip", 0)))
	produce("3", "4", "5", "6")

	gap := fmt.Sprintf("partition 0, offsets from 3, truncated after leader epoch %d", epoch)
	after := readWithGaps(t, reads(t, to, ahead), 4, gap)

	if StreamOf(after) == StreamOf(before) {
		t.Error("reused offsets have their old identity")
	}

	if again := readWithGaps(t, reads(t, to, ahead), 4, gap); again != after {
		t.Errorf("position after a crash = %q, want %q", again, after)
	}

	produce("7")
	bodies, all := next(t, reads(t, to, after), 1)

	if want := StreamOf(after) + "/0/7"; !slices.Equal(bodies, []string{"7"}) || all[0].Place != want {
		t.Errorf("resumed with %q at %s, want 7 at %s", bodies, all[0].Place, want)
	}

	t.Log("a new leader alone is no truncation")
	readWithGaps(t, reads(t, to, before), 5)
}
