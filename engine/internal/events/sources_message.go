package events

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/dryrun"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/journal"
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
	body     []byte
	id       string // sender-assigned; may be empty
	dedupKey string // ID, or else position; "" for neither
	content  []byte // canonical content, without the ID
	command  wire.Command
	invalid  string // validation error

	subject subject
	after   []*inMessage // predecessors with the same subject
	done    chan struct{}
	outcome string
	failed  error // retryable error
	tries   int   // internal errors so far
	// conflict is set once the lookup was repeated after a key conflict.
	conflict bool
}

const (
	dedupByID       = "id "
	dedupByPosition = "place "
	dedupByContent  = "text " // of a dead letter without either
	dedupByGap      = "gap "  // of a dead letter that reports a gap
)

const noID = "the message has no ID or stream position for deduplication: set id in the body, or message_id"

func readMessage(r *queues.Received) *inMessage {
	m := &inMessage{body: r.Body, id: r.ID}
	m.read()
	if wire.Unkeyed(m.id) {
		m.id = ""
	}
	switch {
	case m.id != "":
		m.dedupKey = dedupByID + m.id
	case r.Place != "":
		m.dedupKey = dedupByPosition + r.Place
	default:
		m.invalid = cmp.Or(m.invalid, noID)
	}
	if len(m.id) > coupon.SourceIDBytesMax {
		m.invalid = fmt.Sprintf("the message ID exceeds %d bytes", coupon.SourceIDBytesMax)
	}
	return m
}

// read parses the body. An ID in the body overrides one in the headers.
func (m *inMessage) read() {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(m.body, &fields); err != nil || fields == nil {
		m.invalid, m.content = "the message is not a JSON object", m.body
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
	input, err := json.Marshal(fields) // sorted and compact
	if err == nil {
		err = json.Unmarshal(input, &m.command)
	}
	if m.content = canonicalJSON(input); err != nil {
		m.invalid = "invalid command: " + err.Error()
	}
	if flags := dryrun.InJSON(m.body); len(flags) > 0 {
		m.invalid = flags[0].Name + " " + dryrun.Unsupported
	}
}

// canonicalJSON sorts the fields of all objects, since a resent message may order them differently.
func canonicalJSON(text []byte) []byte {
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

var errBlocked = errors.New("waiting for another message")

func (m *inMessage) awaitPredecessors() error {
	for _, before := range m.after {
		<-before.done
		if before.failed != nil {
			return errBlocked
		}
	}
	return nil
}

// internalErrorsMax bounds the attempts before a message is dead-lettered, since it blocks its
// successors.
const internalErrorsMax = 10

// Message outcomes.
const (
	messageApplied   = "taken"
	messageDeclined  = "refused"
	messageDuplicate = "known"
	messageDead      = "dead"
)

var errOtherMessage = errors.New("another message already used this ID")

var errIDRequired = errors.New(`the command has no ID, so it could be applied twice. Add a unique "id" to the message`)

// executeMessage executes a message unless it is a duplicate. It returns the outcome and the cause of a
// decline or dead letter. A non-nil err is retryable.
func (e *Events) executeMessage(ctx context.Context, caller core.Caller, m *inMessage, policy dedupPolicy) (outcome string, cause, err error) {
	if m.invalid != "" {
		return messageDead, errors.New(m.invalid), nil
	}
	c, known := core.Call{Caller: caller}, e.core.MessageOf(caller.Project, m.dedupKey, m.content)
	var rec journal.Record
	switch found, err := e.domain.FindMessage(&c, known, &rec); {
	case err != nil:
		return "", nil, err
	case found && rec.Fingerprint != known.Fingerprint:
		return messageDead, errOtherMessage, nil
	case found:
		return messageDuplicate, nil, nil
	}
	switch repeated, err := e.appliedInOtherStream(&c, m, policy.streams); {
	case err != nil:
		return "", nil, err
	case repeated && policy.sameStream: // recorded again, because earlier identities are eventually dropped
		return messageDuplicate, nil, e.domain.RecordMessage(ctx, &c, known, nil)
	case repeated:
		return "", nil, errStreamChanged
	}
	if lacksID := m.id == "" && m.command.Type != wire.CommandPutCustomer; lacksID && !policy.isReviewed {
		return messageDead, errIDRequired, nil
	}
	core.CallerState(&caller).Message = known
	err = e.carrier()(ctx, caller, fmt.Sprintf("message %016x%016x", known.Key.Hi, known.Key.Lo), &m.command)
	if err == nil {
		return messageApplied, nil, e.domain.RecordMessage(ctx, &c, known, nil)
	}
	rejection := core.AsWire(&c, err)
	info, _ := wire.Lookup(rejection.Key)
	switch {
	// another message may have taken the ID since the lookup
	case rejection.Key == wire.KeyIdempotencyKeyConflict && !m.conflict:
		m.conflict = true
		return e.executeMessage(ctx, c.Caller, m, policy)
	case info.Family == wire.FamilyRefusal:
		return messageDeclined, rejection, e.domain.RecordMessage(ctx, &c, known, m.declineDetails(rejection))
	case info.Family == wire.FamilyRequest && rejection.Key != wire.KeyUnauthorized:
		return messageDead, rejection, nil
	case rejection.Key == wire.KeyInternalError:
		if m.tries++; m.tries >= internalErrorsMax {
			return messageDead, rejection, nil
		}
	}
	return "", nil, rejection
}

// declineDetails encodes the details for a declined message's record and event.
func (m *inMessage) declineDetails(rejection *wire.Error) (details []byte) {
	var input struct {
		Order struct {
			SourceID string `json:"source_id"`
		} `json:"order"`
	}
	_ = json.Unmarshal(m.command.Body, &input) // the order is optional
	if id := input.Order.SourceID; len(id) <= coupon.SourceIDBytesMax {
		details = journal.AppendDetail(details, journal.TagOrderSource, []byte(id))
	}
	details = journal.AppendDetail(details, journal.TagReason, []byte(rejection.Key))
	details = journal.AppendDetail(details, journal.TagMessage, []byte(m.id))
	return journal.AppendDetail(details, journal.TagCommand, []byte(m.command.Type))
}
