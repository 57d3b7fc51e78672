package events

import (
	"bytes"
	"cmp"
	"compress/flate"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Invalid messages are stored in the catalog until an operator retries or drops them. At capacity
// the source pauses, so no message is lost.

type deadLetter struct {
	MessageID string `json:"message_id,omitempty"`
	KnownBy   string `json:"known_by,omitempty"`
	Type      string `json:"type,omitempty"`
	Reason    string `json:"reason"`
	Packed    []byte `json:"packed"` // compressed, possibly truncated body
	Truncated bool   `json:"truncated,omitempty"`
}

const (
	// deadLettersMax is per source.
	deadLettersMax = 1000
	// deadLetterBytesMax leaves space in the document for other fields and base64 overhead.
	deadLetterBytesMax = 10 << 10
	// deadLetterPreviewBytes is the length of listed and truncated bodies.
	deadLetterPreviewBytes = 4 << 10
)

var deadLetterKind = core.DocumentKind{Kind: catalog.DocumentDeadLetter, Name: "dead letter", Op: core.OpDeadLetter, Invalid: wire.KeyInvalidPayload}

func (e *Events) countDeadLetters(source *catalog.Document) (n int) {
	e.core.Catalog.View().EachDocument(source.Project, catalog.DocumentDeadLetter, func(d *catalog.Document) {
		if d.Parent == source.Ordinal {
			n++
		}
	})
	return n
}

func (e *Events) checkDeadLetterCapacity(source *catalog.Document) error {
	if e.countDeadLetters(source) >= deadLettersMax {
		return stoppedError(fmt.Sprintf("%d dead letters are pending: retry or discard them", deadLettersMax))
	}
	return nil
}

// storeDeadLetter stores an invalid message once. If it was already dropped, it is reported as a duplicate.
func (e *Events) storeDeadLetter(ctx context.Context, c *core.Call, source *catalog.Document, m *inMessage, cause error) (outcome string, err error) {
	body, ok := e.sources.bodies.Of(source)
	if !ok {
		return "", errors.New("the source was written by a newer version")
	}
	dedupKey := cmp.Or(m.dedupKey, contentKey(body.Subject, m.body))
	known := e.core.MessageOf(source.Project, source.ID+dedupKey, m.content)
	key := fmt.Sprintf("%016x%016x%016x", known.Key.Hi, known.Key.Lo, known.Fingerprint)
	if found, err := e.domain.FindMessage(c, e.dropTombstone(source.Project, key), new(journal.Record)); found || err != nil {
		return messageDuplicate, err
	}
	if err := e.checkDeadLetterCapacity(source); err != nil {
		return "", err
	}
	l := deadLetter{MessageID: truncateUTF8(m.id, coupon.SourceIDBytesMax), KnownBy: dedupKey, Type: truncateUTF8(m.command.Type, coupon.SourceIDBytesMax), Reason: core.SendError(cause.Error()), Packed: compress(m.body)}
	if len(l.Packed) > deadLetterBytesMax || strings.HasPrefix(dedupKey, dedupByGap) { // a gap has no message to retry
		l.Packed, l.Truncated = compress(m.body[:min(len(m.body), deadLetterPreviewBytes)]), true
	}
	if len(l.KnownBy) > catalog.RefBytesMax {
		l.KnownBy = ""
	}
	text, err := json.Marshal(&l)
	if err != nil {
		return "", err
	}
	put := &catalog.PutDocument{Project: source.Project, Kind: catalog.DocumentDeadLetter, Parent: source.Ordinal, Key: key, Body: text}
	if _, err := e.core.Change(ctx, catalog.Header{NotAfter: e.core.NotAfter()}, put); err != nil && !core.IsDuplicate(err) {
		return "", err
	}
	return messageDead, nil
}

// dropTombstone returns the tombstone of a dropped dead letter. The message ID remains usable for a valid
// command.
func (e *Events) dropTombstone(project uint32, key string) *core.Message {
	return e.core.MessageOf(project, "dropped "+key, nil)
}

// contentKey identifies a message without an ID or position, so that redeliveries yield one dead
// letter.
func contentKey(subject string, body []byte) string {
	h := sha256.New()
	_, _ = fmt.Fprintf(h, "%d %s", len(subject), subject) // never fails
	_, _ = h.Write(body)
	return dedupByContent + hex.EncodeToString(h.Sum(nil))
}

func truncateUTF8(text string, limit int) string {
	return strings.ToValidUTF8(text[:min(len(text), limit)], "")
}

func compress(body []byte) []byte {
	var out bytes.Buffer
	w, _ := flate.NewWriter(&out, flate.BestCompression) // the level is valid
	_, _ = w.Write(body)                                 // in-memory writes cannot fail
	_ = w.Close()
	return out.Bytes()
}

// body decompresses the body, up to a size limit.
func (l *deadLetter) body(limit int64) ([]byte, error) {
	return io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(l.Packed)), limit))
}

