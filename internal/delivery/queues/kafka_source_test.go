package queues

import (
	"fmt"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kversion"
)

// Without it a command is lost with the node that has read it, or one of an order comes before another that was sent first.
func TestKafkaResumesInOrder(t *testing.T) {
	cluster, address := newKafkaCluster(t)
	c, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	send := func(from, to int) {
		t.Helper()
		for i := from; i < to; i++ {
			r := &kgo.Record{Topic: "scrip", Key: fmt.Append(nil, "order ", i%3), Value: fmt.Append(nil, i), Headers: []kgo.RecordHeader{{Key: "id", Value: fmt.Append(nil, "m", i)}}}
			if err := c.ProduceSync(t.Context(), r).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
	}
	to := &Settings{Address: address, Subject: "scrip"}
	places := map[string]string{}
	check := func(all []Received, from, to int) {
		t.Helper()
		var got []int
		newest := map[int]int{}
		for _, m := range all {
			var i int
			if _, err := fmt.Sscan(string(m.Body), &i); err != nil || m.ID != fmt.Sprint("m", i) || m.Place == "" || places[m.Place] != "" && places[m.Place] != m.ID {
				t.Fatalf("%+v, %v", m, err)
			}
			if before, ok := newest[i%3]; ok && before > i {
				t.Errorf("%d comes after %d", i, before)
			}
			newest[i%3], places[m.Place] = i, m.ID
			got = append(got, i)
		}
		slices.Sort(got)
		if len(got) != to-from || got[0] != from || got[len(got)-1] != to-1 {
			t.Errorf("%v, want %d to %d", got, from, to-1)
		}
	}
	send(0, 20)
	in := reads(t, to, "")
	_, all := next(t, in, 20)
	check(all, 0, 20)
	position, err := in.Done(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	send(20, 30)
	_, all = next(t, in, 10) // and the node dies
	check(all, 20, 30)
	_, all = next(t, reads(t, to, position), 10)
	check(all, 20, 30)
	_, all = next(t, reads(t, to, ""), 30)
	check(all, 0, 30)
	_, all = next(t, reads(t, to, "another 0:5,1:5,2:5,3:5"), 30) // a topic that was made anew begins with its first record
	check(all, 0, 30)
	if _, err := (Opener{Dial: anywhere}).OpenSource(t.Context(), &Settings{Address: address, Subject: "other"}, From{Name: "src_1"}); err == nil || err.Error() != "there is no topic other: create it" {
		t.Errorf("%v", err)
	}
}

// Without it a source that is pointed at another queue skips what is there already, if its brokers give topics no ids, and takes
// new messages for old ones.
func TestKafkaWithoutTopicIDsRestartsOnAnotherBroker(t *testing.T) {
	old := kfake.MaxVersions(kversion.V2_7_0())
	places := map[string]bool{}
	position := ""
	for _, name := range []string{"one", "two"} {
		cluster, address := newKafkaCluster(t, old, kfake.ClusterID(name))
		c, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.RecordPartitioner(kgo.ManualPartitioner()))
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		for range 3 {
			if err := c.ProduceSync(t.Context(), &kgo.Record{Topic: "scrip", Value: []byte(name)}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		in := reads(t, &Settings{Address: address, Subject: "scrip"}, position)
		_, all := next(t, in, 3)
		for _, m := range all {
			places[m.Place] = true
		}
		if position, err = in.Done(t.Context()); err != nil {
			t.Fatal(err)
		}
		again := reads(t, &Settings{Address: address + "," + cluster.ListenAddrs()[0], Subject: "scrip"}, position)
		if got, err := again.Receive(t.Context(), 1); err != nil || len(got) > 0 {
			t.Errorf("%+v, %v comes again under another address", got, err)
		}
	}
	if len(places) != 6 {
		t.Errorf("%v", places)
	}
}
