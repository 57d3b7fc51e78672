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

// A message is carried out once, for good:
//
//   - Who reads the queue looks for it first: in memory, and in the whole history (offers/message.go).
//   - The command that changes something remembers the message in the same step (shard/apply_message.go).
//   - A message that has changed nothing is remembered by itself, before the queue is told.
//   - Two who read at once, for a moment, do the same under the same key (P3).

// inMessage is a message on its way.
type inMessage struct {
	body    []byte
	id      string // that its sender has given it; "" for none
	knownBy string // its id, or else its place; "" for neither
	said    []byte // what it says, without its id
	command wire.Command
	bad     string // why it is no command

	subject subject
	after   []*inMessage // that are about the same
	over    chan struct{}
	outcome string
	failed  error // why it has to wait
	tries   int   // that ended with an error of ours
	// conflict: its key was taken, and it was looked for once more.
	conflict bool
}

const (
	knownByID    = "id "
	knownByPlace = "place "
	knownByText  = "text " // of a dead letter without either
	knownByGap   = "gap "  // of a dead letter that reports a gap
)

const noID = "the message has no ID or stream position for deduplication: set id in the body, or message_id"

// readMessage reads what has come.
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

// read reads the body. An id in it counts more than one beside it.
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
	said, err := json.Marshal(fields) // in one order, without spaces
	if err == nil {
		err = json.Unmarshal(said, &m.command)
	}
	if m.said = inOneOrder(said); err != nil {
		m.bad = "invalid command: " + err.Error()
	}
}

// inOneOrder sorts the fields of all objects: who sends a message again may write them in another order.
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

// errWaits: another message has to be carried out first, and cannot be now.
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

// errorsOfOursMax is how often a message may end with an error of ours before it is a dead letter: it holds up all behind it.
const errorsOfOursMax = 10

// What became of messages.
const (
	messageTaken   = "taken"
	messageRefused = "refused"
	messageKnown   = "known"
	messageDead    = "dead"
)

var errOtherMessage = errors.New("another message already used this ID")

var errIDRequired = errors.New(`the command has no ID, so it could be applied twice. Add a unique "id" to the message`)

// carryOut does what a message says, unless it is known. It returns what became of it, and why it was refused or is no
// command. With err it has to be tried again.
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
	case refusal.Key == wire.KeyIdempotencyKeyConflict && !m.conflict: // another message may have had the id since we looked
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

// answer is what the record of a refused message says, and then its event.
func (m *inMessage) answer(refusal *wire.Error) (details []byte) {
	var said struct {
		Order struct {
			SourceID string `json:"source_id"`
		} `json:"order"`
	}
	_ = json.Unmarshal(m.command.Body, &said) // else it names no order
	if id := said.Order.SourceID; len(id) <= coupon.SourceIDBytesMax {
		details = shard.AppendDetail(details, shard.TagOrderSource, []byte(id))
	}
	details = shard.AppendDetail(details, shard.TagReason, []byte(refusal.Key))
	details = shard.AppendDetail(details, shard.TagMessage, []byte(m.id))
	return shard.AppendDetail(details, shard.TagCommand, []byte(m.command.Type))
}
