package events

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/sinks"
	"github.com/scrip-engine/scrip/wire"
)

// Each message is executed once:
//
//   - The consumer first looks it up in memory and in the full history.
//   - A command records its message atomically with its change.
//   - A message that changes nothing is recorded separately before it is acknowledged.
//   - Briefly overlapping consumers use the same idempotency key (P3).

// inMessage is a message being processed.
type inMessage struct {
	body    []byte
	id      string // sender-assigned; may be empty
	knownBy string // ID, or else position; "" for neither
	said    []byte // canonical content, without the ID
	command wire.Command
	bad     string // validation error

	subject subject
	after   []*inMessage // predecessors with the same subject
	over    chan struct{}
	outcome string
	failed  error // retryable error
	tries   int   // internal errors so far
	// conflict is set once the lookup was repeated after a key conflict.
	conflict bool
}

const (
	knownByID    = "id "
	knownByPlace = "place "
	knownByText  = "text " // of a dead letter without either
	knownByGap   = "gap "  // of a dead letter that reports a gap
)

const noID = "the message has no ID or stream position for deduplication: set id in the body, or message_id"

func readMessage(r *sinks.Received) *inMessage {
	m := &inMessage{body: r.Body, id: r.ID}
	m.read()
	if wire.Unkeyed(m.id) {
		m.id = ""
	}
	switch {
	case m.id != "":
		m.knownBy = knownByID + m.id
	case r.Place != "":
		m.knownBy = knownByPlace + r.Place
	default:
		m.bad = cmp.Or(m.bad, noID)
	}
	if len(m.id) > coupon.SourceIDBytesMax {
		m.bad = fmt.Sprintf("the message ID exceeds %d bytes", coupon.SourceIDBytesMax)
	}
	return m
}

// read parses the body. An ID in the body overrides one in the headers.
func (m *inMessage) read() {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(m.body, &fields); err != nil || fields == nil {
		m.bad, m.said = "the message is not a JSON object", m.body
		return
	}
	if raw := fields["id"]; len(raw) > 0 {
		var id string
		if json.Unmarshal(raw, &id) != nil {
			id = string(raw) // a number
		}
		m.id = cmp.Or(id, m.id)
	}
	delete(fields, "id")
	said, err := json.Marshal(fields) // sorted and compact
	if err == nil {
		err = json.Unmarshal(said, &m.command)
	}
	if m.said = inOneOrder(said); err != nil {
		m.bad = "invalid command: " + err.Error()
	}
}

// inOneOrder sorts the fields of all objects, since a resent message may order them differently.
func inOneOrder(text []byte) []byte {
	var all any
	d := json.NewDecoder(bytes.NewReader(text))
	if d.UseNumber(); d.Decode(&all) != nil {
		return text
	}
	if sorted, err := json.Marshal(all); err == nil {
		return sorted
	}
	return text
}

var errWaits = errors.New("waiting for another message")

func (m *inMessage) awaitOthers() error {
	for _, before := range m.after {
		<-before.over
		if before.failed != nil {
			return errWaits
		}
	}
	return nil
}

// errorsOfOursMax bounds the attempts before a message is dead-lettered, since it blocks its
// successors.
const errorsOfOursMax = 10

// Message outcomes.
const (
	messageTaken   = "taken"
	messageRefused = "refused"
	messageKnown   = "known"
	messageDead    = "dead"
)

var errOtherMessage = errors.New("another message already used this ID")

var errIDRequired = errors.New(`the command has no ID, so it could be applied twice. Add a unique "id" to the message`)

// carryOut executes a message unless it is a duplicate. It returns the outcome and the cause of a
// decline or dead letter. A non-nil err is retryable.
func (e *Events) carryOut(ctx context.Context, caller core.Caller, m *inMessage, policy dedupPolicy) (outcome string, why, err error) {
	if m.bad != "" {
		return messageDead, errors.New(m.bad), nil
	}
	c, known := core.Call{Caller: caller}, e.core.MessageOf(caller.Project, m.knownBy, m.said)
	var rec shard.Record
	switch found, err := e.offers.FindMessage(&c, known, &rec); {
	case err != nil:
		return "", nil, err
	case found && rec.Fingerprint != known.Fingerprint:
		return messageDead, errOtherMessage, nil
	case found:
		return messageKnown, nil, nil
	}
	switch repeated, err := e.appliedInOtherStream(&c, m, policy.streams); {
	case err != nil:
		return "", nil, err
	case repeated && policy.sameStream: // recorded again, because earlier identities are eventually dropped
		return messageKnown, nil, e.offers.RememberMessage(ctx, &c, known, nil)
	case repeated:
		return "", nil, errStreamChanged
	}
	if policy.requireIDs && m.id == "" && m.command.Type != wire.CommandPutCustomer {
		return messageDead, errIDRequired, nil
	}
	core.Proof(&caller).Message = known
	err = e.carrier()(ctx, caller, fmt.Sprintf("message %016x%016x", known.Key.Hi, known.Key.Lo), &m.command)
	if err == nil {
		return messageTaken, nil, e.offers.RememberMessage(ctx, &c, known, nil)
	}
	refusal := core.AsWire(&c, err)
	info, _ := wire.Lookup(refusal.Key)
	switch {
	// another message may have taken the ID since the lookup
	case refusal.Key == wire.KeyIdempotencyKeyConflict && !m.conflict:
		m.conflict = true
		return e.carryOut(ctx, c.Caller, m, policy)
	case info.Family == wire.FamilyRefusal:
		return messageRefused, refusal, e.offers.RememberMessage(ctx, &c, known, m.answer(refusal))
	case info.Family == wire.FamilyRequest && refusal.Key != wire.KeyUnauthorized:
		return messageDead, refusal, nil
	case refusal.Key == wire.KeyInternalError:
		if m.tries++; m.tries >= errorsOfOursMax {
			return messageDead, refusal, nil
		}
	}
	return "", nil, refusal
}

// answer encodes the details for a declined message's record and event.
func (m *inMessage) answer(refusal *wire.Error) (details []byte) {
	var said struct {
		Order struct {
			SourceID string `json:"source_id"`
		} `json:"order"`
	}
	_ = json.Unmarshal(m.command.Body, &said) // the order is optional
	if id := said.Order.SourceID; len(id) <= coupon.SourceIDBytesMax {
		details = shard.AppendDetail(details, shard.TagOrderSource, []byte(id))
	}
	details = shard.AppendDetail(details, shard.TagReason, []byte(refusal.Key))
	details = shard.AppendDetail(details, shard.TagMessage, []byte(m.id))
	return shard.AppendDetail(details, shard.TagCommand, []byte(m.command.Type))
}
