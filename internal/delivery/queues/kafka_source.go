package queues

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// kafkaSource reads all partitions of a topic without a consumer group.
type kafkaSource struct {
	client         *kgo.Client
	topic          string
	id             string // topic ID; changes on recreation, except with old brokers
	address        string // fallback for brokers without a cluster ID
	at             kafkaPosition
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
	k := &kafkaSource{topic: s.Subject, address: s.Address, highWatermarks: map[int32]int64{}, assigned: map[int32]bool{}}
	partitions, err := k.partitions(ctx, first)
	if err != nil {
		return nil, err
	}
	k.at = parseKafkaPosition(from.Place, k.id)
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
		k.assigned[p], all[p] = true, k.at.start(p)
	}
	return map[string]map[int32]kgo.Offset{k.topic: all}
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
	if err := k.handleErrors(got); err != nil {
		return nil, err
	}
	if got.NumRecords() == 0 {
		clear(k.highWatermarks) // any remaining offsets are not readable records, such as transaction markers
	}
	got.EachPartition(func(p kgo.FetchTopicPartition) {
		if len(p.Records) > 0 {
			k.highWatermarks[p.Partition] = p.HighWatermark
		}
		// Compaction and transactions skip offsets too, but only retention moves the log start.
		if next := k.at.next[p.Partition]; next > 0 && len(p.Records) > 0 {
			k.addGap(fmt.Sprintf("partition %d, offsets", p.Partition), next, min(p.LogStartOffset, p.Records[0].Offset))
		}
	})
	got.EachRecord(func(r *kgo.Record) {
		out := Received{Place: k.at.advance(r), Body: r.Value}
		for _, h := range r.Headers {
			if h.Key == "id" {
				out.ID = string(h.Value)
			}
		}
		all = append(all, out)
	})
	return all, ctx.Err()
}

// handleErrors returns the first failure of a poll. A truncation is none: the client has rewound, whereas
// a new connection would resume at the old offset.
func (k *kafkaSource) handleErrors(got kgo.Fetches) error {
	for _, failed := range got.Errors() {
		loss, isTruncated := errors.AsType[*kgo.ErrDataLoss](failed.Err)

		switch {
		case isTruncated:
			k.at.rewind(loss)
			k.ranges = append(k.ranges, fmt.Sprintf("partition %d, offsets from %d, truncated after leader epoch %d",
				loss.Partition, loss.ResetTo, loss.ConsumedToEpoch))
		case !errors.Is(failed.Err, context.DeadlineExceeded):
			return failed.Err
		}
	}

	return nil
}

// Backlog counts the unread offsets of the partitions fetched so far.
func (k *kafkaSource) Backlog(context.Context) (unread int64, err error) {
	for partition, end := range k.highWatermarks {
		unread += max(0, end-k.at.next[partition])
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

func (k *kafkaSource) Done(context.Context) (position string, err error) { return k.at.String(), nil }

func (k *kafkaSource) Close() { k.client.Close() }
