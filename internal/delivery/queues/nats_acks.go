package queues

import (
	"context"
	"strconv"
	"strings"

	"github.com/go-faster/jx"
	"github.com/nats-io/nats.go"
)

// natsAcks receives the acknowledgments of one batch. The client's asynchronous API does the same with a
// future and two channels for each message, which costs more than sending it.
type natsAcks struct {
	prefix       string // of the reply subjects, which end with a message's index
	replies      chan *nats.Msg
	subscription *nats.Subscription
	pending      map[int]bool // by index
}

// subscribeToAcks prepares for a batch of the given size. The caller must unsubscribe.
func subscribeToAcks(conn *nats.Conn, size int) (acks *natsAcks, err error) {
	// A subscriber other than the stream may reply too.
	acks = &natsAcks{prefix: conn.NewInbox() + ".", replies: make(chan *nats.Msg, 2*size), pending: make(map[int]bool, size)}
	acks.subscription, err = conn.ChanSubscribe(acks.prefix+"*", acks.replies)

	return acks, err
}

// publish sends the message that has an index in the batch.
func (a *natsAcks) publish(conn *nats.Conn, index int, m *nats.Msg) error {
	m.Reply = a.prefix + strconv.Itoa(index)
	if err := conn.PublishMsg(m); err != nil {
		return err
	}

	a.pending[index] = true

	return nil
}

// awaitAcks waits for the first reply to each published message, and sets confirmed. It does not report
// rejections: Publish returns the cause if it persists.
func (n *natsSink) awaitAcks(ctx context.Context, acks *natsAcks, batch []*Message, confirmed []bool) error {
	for len(acks.pending) > 0 {
		select {
		case reply := <-acks.replies:
			index, err := strconv.Atoi(strings.TrimPrefix(reply.Subject, acks.prefix))
			if err != nil || !acks.pending[index] {
				continue
			}

			delete(acks.pending, index)

			// An unqualified duplicate may belong to another subject, which Publish checks.
			isStored, isDuplicate := parseAck(reply.Data)
			confirmed[index] = isStored && (!isDuplicate || batch[index].Shared)
		case <-n.closed:
			return nats.ErrConnectionClosed
		case <-ctx.Done():
			return withDenial(n.conn, ctx.Err())
		}
	}

	return nil
}

// parseAck reports whether a reply is a stream's acknowledgment without an error.
func parseAck(reply []byte) (isStored, isDuplicate bool) {
	var namesStream, hasError bool

	decoder := jx.GetDecoder()
	defer jx.PutDecoder(decoder)

	decoder.ResetBytes(reply)

	err := decoder.ObjBytes(func(d *jx.Decoder, key []byte) (err error) {
		switch string(key) {
		case "stream":
			name, err := d.StrBytes()
			namesStream = len(name) > 0

			return err
		case "duplicate":
			isDuplicate, err = d.Bool()
			return err
		case "error":
			hasError = true
		}

		return d.Skip()
	})

	return err == nil && namesStream && !hasError, isDuplicate
}
