package queues

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// kafkaSource reads all partitions of a topic without a consumer group. Its position holds the
// offsets.
type kafkaSource struct {
	client         *kgo.Client
	topic          string
	id             string          // topic ID; changes on recreation, except with old brokers
	address        string          // fallback for brokers without a cluster ID
	next           map[int32]int64 // next offset per partition
	assigned       map[int32]bool  // partitions being consumed
	refreshedAt    time.Time       // last partition refresh
	highWatermarks map[int32]int64 // the high watermark of each partition at its last fetch
	gaps
}

// kafkaRefreshInterval is the polling interval for new partitions.
const kafkaRefreshInterval = time.Minute

func readKafka(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer, from From) (Source, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	first, login, err := loginKafka(ctx, s, to, dialer)
	if err != nil {
		return nil, err
	}
	defer first.Close()
	k := &kafkaSource{topic: s.Subject, address: s.Address, next: map[int32]int64{}, highWatermarks: map[int32]int64{}, assigned: map[int32]bool{}}
	partitions, err := k.partitions(ctx, first)
	if err != nil {
		return nil, err
	}
	k.restorePosition(from.Place)
	// per broker
	k.client, err = connectKafka(ctx, to, dialer, append(slices.Clone(login), kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.FetchMaxBytes(receiveBytes),
		kgo.ConsumePartitions(k.assign(partitions))))
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	return k, nil
}

func (k *kafkaSource) partitions(ctx context.Context, client *kgo.Client) (all []int32, err error) {
	k.refreshedAt = time.Now()
	topic, cluster, err := describeTopic(ctx, client, k.topic)
	if err != nil {
		return nil, err
	}
	if k.id = hex.EncodeToString(topic.TopicID[:]); topic.TopicID == [16]byte{} {
		k.id = queueID(cmp.Or(cluster, k.address), k.topic)
	}
	for _, p := range topic.Partitions {
		all = append(all, p.Partition)
	}
	return all, nil
}

// assign marks new partitions as consumed and returns their start offsets.
func (k *kafkaSource) assign(partitions []int32) map[string]map[int32]kgo.Offset {
	all := map[int32]kgo.Offset{}
	for _, p := range partitions {
		if k.assigned[p] {
			continue
		}
		k.assigned[p], all[p] = true, kgo.NewOffset().AtStart()
		if k.next[p] > 0 {
			all[p] = kgo.NewOffset().At(k.next[p])
		}
	}
	return map[string]map[int32]kgo.Offset{k.topic: all}
}

// restorePosition restores offsets from a position, unless it is for another topic ID.
func (k *kafkaSource) restorePosition(position string) {
	id, offsets, _ := strings.Cut(position, " ")
	if id != k.id {
		return
	}
	for entry := range strings.SplitSeq(offsets, ",") {
		partition, offset, _ := strings.Cut(entry, ":")
		p, err := strconv.ParseInt(partition, 10, 32)
		at, err2 := strconv.ParseInt(offset, 10, 64)
		if err == nil && err2 == nil {
			k.next[int32(p)] = at
		}
	}
}

func (k *kafkaSource) position() string {
	var all []string
	for _, p := range slices.Sorted(maps.Keys(k.next)) {
		all = append(all, fmt.Sprintf("%d:%d", p, k.next[p]))
	}
	return k.id + " " + strings.Join(all, ",")
}

func (k *kafkaSource) Receive(ctx context.Context, limit int) (all []Received, err error) {
	if time.Since(k.refreshedAt) > kafkaRefreshInterval {
		if err := k.refreshPartitions(ctx); err != nil {
			return nil, err
		}
	}
	waiting, cancel := context.WithTimeout(ctx, receiveWait)
	defer cancel()
	got := k.client.PollRecords(waiting, limit)
	for _, failed := range got.Errors() {
		if !errors.Is(failed.Err, context.DeadlineExceeded) {
			return nil, failed.Err
		}
	}
	if got.NumRecords() == 0 {
		clear(k.highWatermarks) // any remaining offsets are not readable records, such as transaction markers
	}
	got.EachPartition(func(p kgo.FetchTopicPartition) {
		if len(p.Records) > 0 {
			k.highWatermarks[p.Partition] = p.HighWatermark
		}
		// Compaction and transactions skip offsets too, but only retention moves the log start.
		if next := k.next[p.Partition]; next > 0 && len(p.Records) > 0 {
			k.addGap(fmt.Sprintf("partition %d, offsets", p.Partition), next, min(p.LogStartOffset, p.Records[0].Offset))
		}
	})
	got.EachRecord(func(r *kgo.Record) {
		out := Received{Place: fmt.Sprintf("%s/%d/%d", k.id, r.Partition, r.Offset), Body: r.Value}
		for _, h := range r.Headers {
			if h.Key == "id" {
				out.ID = string(h.Value)
			}
		}
		k.next[r.Partition] = r.Offset + 1
		all = append(all, out)
	})
	return all, ctx.Err()
}

// Backlog counts the unread offsets of the partitions fetched so far.
func (k *kafkaSource) Backlog(context.Context) (unread int64, err error) {
	for partition, end := range k.highWatermarks {
		unread += max(0, end-k.next[partition])
	}
	return unread, nil
}

func (k *kafkaSource) refreshPartitions(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	id := k.id
	partitions, err := k.partitions(ctx, k.client)
	if err != nil {
		return err
	}
	if id != k.id {
		return fmt.Errorf("the topic %s was recreated", k.topic) // the next connection starts over
	}
	k.client.AddConsumePartitions(k.assign(partitions))
	return nil
}

func (k *kafkaSource) Done(context.Context) (position string, err error) { return k.position(), nil }

func (k *kafkaSource) Close() { k.client.Close() }
