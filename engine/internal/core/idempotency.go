package core

import (
	"encoding/binary"
	"errors"
	"math/rand/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Identity is a change's idempotency key hash and request fingerprint (P3).
type Identity struct {
	Key         coupon.Hash
	Flags       uint16
	Fingerprint uint64
}

// Values of a project's idempotency_source besides "header".
const (
	SourceTracking    = "tracking_id"
	SourceOrderSource = "order.source_id"
	SourceOrder       = "order" // like SourceOrderSource, even with an explicit key
)

// Operation is the first part of a key's scope. The bytes are hashed into every
// stored key: never renumber.
type Operation byte

const (
	OpRedeem   Operation = 1
	OpRollback Operation = 2
	OpCreate   Operation = 3
	OpBalance  Operation = 4
	OpEnable   Operation = 5
	OpUpdate   Operation = 6
	OpDelete   Operation = 7
	OpCampaign Operation = 8
	OpJob      Operation = 9
	OpCustomer Operation = 10
	OpPatch    Operation = 11 // of a customer
	OpErase    Operation = 12
	OpMerge    Operation = 13 // of customers
	OpReturn   Operation = 14 // of items
	OpRule     Operation = 15

	OpProduct    Operation = 16
	OpSKU        Operation = 17
	OpCollection Operation = 18
	OpSegment    Operation = 19
	OpCategory   Operation = 20
	OpSchema     Operation = 21 // of metadata
	OpTier       Operation = 24 // of a promotion
	OpStack      Operation = 25 // of tiers
	OpPublish    Operation = 30
	OpReferral   Operation = 31
	OpExport     Operation = 40
	OpBackup     Operation = 50
	OpReferee    Operation = 51 // a referred customer

	OpEarningRule Operation = 42
	OpEarnings    Operation = 43 // order scan progress
	OpEarn        Operation = 44 // points of an order
	OpReward      Operation = 45
	OpAssign      Operation = 46 // a reward to a program
	OpPending     Operation = 52 // pending points of a card

	OpStaff            Operation = 53 // a member of the team
	OpStaffSession     Operation = 54
	OpMail             Operation = 55
	OpMailText         Operation = 56
	OpPortalRevocation Operation = 57 // a session of a customer
	OpNote             Operation = 58 // in the audit log
	OpSavedFilter      Operation = 59
	OpKeyUse           Operation = 60
	OpWebhook          Operation = 61
	OpSink             Operation = 62
	OpSource           Operation = 63 // a queue that messages come from
	opMessage          Operation = 64
	OpDeadLetter       Operation = 65
	opScheduled        Operation = 66 // scheduled tasks
	opSystemDocument   Operation = 67
	OpAutomations      Operation = 68
	OpLoyaltyTier      Operation = 75
	OpImportAnswer     Operation = 69
	OpBeyondLimit      Operation = 76
	OpRequest          Operation = 77
	OpReservedCodes    Operation = 78

	OpBranch   Operation = 90
	OpRegister Operation = 91

	OpPlan Operation = 92

	opQuoteToken Operation = 93 // the order that it pays
)

// KeyHash hashes (project, operation, key). The anchor is not part of it: the
// machine finds the receipt at the anchor.
func (co *Core) KeyHash(project uint32, op Operation, key string) coupon.Hash {
	return co.keyHashWithPrefix(project, op, "", key)
}

func (co *Core) keyHashWithPrefix(project uint32, op Operation, prefix, key string) coupon.Hash {
	var buf [300]byte
	b := binary.LittleEndian.AppendUint32(append(buf[:0], byte(op)), project)

	return co.Secret.KeyHash(append(append(b, prefix...), key...))
}

// GenerateKey generates a key for a request without one, so that a command with an unknown outcome can be
// retried. It need not be secret.
func GenerateKey() coupon.Hash { return coupon.Hash{Hi: rand.Uint64(), Lo: rand.Uint64() | 1} }

// Identify returns an Identity with the caller's key or a generated one.
func (co *Core) Identify(c *Call, op Operation, fingerprint uint64) Identity {
	if c.Key != "" {
		return Identity{Key: co.KeyHash(c.Caller.Project, op, c.Key), Fingerprint: fingerprint}
	}
	return Identity{Key: GenerateKey(), Flags: shard.FlagMinted, Fingerprint: fingerprint}
}

// FingerprintOf returns the fingerprint of an operation and the significant parts of its request.
func (co *Core) FingerprintOf(op Operation, parts ...[]byte) uint64 {
	f := co.Secret.NewFingerprinter(nil)
	f.AddInt(int64(op))
	for _, p := range parts {
		f.Add(p)
	}
	return f.Sum()
}

// Command starts a shard command: the header, ready for its body.
func (co *Core) Command(c *Call, kind journal.Kind, slot uint16, id Identity, catalogIndex uint64) []byte {
	h := co.Header(c, kind, slot, id, catalogIndex)
	return StartCommand(&h)
}

// Header returns a command header without a validity interval or basis.
func (co *Core) Header(c *Call, kind journal.Kind, slot uint16, id Identity, catalogIndex uint64) shard.Header {
	c.Caller.state.HasCommand = true

	flags := id.Flags
	var at journal.Spot
	switch kind {
	case journal.KindRollback, journal.KindOrderRollback, journal.KindReturn:
		flags |= shard.FlagShown
		fallthrough
	case journal.KindSale: // redemptions resolve their location earlier
		// Admit rejected invalid stores, and a closed register may still refund
		at, _ = co.LocationOf(c, co.Catalog.View())
	case journal.KindCreate, journal.KindImport:
		flags |= shard.FlagFree
	}
	return shard.Header{
		At: at, Kind: kind, Flags: flags, Slot: slot, Epoch: SlotMapEpoch,
		NotAfter:     co.notAfterOn(co.ShardOf(slot).State.Now()),
		CatalogIndex: catalogIndex, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil,
		Key: id.Key, FingerprintVersion: id.Version(), Fingerprint: id.Fingerprint,
		Actor: co.ShardActor(c), Message: co.messageFor(c, kind, slot),
	}
}

func StartCommand(h *shard.Header) []byte {
	return shard.AppendHeader(make([]byte, 0, shard.HeaderBytes+256), h)
}

// Version returns the fingerprint version.
func (id *Identity) Version() uint8 {
	switch {
	case id.ByOrder() && !id.IsKeyed():
		return coupon.OrderFingerprintVersion
	case id.ByOrder():
		return coupon.KeyedOrderFingerprintVersion
	}
	return coupon.FingerprintVersion
}

// IsKeyed reports whether the key is explicit or generated, rather than derived from the body.
func (id *Identity) IsKeyed() bool { return id.Flags&shard.FlagDerived == 0 }

// ByOrder reports whether the request uses an order fingerprint.
func (id *Identity) ByOrder() bool { return id.Flags&shard.FlagOrder != 0 }

// OrderKey returns the idempotency key derived from an order's source ID.
func (co *Core) OrderKey(project uint32, source string) coupon.Hash {
	return co.keyHashWithPrefix(project, OpRedeem, "\x00"+SourceOrderSource+"\x00", source)
}

// TracesOf returns a record's history index keys. A redemption with an order source ID is also
// indexed under its OrderKey.
func (co *Core) TracesOf(b []byte) (t journal.Traces, traces [2]uint64, err error) {
	t = journal.TracesOf(b)
	traces = [2]uint64{t.Receipt, t.Back}
	if t.Named != 0 {
		traces[1] = t.Named
	}
	if traces[1] != 0 {
		return t, traces, nil
	}
	var rec journal.Record
	if err := journal.DecodeRecord(b, &rec); err != nil {
		return t, traces, errors.Join(archive.ErrDamaged, err)
	}
	if source := rec.OrderNumber(); len(source) > 0 {
		own := journal.ReceiptTrace(journal.KindRedeem, rec.ID.Slot, uint64(rec.Ordinal), co.OrderKey(rec.Project, string(source)))
		if own != t.Receipt {
			traces[1] = own
		}
	}
	return t, traces, nil
}
