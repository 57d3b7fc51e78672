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

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/sinks"
	"github.com/scrip-engine/scrip/wire"
)

// What is no command waits in the catalog for somebody who tries it again, or drops it. When there is no room, the source
// waits: no message is lost.

// deadLetter is what the catalog keeps of one.
type deadLetter struct {
	MessageID string `json:"message_id,omitempty"`
	KnownBy   string `json:"known_by,omitempty"`
	Type      string `json:"type,omitempty"`
	Reason    string `json:"reason"`
	Packed    []byte `json:"packed"` // the body, or its beginning
	Truncated bool   `json:"truncated,omitempty"`
}

const (
	// deadLettersMax bounds those of a source: whoever has so many has one mistake, and sees it in the first.
	deadLettersMax = 1000
	// letterPackedMax leaves room for the rest of a document, and for a byte of it in four thirds of one.
	letterPackedMax = 10 << 10
	// letterBeginning is how much a list shows of a body, and how much is kept of one that has no room.
	letterBeginning = 4 << 10
)

var letterKind = core.DocumentKind{Kind: catalog.DocumentDeadLetter, Name: "dead letter", Op: core.OpDeadLetter, Invalid: wire.KeyInvalidPayload}

func (e *Events) countDeadLetters(source *catalog.Document) (n int) {
	e.core.Catalog.View().EachDocument(source.Project, catalog.DocumentDeadLetter, func(d *catalog.Document) {
		if d.Parent == source.Ordinal {
			n++
		}
	})
	return n
}

func (e *Events) checkDeadLetterRoom(source *catalog.Document) error {
	if e.countDeadLetters(source) >= deadLettersMax {
		return stopped(fmt.Sprintf("%d dead letters are pending: retry or discard them", deadLettersMax))
	}
	return nil
}

// bury keeps a message that is no command. One that comes again is there once, or is known if somebody has dropped it.
func (e *Events) bury(ctx context.Context, c *core.Call, source *catalog.Document, m *inMessage, why error) (outcome string, err error) {
	body, ok := e.sources.bodies.Of(source)
	if !ok {
		return "", errors.New("the source was written by a newer version")
	}
	knownBy := cmp.Or(m.knownBy, textOf(body.Subject, m.body))
	known := e.core.MessageOf(source.Project, source.ID+knownBy, m.said)
	key := fmt.Sprintf("%016x%016x%016x", known.Key.Hi, known.Key.Lo, known.Fingerprint)
	if found, err := e.offers.FindMessage(c, e.dropped(source.Project, key), new(shard.Record)); found || err != nil {
		return messageKnown, err
	}
	if err := e.checkDeadLetterRoom(source); err != nil {
		return "", err
	}
	l := deadLetter{MessageID: cut(m.id, coupon.SourceIDBytesMax), KnownBy: knownBy, Type: cut(m.command.Type, coupon.SourceIDBytesMax), Reason: core.SendError(why.Error()), Packed: pack(m.body)}
	if len(l.Packed) > letterPackedMax || strings.HasPrefix(knownBy, knownByGap) { // a gap has no message to retry
		l.Packed, l.Truncated = pack(m.body[:min(len(m.body), letterBeginning)]), true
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

// dropped is what says that a dead letter with a key was dropped. Its id may come again, with a command.
func (e *Events) dropped(project uint32, key string) *core.Message {
	return e.core.MessageOf(project, "dropped "+key, nil)
}

// textOf is what a message is known by that has neither an id nor a place: it comes again with each connection that ends before
// the queue was told, and is one letter all the same.
func textOf(subject string, body []byte) string {
	h := sha256.New()
	_, _ = fmt.Fprintf(h, "%d %s", len(subject), subject) // never fails
	_, _ = h.Write(body)
	return knownByText + hex.EncodeToString(h.Sum(nil))
}

func cut(text string, most int) string { return strings.ToValidUTF8(text[:min(len(text), most)], "") }

func pack(body []byte) []byte {
	var out bytes.Buffer
	w, _ := flate.NewWriter(&out, flate.BestCompression) // the level is one of its own
	_, _ = w.Write(body)                                 // to memory, which takes everything
	_ = w.Close()
	return out.Bytes()
}

// body is what was packed, up to so many bytes: a few may have been many.
func (l *deadLetter) body(most int64) ([]byte, error) {
	return io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(l.Packed)), most))
}

