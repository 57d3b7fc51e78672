package queues

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// natsSource reads one subject from its stream.
type natsSource struct {
	conn     *nats.Conn
	in       jetstream.Stream
	consumer jetstream.Consumer
	stream   string          // name and creation time; sequences restart on recreation
	unacked  []jetstream.Msg // unacknowledged
	newest   uint64          // consumer sequence of the last message received
	unread   uint64          // messages after the newest received

	gaps
	// contiguous is set if the stream keeps acknowledged messages and has no other subjects, so
	// that every skipped sequence is a removed command.
	contiguous bool
	expected   uint64 // the next stream sequence; 0 if unknown
}

// errGap means that deliveries were lost or went to a previous reader. Reconnecting redelivers
// them.
var errGap = errors.New("messages from the consumer were missed: rereading them")

const (
	// natsIdleTimeout is the lifetime of an idle consumer, which blocks other readers of a work queue.
	natsIdleTimeout = 5 * time.Minute
	// natsAckWait exceeds any processing time, since redelivery would reorder messages. Crash
	// recovery does not wait for it.
	natsAckWait      = time.Hour
	natsCloseTimeout = time.Second
	// receiveWait bounds the wait in Receive, so that the caller can check for configuration
	// changes.
	receiveWait = time.Second
)

func readNATS(ctx context.Context, s *Settings, to *url.URL, dialer *net.Dialer, from From) (Source, error) {
	conn, js, err := connectNATS(ctx, s, to, dialer)
	if err != nil {
		return nil, err
	}
	n := &natsSource{conn: conn}
	if err := n.consume(ctx, js, s.Subject, from); err != nil {
		defer conn.Close()
		return nil, withDenial(conn, err)
	}
	return n, nil
}

// consume recreates the consumer at the stored position, cutting off any previous reader.
func (n *natsSource) consume(ctx context.Context, js jetstream.JetStream, subject string, from From) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	name, err := js.StreamNameBySubject(ctx, subject)
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return fmt.Errorf("no stream has the subject %s: create one", subject)
	}
	if err != nil {
		return fmt.Errorf("find the stream: %w", err)
	}
	stream, err := js.Stream(ctx, name)
	if err != nil {
		return fmt.Errorf("stream %s: %w", name, err)
	}
	info := stream.CachedInfo()
	n.in, n.stream = stream, name+"/"+strconv.FormatInt(info.Created.UnixNano(), 36)+"/"
	c := jetstream.ConsumerConfig{Durable: "scrip-" + from.Name, Description: "Scrip takes commands from here",
		FilterSubject: subject, AckPolicy: jetstream.AckExplicitPolicy, AckWait: natsAckWait, MaxAckPending: -1, InactiveThreshold: natsIdleTimeout}
	switch info.Config.Retention {
	case jetstream.InterestPolicy: // would lose messages while there is no consumer
		return fmt.Errorf("the stream %s uses interest retention: use limits or workqueue", name)
	case jetstream.LimitsPolicy:
		n.contiguous = slices.Equal(info.Config.Subjects, []string{subject})
		if seq, err := strconv.ParseUint(strings.TrimPrefix(from.Place, n.stream), 10, 64); err == nil {
			c.DeliverPolicy, c.OptStartSeq = jetstream.DeliverByStartSequencePolicy, seq+1
			n.expected = max(seq+1, info.State.FirstSeq)
			n.addGap("sequences", int64(seq+1), int64(n.expected))
		}
	}
	if err := stream.DeleteConsumer(ctx, c.Durable); err != nil && !errors.Is(err, jetstream.ErrConsumerNotFound) {
		return fmt.Errorf("delete the consumer %s: %w", c.Durable, err)
	}
	if n.consumer, err = stream.CreateConsumer(ctx, c); err != nil {
		return fmt.Errorf("create the consumer %s: %w", c.Durable, err)
	}
	return nil
}

func (n *natsSource) Receive(ctx context.Context, limit int) (all []Received, err error) {
	n.unread = 0
	size, largest := 0, int(max(n.conn.MaxPayload(), 1))
	take := func(m jetstream.Msg) error {
		at, err := m.Metadata()
		if err != nil {
			return err
		}
		if at.Sequence.Consumer != n.newest+1 {
			return errGap
		}
		if n.contiguous && n.expected != 0 {
			n.addGap("sequences", int64(n.expected), int64(at.Sequence.Stream))
		}
		n.expected, n.unread = at.Sequence.Stream+1, at.NumPending
		n.newest, n.unacked = at.Sequence.Consumer, append(n.unacked, m)
		all = append(all, Received{ID: m.Headers().Get(jetstream.MsgIDHeader), Place: n.stream + strconv.FormatUint(at.Sequence.Stream, 10), Body: m.Data()})
		size += len(m.Data())
		return nil
	}
	for more := true; more && len(all) < limit && size < receiveBytes; {
		// Fetches are limited by count, so assume the maximum message size.
		count, had := min(limit-len(all), max(1, (receiveBytes-size)/largest)), len(all)
		got, err := n.consumer.FetchNoWait(count)
		if err != nil {
			return nil, err
		}
		for m := range got.Messages() {
			if err := take(m); err != nil {
				return nil, err
			}
		}
		if err := got.Error(); err != nil {
			return nil, err
		}
		more = len(all) == had+count
	}
	if len(all) > 0 {
		return all, ctx.Err()
	}
	m, err := n.consumer.Next(jetstream.FetchMaxWait(receiveWait))
	switch {
	case errors.Is(err, nats.ErrTimeout) || errors.Is(err, jetstream.ErrNoMessages):
		return nil, ctx.Err()
	case err != nil:
		return nil, err
	}
	err = take(m)
	return all, errors.Join(err, ctx.Err())
}

// Backlog counts the messages after the last Receive.
func (n *natsSource) Backlog(context.Context) (int64, error) { return int64(n.unread), nil }

func (n *natsSource) Done(ctx context.Context) (position string, err error) {
	if len(n.unacked) == 0 {
		return "", nil
	}

	earlier, last := n.unacked[:len(n.unacked)-1], n.unacked[len(n.unacked)-1]
	for _, m := range earlier {
		if err := m.Ack(); err != nil {
			return "", err
		}
	}

	at, err := last.Metadata()
	if err != nil {
		return "", err
	}

	n.unacked = n.unacked[:0]

	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()

	// The server queues acknowledgments, and drops the queue with the consumer. It applies them in order, so its
	// confirmation of the last one covers the batch.
	return n.stream + strconv.FormatUint(at.Sequence.Stream, 10), last.DoubleAck(ctx)
}

// Close also deletes the consumer, unless another node has recreated it. Unacknowledged messages go
// to the next one.
func (n *natsSource) Close() {
	defer n.conn.Close()
	if n.consumer == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), natsCloseTimeout)
	defer cancel()
	own := n.consumer.CachedInfo()
	if now, err := n.in.Consumer(ctx, own.Name); err == nil && now.CachedInfo().Created.Equal(own.Created) {
		_ = n.in.DeleteConsumer(ctx, own.Name) // otherwise it expires
	}
}