// DeadLetters lists a source's invalid messages, oldest first.
func (e *Events) DeadLetters(ctx context.Context, c core.Call, source string) (*wire.List[wire.DeadLetter], error) {
	d, err := e.core.FindDocument(ctx, &c, sourceKind, source, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.DeadLetter](wire.ListData)
	readsData := e.readsData(&c)
	e.core.Catalog.View().EachDocument(d.Project, catalog.DocumentDeadLetter, func(letter *catalog.Document) {
		var l deadLetter
		if letter.Parent != d.Ordinal || json.Unmarshal(letter.Body, &l) != nil {
			return
		}
		body, _ := l.body(deadLetterPreviewBytes) // show as much as decompresses
		if !readsData {                           // all three may quote codes and customers
			body, l.MessageID, l.Reason = nil, "", ""
		}
		out.Data = append(out.Data, wire.DeadLetter{ID: letter.ID, SourceID: d.ID, MessageID: l.MessageID, Type: l.Type, Reason: l.Reason,
			Body: strings.ToValidUTF8(redactPINs(string(body)), "\uFFFD"), Truncated: l.Truncated, CreatedAt: wire.Time(letter.Created), Object: "dead_letter"})
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// pinField matches a pin field, even in truncated or invalid JSON.
var pinField = regexp.MustCompile(`(?i)("pin"\s*:\s*)(?:"(?:[^"\\]|\\.)*"?|[\w.]+)`)

// redactPINs masks PINs for display. The stored body keeps them for retries.
func redactPINs(body string) string { return pinField.ReplaceAllString(body, `$1"…"`) }

func (e *Events) findDeadLetter(ctx context.Context, c *core.Call, source, id string) (sourceDoc, letter *catalog.Document, err error) {
	if sourceDoc, err = e.core.FindDocument(ctx, c, sourceKind, source, core.RoleAdmin); err != nil {
		return nil, nil, err
	}
	letter, err = e.core.FindDocument(ctx, c, deadLetterKind, id, core.RoleAdmin)
	if err == nil && letter.Parent != sourceDoc.Ordinal {
		err = core.Missing(c, deadLetterKind.Name, id)
	}
	return sourceDoc, letter, err
}

// DropDeadLetter discards a dead letter.
func (e *Events) DropDeadLetter(ctx context.Context, c core.Call, source, id string) error {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	_, d, err := e.findDeadLetter(ctx, &c, source, id)
	if err != nil {
		return err
	}
	var l deadLetter
	// another message may have the same content
	if json.Unmarshal(d.Body, &l) != nil || !strings.HasPrefix(l.KnownBy, dedupByContent) {
		if err := e.domain.RecordMessage(ctx, &c, e.dropTombstone(d.Project, d.Key), nil); err != nil {
			return err
		}
	}
	return e.core.DeleteDocument(ctx, &c, deadLetterKind, id)
}

// RetryDeadLetter executes a dead letter with its source's permissions. It is deleted once the
// command is applied or declined; a decline is returned as the error.
func (e *Events) RetryDeadLetter(ctx context.Context, c core.Call, source, id string) error {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	if err := e.requireProjectAdmin(&c); err != nil {
		return err
	}
	sourceDoc, d, err := e.findDeadLetter(ctx, &c, source, id)
	if err != nil {
		return err
	}
	var l deadLetter
	body, ok := e.sources.bodies.Of(sourceDoc)
	if !ok || json.Unmarshal(d.Body, &l) != nil {
		return core.Fail(&c, wire.KeyNotSupported, "The dead letter was written by a newer version and cannot be read")
	}
	caller, ok := e.access.ActsAs(c.Caller.Project, body.KeyID)
	if !ok || e.carrier() == nil {
		return core.Fail(&c, wire.KeyUnavailable, "The source's API key is expired or revoked: assign another key")
	}
	input, err := l.body(coupon.BatchBodyBytesMax)
	if err != nil {
		return core.AsWire(&c, err)
	}
	if l.Truncated {
		return core.Fail(&c, wire.KeyPayloadTooLarge, "The stored message is truncated: send it again")
	}
	m := readMessage(&queues.Received{ID: l.MessageID, Place: d.ID, Body: input})
	m.dedupKey = cmp.Or(l.KnownBy, m.dedupKey)
	policy := body.policy(e.sourceState(sourceDoc))
	policy.isReviewed = true
	outcome, cause, err := e.executeMessage(ctx, caller, m, policy)
	if errors.Is(err, errStreamChanged) {
		return core.Fail(&c, wire.KeyInvalidPayload, err.Error())
	}
	if err != nil {
		return core.AsWire(&c, err)
	}
	if outcome == messageDead {
		return core.Fail(&c, wire.KeyInvalidPayload, cause.Error())
	}
	if err := e.core.DeleteDocument(ctx, &c, deadLetterKind, id); err != nil && !core.IsKey(err, wire.KeyNotFound) {
		return err
	}
	if cause != nil {
		return core.AsWire(&c, cause)
	}
	return nil
}