// DeadLetters lists the messages of a source that are no commands, the oldest first.
func (e *Events) DeadLetters(ctx context.Context, c core.Call, source string) (*wire.List[wire.DeadLetter], error) {
	d, err := e.core.FindDocument(ctx, &c, sourceKind, source, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	out := offers.EmptyList[wire.DeadLetter](wire.ListData)
	readsData := e.readsData(&c)
	e.core.Catalog.View().EachDocument(d.Project, catalog.DocumentDeadLetter, func(one *catalog.Document) {
		var l deadLetter
		if one.Parent != d.Ordinal || json.Unmarshal(one.Body, &l) != nil {
			return
		}
		body, _ := l.body(letterBeginning) // what cannot be unpacked is left out
		if !readsData {                    // all three may quote codes and customers
			body, l.MessageID, l.Reason = nil, "", ""
		}
		out.Data = append(out.Data, wire.DeadLetter{ID: one.ID, SourceID: d.ID, MessageID: l.MessageID, Type: l.Type, Reason: l.Reason,
			Body: strings.ToValidUTF8(withoutPINs(string(body)), "\uFFFD"), Truncated: l.Truncated, CreatedAt: wire.Time(one.Created), Object: "dead_letter"})
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// pinField is the field pin with its value, also in a text that is cut off or no JSON.
var pinField = regexp.MustCompile(`(?i)("pin"\s*:\s*)(?:"(?:[^"\\]|\\.)*"?|[\w.]+)`)

// withoutPINs is what is shown of a message. The letter keeps its PINs, to be tried again.
func withoutPINs(body string) string { return pinField.ReplaceAllString(body, `$1"…"`) }

// findLetter finds a dead letter of a source.
func (e *Events) findLetter(ctx context.Context, c *core.Call, source, id string) (of, letter *catalog.Document, err error) {
	if of, err = e.core.FindDocument(ctx, c, sourceKind, source, core.RoleAdmin); err != nil {
		return nil, nil, err
	}
	letter, err = e.core.FindDocument(ctx, c, letterKind, id, core.RoleAdmin)
	if err == nil && letter.Parent != of.Ordinal {
		err = core.Missing(c, letterKind.Name, id)
	}
	return of, letter, err
}

// DropDeadLetter forgets one.
func (e *Events) DropDeadLetter(ctx context.Context, c core.Call, source, id string) error {
	if err := e.offers.MayAdminister(ctx, &c); err != nil {
		return err
	}
	_, d, err := e.findLetter(ctx, &c, source, id)
	if err != nil {
		return err
	}
	var l deadLetter
	if json.Unmarshal(d.Body, &l) != nil || !strings.HasPrefix(l.KnownBy, knownByText) { // another message may say the same
		if err := e.offers.RememberMessage(ctx, &c, e.dropped(d.Project, d.Key), nil); err != nil {
			return err
		}
	}
	return e.core.DeleteDocument(ctx, &c, letterKind, id)
}

// RetryDeadLetter carries one out, with the rights of its source. It is over when the command has an answer, which may be a refusal:
// then that is the error.
func (e *Events) RetryDeadLetter(ctx context.Context, c core.Call, source, id string) error {
	if err := e.offers.MayAdminister(ctx, &c); err != nil {
		return err
	}
	if err := e.requireProjectAdmin(&c); err != nil {
		return err
	}
	of, d, err := e.findLetter(ctx, &c, source, id)
	if err != nil {
		return err
	}
	var l deadLetter
	body, ok := e.sources.bodies.Of(of)
	if !ok || json.Unmarshal(d.Body, &l) != nil {
		return core.Fail(&c, wire.KeyNotSupported, "The dead letter was written by a newer version and cannot be read")
	}
	caller, ok := e.ActsAs(c.Caller.Project, body.KeyID)
	if !ok || e.carrier() == nil {
		return core.Fail(&c, wire.KeyUnavailable, "The source's API key is expired or revoked: assign another key")
	}
	said, err := l.body(coupon.BatchBodyBytesMax)
	if err != nil {
		return core.AsWire(&c, err)
	}
	if l.Truncated {
		return core.Fail(&c, wire.KeyPayloadTooLarge, "The stored message is truncated: send it again")
	}
	m := readMessage(&sinks.Received{ID: l.MessageID, Place: d.ID, Body: said})
	m.knownBy = cmp.Or(l.KnownBy, m.knownBy)
	policy := body.policy(e.sourceState(of))
	policy.requireIDs = false // the operator has reviewed this command
	outcome, why, err := e.carryOut(ctx, caller, m, policy)
	if errors.Is(err, errStreamChanged) {
		return core.Fail(&c, wire.KeyInvalidPayload, err.Error())
	}
	if err != nil {
		return core.AsWire(&c, err)
	}
	if outcome == messageDead {
		return core.Fail(&c, wire.KeyInvalidPayload, why.Error())
	}
	if err := e.core.DeleteDocument(ctx, &c, letterKind, id); err != nil && !core.IsKey(err, wire.KeyNotFound) {
		return err
	}
	if why != nil {
		return core.AsWire(&c, why)
	}
	return nil
}
