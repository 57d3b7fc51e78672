package queues

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// newKafka starts a cluster in this process, and returns its address.
func newKafka(t testing.TB, options ...kfake.Opt) string {
	t.Helper()
	_, address := newKafkaCluster(t, options...)
	return address
}

func newKafkaCluster(t testing.TB, options ...kfake.Opt) (*kfake.Cluster, string) {
	t.Helper()
	c, err := kfake.NewCluster(append(options, kfake.SeedTopics(4, "scrip"))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c, "kafka://" + strings.Join(c.ListenAddrs(), ",")
}

// recordsOfKafka returns the first n records of the topic scrip.
func recordsOfKafka(t *testing.T, address string, n int) (all []*kgo.Record) {
	t.Helper()
	c, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(strings.TrimPrefix(address, "kafka://"), ",")...), kgo.ConsumeTopics("scrip"))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for len(all) < n {
		got := c.PollFetches(ctx)
		if err := got.Err(); err != nil {
			t.Fatalf("%v after %d records", err, len(all))
		}
		all = append(all, got.Records()...)
	}
	return all
}

// Without it the events of a code are in several partitions, and whoever reads them has them in any order.
func TestKafkaKeepsTheOrderOfAKey(t *testing.T) {
	address := newKafka(t)
	q, err := Open(t.Context(), &Settings{Address: address, Subject: DefaultSubject}, anywhere)
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	started := time.Now().Truncate(time.Millisecond)
	at := started.Add(-time.Hour)
	const keys, many = 20, 10
	var going sync.WaitGroup
	for k := range keys {
		going.Go(func() {
			for i := range many {
				m := &Message{ID: fmt.Sprint("ev_", i), Type: "voucher.created", Key: fmt.Sprint("v_", k), At: at, Body: []byte("{}")}
				if err := q.Publish(t.Context(), m); err != nil {
					t.Error(err)
				}
			}
		})
	}
	going.Wait()
	next, partition := map[string]int{}, map[string]int32{}
	for _, r := range recordsOfKafka(t, address, keys*many) {
		key := string(r.Key)
		want := []kgo.RecordHeader{{Key: "id", Value: fmt.Append(nil, "ev_", next[key])}, {Key: "type", Value: []byte("voucher.created")}}
		if !slices.EqualFunc(r.Headers, want, func(a, b kgo.RecordHeader) bool { return a.Key == b.Key && string(a.Value) == string(b.Value) }) ||
			next[key] > 0 && partition[key] != r.Partition || r.Timestamp.Before(started) || string(r.Value) != "{}" {
			t.Fatalf("%+v, want %s of %s", r, want, key)
		}
		next[key]++
		partition[key] = r.Partition
	}
	if used := slices.Compact(slices.Sorted(maps.Values(partition))); len(used) < 2 {
		t.Errorf("all keys are in %v", used)
	}
}

// Without it those that come together with one that is too large are lost with it.
func TestKafkaRejectsOneRecord(t *testing.T) {
	address := newKafka(t, kfake.BrokerConfigs(map[string]string{"message.max.bytes": "2000"}))
	q, err := Open(t.Context(), &Settings{Address: address, Subject: DefaultSubject}, anywhere)
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	const many = 100
	var going sync.WaitGroup
	for i := range many {
		going.Go(func() {
			size := 1000 // two of them are too large together
			if i%10 == 0 {
				size = 3000
			}
			err := q.Publish(t.Context(), &Message{ID: fmt.Sprint("ev_", i), Key: "v_1", Body: make([]byte, size)})
			var refusal *Refusal
			if errors.As(err, &refusal) != (size == 3000) || size == 1000 && err != nil {
				t.Errorf("%d bytes: %v", size, err)
			}
		})
	}
	if going.Wait(); t.Failed() {
		return // some are missing
	}
	ids := map[string]bool{}
	for _, r := range recordsOfKafka(t, address, many*9/10) {
		ids[string(r.Headers[0].Value)] = true
	}
	if len(ids) != many*9/10 {
		t.Errorf("%d have arrived", len(ids))
	}
}

// Without it who has no topic yet reads of a timeout, and who may log in only by an older way cannot.
func TestKafkaReportsSetupErrors(t *testing.T) {
	for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"} {
		address := newKafka(t, kfake.EnableSASL(), kfake.Superuser(mechanism, "scrip", "pass"), kfake.Superuser("SCRAM-SHA-512", "ann", "pass"))
		for _, c := range []struct{ user, secret, subject, says string }{
			{"scrip", "pass", "scrip", ""},
			{"scrip", "wrong", "scrip", "connect: "},
			{"scrip", "pass", "other", "there is no topic other: create it"},
		} {
			q, err := Open(t.Context(), &Settings{Address: address, User: c.user, Secret: c.secret, Subject: c.subject}, anywhere)
			if err == nil {
				q.Close()
			}
			if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
				t.Errorf("%s: %+v: %v", mechanism, c, err)
			}
		}
	}
}

// The cluster of these tests hangs up where a real one says why.
func TestKafkaReportsWrongPassword(t *testing.T) {
	c, address := newKafkaCluster(t, kfake.EnableSASL())
	c.ControlKey(int16(kmsg.SASLAuthenticate), func(ask kmsg.Request) (kmsg.Response, error, bool) {
		c.KeepControl()
		no := ask.ResponseKind().(*kmsg.SASLAuthenticateResponse)
		no.ErrorCode = kerr.SaslAuthenticationFailed.Code
		return no, nil, true
	})
	if _, err := Open(t.Context(), &Settings{Address: address, User: "scrip", Secret: "wrong", Subject: DefaultSubject}, anywhere); !errors.Is(err, kerr.SaslAuthenticationFailed) {
		t.Error(err)
	}
}

// SK3: without it a server of the queue sends Scrip to any of its neighbours.
func TestKafkaRejectsForbiddenAdvertisedBroker(t *testing.T) {
	cluster, address := newKafkaCluster(t, kfake.NumBrokers(3))
	for partition := range int32(4) { // leaders are random, and could all be the first broker
		must(t, cluster.MoveTopicPartition("scrip", partition, partition%3))
	}
	first, _, _ := strings.Cut(strings.TrimPrefix(address, "kafka://"), ",")
	var mu sync.Mutex
	others := 0
	dial := func(bool) *net.Dialer {
		return &net.Dialer{Control: func(_, to string, _ syscall.RawConn) error {
			if to == first {
				return nil
			}
			mu.Lock()
			defer mu.Unlock()
			others++
			return errors.New("no such address")
		}}
	}
	q, err := Open(t.Context(), &Settings{Address: "kafka://" + first, Subject: DefaultSubject}, dial)
	if err != nil {
		t.Fatal(err)
	}
	defer q.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	var failed int
	for i := range 20 { // some of them belong to the others
		if q.Publish(ctx, &Message{Key: fmt.Sprint("v_", i)}) != nil {
			failed++
		}
	}
	mu.Lock()
	defer mu.Unlock()
	if others == 0 || failed == 0 {
		t.Errorf("%d tries, %d failed", others, failed)
	}
}
