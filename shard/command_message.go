package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// Message is a message of a queue that a command carries out. The shard remembers it in the same
// step as what it did, so that a queue which is read again does nothing twice: apply_message.go.
//
// In the log it is a command around the other one, KindMessage. Its header has the slot, the key and the
// fingerprint of the message; behind Project and Answer comes the whole other command, or nothing.
type Message struct {
	Project uint32
	// Slot is where it is remembered, Key the hash of what it is known by, and Fingerprint what it says.
	Slot        uint16
	Key         coupon.Hash
	Fingerprint uint64
	// Answer are the details of the record of a message that has changed nothing: why it was refused.
	Answer []byte
}

// header is that of the command around the one with h.
func (m *Message) header(h *Header) Header {
	return Header{Kind: KindMessage, Slot: m.Slot, Epoch: h.Epoch, NotAfter: h.NotAfter, CatalogIndex: h.CatalogIndex,
		ValidFrom: AlwaysFrom, ValidUntil: AlwaysUntil, Key: m.Key, FingerprintVersion: coupon.FingerprintVersion, Fingerprint: m.Fingerprint, Actor: h.Actor}
}

// appendAround begins the command around the one with h, which is appended next.
func (m *Message) appendAround(dst []byte, h *Header) []byte {
	around := m.header(h)
	return m.fields(writing(AppendHeader(dst, &around))).out
}

// AppendAnswered appends a whole command that remembers a message which has changed nothing. Of h only the
// epoch, the times, the catalog index and the actor count.
func AppendAnswered(dst []byte, h *Header, m *Message) []byte { return m.appendAround(dst, h) }

func (m *Message) fields(c *coder) *coder {
	c.u32(&m.Project)
	c.bytes(&m.Answer, coupon.TailBytesMax)
	return c
}

// decodeMessage reads the body, and returns the command in it. What it returns aliases b.
func decodeMessage(b []byte, m *Message) (command []byte, err error) {
	c := m.fields(reading(b))
	rest := c.in.Len()
	if err := c.in.err(); err != nil {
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
	if h.Kind == KindMessage || h.Kind == KindArchive || h.Flags&FlagKeyCheck != 0 {
		return fmt.Errorf("%v in a message: %w", h.Kind, ErrFormat)
	}
	return Verify(command)
}
