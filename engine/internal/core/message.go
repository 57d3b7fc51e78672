package core

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Message is the queue message that a call processes. It is recorded atomically with the call's
// first change (shard/apply_message.go).
type Message struct {
	Key         coupon.Hash
	Fingerprint uint64 // of the content
	// For an internal message, ~ is the kind of command that records it, and Answer holds the
	// record's details.
	By     shard.Kind
	Answer []byte
}

// OwnMessage returns an internal message for running a task once. It cannot collide with queue
// messages.
func (e *Core) OwnMessage(project uint32, name string) *Message {
	return &Message{Key: e.KeyHash(project, opDue, name)}
}

// MessageOf returns the queue message with the given name and content.
func (e *Core) MessageOf(project uint32, name string, said []byte) *Message {
	return &Message{Key: e.KeyHash(project, opMessage, name), Fingerprint: e.FingerprintOf(opMessage, said)}
}

// For returns the envelope of m for g's log.
func (m *Message) For(e *Core, g *ShardGroup, project uint32) *shard.Message {
	return &shard.Message{Project: project, Slot: e.SlotIn(g, m.Key.Hi), Key: m.Key, Fingerprint: m.Fingerprint, Answer: m.Answer}
}

// carriedOut returns the message to record with a command, or nil. Preparatory commands, such as
// registering a campaign, get none.
func (e *Core) carriedOut(c *Call, kind shard.Kind, slot uint16) *shard.Message {
	m := c.Caller.proven.Message
	if m == nil || !m.isCarriedOutBy(kind) {
		return nil
	}
	return m.For(e, e.ShardOf(slot), c.Caller.Project)
}

func (m *Message) isCarriedOutBy(kind shard.Kind) bool {
	if m.By != 0 {
		return kind == m.By
	}
	switch kind {
	case shard.KindRedeem, shard.KindOrder, shard.KindRollback, shard.KindOrderRollback, shard.KindReturn, shard.KindSale, shard.KindCustomer:
		return true
	}
	return false
}

// WithoutMessage returns c without its message, for preparatory changes.
func WithoutMessage(c *Call) *Call {
	if c.Caller.proven.Message == nil {
		return c
	}
	own := *c
	own.Caller.proven.Message = nil
	return &own
}
