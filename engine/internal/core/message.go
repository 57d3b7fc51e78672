package core

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Message is a message of a queue that a call carries out. What the call changes first is written together
// with it, in one command, so the message is known from then on (shard/apply_message.go).
type Message struct {
	Key         coupon.Hash
	Fingerprint uint64 // of what it says
	// By is the kind of command that carries out a message which the server gives itself, and Answer what its record says.
	By     shard.Kind
	Answer []byte
}

// OwnMessage is one that the server gives itself, to do something once. No message of a queue has its name.
func (e *Core) OwnMessage(project uint32, name string) *Message {
	return &Message{Key: e.KeyHash(project, opDue, name)}
}

// MessageOf is the message that a project knows by a name.
func (e *Core) MessageOf(project uint32, name string, said []byte) *Message {
	return &Message{Key: e.KeyHash(project, opMessage, name), Fingerprint: e.FingerprintOf(opMessage, said)}
}

// For is the message as the log of a group has it.
func (m *Message) For(e *Core, g *ShardGroup, project uint32) *shard.Message {
	return &shard.Message{Project: project, Slot: e.SlotIn(g, m.Key.Hi), Key: m.Key, Fingerprint: m.Fingerprint, Answer: m.Answer}
}

// carriedOut is the message that a command of a kind carries out; nil for none. What has to be there before it, such as a
// campaign in its shard, carries out nothing.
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

// WithoutMessage is the call for what comes before the change that it is for.
func WithoutMessage(c *Call) *Call {
	if c.Caller.proven.Message == nil {
		return c
	}
	own := *c
	own.Caller.proven.Message = nil
	return &own
}
