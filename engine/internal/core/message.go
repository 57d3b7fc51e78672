package core

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// Message is the queue message that a call processes. It is recorded atomically with the call's
// first change (shard/apply_message.go).
type Message struct {
	Key         coupon.Hash
	Fingerprint uint64 // of the content
	// For an internal message, ~ is the kind of command that records it, and Answer holds the
	// record's details.
	By     journal.Kind
	Answer []byte
}

// SystemMessage returns an internal message for running a task once. It cannot collide with queue
// messages.
func (co *Core) SystemMessage(project uint32, name string) *Message {
	return &Message{Key: co.KeyHash(project, opScheduled, name)}
}

// MessageOf returns the queue message with the given name and content.
func (co *Core) MessageOf(project uint32, name string, input []byte) *Message {
	return &Message{Key: co.KeyHash(project, opMessage, name), Fingerprint: co.FingerprintOf(opMessage, input)}
}

// BindingOf returns an internal message that binds a quote token to the number of an order.
func (co *Core) BindingOf(project uint32, token, order string) *Message {
	return &Message{Key: co.KeyHash(project, opQuoteToken, token), Fingerprint: co.FingerprintOf(opQuoteToken, []byte(order))}
}

// For returns the envelope of m for g's log.
func (m *Message) For(e *Core, g *ShardGroup, project uint32) *shard.Message {
	return &shard.Message{Project: project, Slot: e.SlotIn(g, m.Key.Hi), Key: m.Key, Fingerprint: m.Fingerprint, Answer: m.Answer}
}

// messageFor returns the message to record with a command, or nil. Preparatory commands, such as
// registering a campaign, get none.
func (co *Core) messageFor(c *Call, kind journal.Kind, slot uint16) *shard.Message {
	m := c.Caller.state.Message
	if m == nil || !m.isRecordedBy(kind) {
		return nil
	}
	return m.For(co, co.ShardOf(slot), c.Caller.Project)
}

func (m *Message) isRecordedBy(kind journal.Kind) bool {
	if m.By != 0 {
		return kind == m.By
	}
	switch kind {
	case journal.KindRedeem, journal.KindOrder, journal.KindRollback, journal.KindOrderRollback, journal.KindReturn, journal.KindSale, journal.KindCustomer:
		return true
	}
	return false
}

// WithoutMessage returns c without its message, for preparatory changes.
func WithoutMessage(c *Call) *Call {
	if c.Caller.state.Message == nil {
		return c
	}
	own := *c
	own.Caller.state.Message = nil
	return &own
}
