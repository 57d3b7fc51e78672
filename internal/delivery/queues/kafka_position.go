package queues

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

// kafkaEpochsMax is the most partitions whose epochs fit into a source's stored state.
const kafkaEpochsMax = 400

// kafkaPosition is a source's progress in a topic. Its text is the stream's identity and a list:
//
//	STREAM 0:17,1:5,e0:3,e1:0,topic:ID
//
// The entries are the next offset of each partition, the leader epoch before it, and the topic's ID if it
// differs from STREAM. Releases before format 9 ignore all but the offsets.
type kafkaPosition struct {
	topicID string
	// stream is topicID until a partition is truncated. Its offsets are then reused for other records, so
	// they need another identity.
	stream string
	next   map[int32]int64
	epochs map[int32]int32
}

// parseKafkaPosition returns the topic's beginning if the text is of another topic.
func parseKafkaPosition(text, topicID string) kafkaPosition {
	at := kafkaPosition{topicID: topicID, stream: topicID, next: map[int32]int64{}, epochs: map[int32]int32{}}

	stream, list, _ := strings.Cut(text, " ")
	entries := strings.Split(list, ",")
	if stream != topicID && !slices.Contains(entries, "topic:"+topicID) {
		return at
	}

	at.stream = stream

	for _, entry := range entries {
		key, value, _ := strings.Cut(entry, ":")
		key, isEpoch := strings.CutPrefix(key, "e")

		partition, keyErr := strconv.ParseInt(key, 10, 32)
		number, valueErr := strconv.ParseInt(value, 10, 64)

		switch {
		case keyErr != nil || valueErr != nil:
		case isEpoch:
			at.epochs[int32(partition)] = int32(number)
		default:
			at.next[int32(partition)] = number
		}
	}

	return at
}

func (at *kafkaPosition) String() string {
	var entries []string
	for _, p := range slices.Sorted(maps.Keys(at.next)) {
		entries = append(entries, fmt.Sprintf("%d:%d", p, at.next[p]))
	}

	if len(at.epochs) <= kafkaEpochsMax {
		for _, p := range slices.Sorted(maps.Keys(at.epochs)) {
			entries = append(entries, fmt.Sprintf("e%d:%d", p, at.epochs[p]))
		}
	}

	if at.stream != at.topicID {
		entries = append(entries, "topic:"+at.topicID)
	}

	return at.stream + " " + strings.Join(entries, ",")
}

// start returns where a partition resumes. With an epoch, the client checks for a truncation first.
func (at *kafkaPosition) start(partition int32) kgo.Offset {
	if at.next[partition] <= 0 {
		return kgo.NewOffset().AtStart()
	}

	offset := kgo.NewOffset().At(at.next[partition])
	if epoch, isKnown := at.epochs[partition]; isKnown {
		return offset.WithEpoch(epoch)
	}

	return offset
}

// advance moves past a record, and returns its Received.Place.
func (at *kafkaPosition) advance(r *kgo.Record) (place string) {
	at.next[r.Partition], at.epochs[r.Partition] = r.Offset+1, r.LeaderEpoch

	return fmt.Sprintf("%s/%d/%d", at.stream, r.Partition, r.Offset)
}

// rewind follows the client after a truncation. Every connection derives the same identity from it.
func (at *kafkaPosition) rewind(loss *kgo.ErrDataLoss) {
	at.next[loss.Partition], at.epochs[loss.Partition] = loss.ResetTo, loss.ResetToEpoch
	at.stream = queueID(at.stream, fmt.Sprint(loss.Partition), fmt.Sprint(loss.ConsumedToEpoch))
}
