package queues

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// PublishBatch pipelines a batch; the package documentation has its contract.
func (n *natsSink) PublishBatch(ctx context.Context, batch []*Message, confirmed []bool, mayReorder bool) error {
	if mayReorder {
		return n.pipeline(ctx, batch, confirmed, "")
	}
	if batch[0].Shared { // another sink's copy of an event could satisfy a condition
		return nil
	}
	// The first acknowledgment names the stream.
	ack, err := n.publish(ctx, batch[0])
	if errors.As(err, new(*Refusal)) {
		return nil
	}
	if err != nil {
		return err
	}
	confirmed[0] = true
	if ack.Duplicate || !n.canChain(ctx, ack.Stream) {
		return nil
	}
	return n.pipeline(ctx, batch[1:], confirmed[1:], ack.Stream)
}

// canChain reports whether conditional publishing is safe in a stream. A replicated stream records
// a message's ID before it checks the condition, so it can mistake a retry for a duplicate. Older
// servers check the condition again in mirrors.
func (n *natsSink) canChain(ctx context.Context, stream string) bool {
	var major, minor int
	_, err := fmt.Sscanf(n.conn.ConnectedServerVersion(), "%d.%d", &major, &minor)
	if err != nil || major == 2 && minor < 11 || n.noStreamInfo {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, natsLookupTimeout)
	defer cancel()
	reply, err := n.conn.RequestWithContext(ctx, jetstream.DefaultAPIPrefix+"STREAM.INFO."+stream, nil)
	if err != nil {
		n.noStreamInfo = errors.Is(n.conn.LastError(), nats.ErrPermissionViolation)
		return false
	}
	var info jetstream.StreamInfo
	return json.Unmarshal(reply.Data, &info) == nil && info.Config.Replicas == 1
}

// pipeline sends the messages, then waits for their acknowledgments. If chainIn names a stream, they
// are grouped by key, and each is stored only directly after its predecessor with the same key, so a
// rejection also rejects the rest of that key.
func (n *natsSink) pipeline(ctx context.Context, batch []*Message, confirmed []bool, chainIn string) (err error) {
	order := make([]int, len(batch))
	for i := range order {
		order[i] = i
	}

	if chainIn != "" {
		slices.SortStableFunc(order, func(a, b int) int { return strings.Compare(batch[a].Key, batch[b].Key) })
	}

	acks, err := subscribeToAcks(n.conn, len(batch))
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, acks.subscription.Unsubscribe()) }()

	var previous *Message

	out := &nats.Msg{Header: nats.Header{}}

	for _, i := range order {
		m := batch[i]
		n.fill(out, m)

		if chainIn != "" && previous != nil && previous.Key == m.Key {
			out.Header.Set(jetstream.ExpectedStreamHeader, chainIn)
			out.Header.Set(jetstream.ExpectedLastMsgIDHeader, previous.ID)
		}

		err := acks.publish(n.conn, i, out)
		if errors.Is(err, nats.ErrMaxPayload) {
			break
		}
		if err != nil {
			return err
		}

		previous = m
	}

	return n.awaitAcks(ctx, acks, batch, confirmed)
}

// fill replaces the subject, headers and body of out with those of m.
func (n *natsSink) fill(out *nats.Msg, m *Message) {
	id := m.ID
	if m.Shared {
		id = n.qualifiedID(m)
	}

	clear(out.Header)
	out.Header.Set(jetstream.MsgIDHeader, id)
	out.Subject, out.Data = n.subject+"."+m.Type, m.Body
}
