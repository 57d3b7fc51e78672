package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Message identifies a queue message. It is recorded atomically with its command, so redelivery has
// no effect.
//
// In the log it is a KindMessage envelope. The header holds Slot, Key and Fingerprint; the body
// holds Project, Answer and the optional inner command.
type Message struct {
	Project uint32
	// Slot is where the message is recorded. Key hashes its identity and Fingerprint its content.
	Slot        uint16
	Key         coupon.Hash
	Fingerprint uint64
	// Answer holds record details for a message that changed nothing, such as the decline reason.
	Answer []byte
}

func (m *Message) header(h *Header) Header {
	return Header{Kind: journal.KindMessage, Slot: m.Slot, Epoch: h.Epoch, NotAfter: h.NotAfter, CatalogIndex: h.CatalogIndex,
		ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil, Key: m.Key, FingerprintVersion: coupon.FingerprintVersion, Fingerprint: m.Fingerprint, Actor: h.Actor}
}

// appendEnvelope appends the envelope that precedes the command with header h.
func (m *Message) appendEnvelope(dst []byte, h *Header) []byte {
	around := m.header(h)
	return m.fields(codec.NewEncoder(AppendHeader(dst, &around))).Out
}

// AppendAnswered appends a command that records a message without a change. It uses only the epoch,
// deadline, catalog index and actor of h.
func AppendAnswered(dst []byte, h *Header, m *Message) []byte { return m.appendEnvelope(dst, h) }

func (m *Message) fields(c *codec.Coder) *codec.Coder {
	c.U32(&m.Project)
	c.Bytes(&m.Answer, coupon.TailBytesMax)
	return c
}

// decodeMessage decodes the envelope and returns the inner command, which aliases b.
func decodeMessage(b []byte, m *Message) (command []byte, err error) {
	c := m.fields(codec.NewDecoder(b))
	rest := c.In.Len()
	if err := c.In.Err(); err != nil {
		return nil, err
	}
	return b[len(b)-rest:], nil
}

func verifyMessage(body []byte) error {
	command, err := decodeMessage(body, new(Message))
	if err != nil || len(command) == 0 {
		return err
	}
	var h Header
	if _, err := DecodeHeader(command, &h); err != nil {
		return err
	}
	if h.Kind == journal.KindMessage || h.Kind == journal.KindArchive || h.Flags&FlagKeyCheck != 0 || carriesCodes(command) {
		return fmt.Errorf("%v in a message: %w", h.Kind, codec.ErrFormat)
	}
	return Verify(command)
}
