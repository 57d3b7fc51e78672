package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Command flags.
const (
	// FlagMinted marks a key generated at ingress, so that a command with an unknown outcome can be
	// proposed again. It is retained only for coupon.MintedKeyMillis.
	FlagMinted = journal.RecordMinted
	// FlagDerived marks a key derived from the request body. A full rollback releases it (P3).
	FlagDerived = journal.RecordDerived
	// FlagOnce, with FlagOrder, deduplicates by order under any key. Cards are exempt.
	FlagOnce uint16 = 1 << 2
	// FlagPaid makes the reply Reevaluate if the order may have been redeemed on or updated after
	// Header.Seen.
	FlagPaid uint16 = 1 << 3
	// FlagWhole marks a return that spans several redemption requests for one order, one of which
	// is the parent. The reply is LookAgain if a redemption or rollback may have followed
	// Header.Seen.
	FlagWhole uint16 = 1 << 4
	// FlagKeyCheck marks a command that ends in a key check; see WithKeyCheck.
	FlagKeyCheck uint16 = 1 << 5
	// FlagCustomerGuard makes the reply to a redemption or reservation Reevaluate if its customer
	// has been erased.
	FlagCustomerGuard uint16 = 1 << 6
	// FlagOrderGuard makes a change, update, return or rollback of an order conditional: it is not
	// applied if a conflicting operation on the order follows the record Seen.
	FlagOrderGuard uint16 = 1 << 7
	// FlagIssued adds issued gift card totals to an import record. Older commands lack it and
	// replay unchanged (S1).
	FlagIssued uint16 = 1 << 8
	// FlagUnread marks an import chunk sent before the previous reply was read. It applies only if
	// that chunk had no failures, since only the newest chunk's failures can be replayed.
	FlagUnread uint16 = 1 << 9
	// FlagOrder indexes a redemption by its order source ID. With FlagDerived, a code is redeemed
	// at most once per order.
	FlagOrder = journal.RecordOrder
	// FlagNeeds sets Facts.Needs. Older commands lack it and replay unchanged (S1).
	FlagNeeds uint16 = 1 << 10
	// FlagShown records in a rollback whether the code was disabled or deleted. Older commands lack
	// it and replay unchanged (S1).
	FlagShown = journal.RecordShown
	// FlagFree allows immediate reuse of the text of a deleted, unused code. Without it the text is
	// blocked for a day (S1).
	FlagFree uint16 = 1 << 14
	// FlagPast makes the reply Reevaluate if the customer's order history may have changed after
	// Header.Seen. For a balance change with TagEarned it guards the card's earnings instead, and
	// the reply is LookAgain.
	FlagPast uint16 = 1 << 13
	// FlagForeign marks an order that is not in the project's currency. Its amounts are excluded
	// from totals and budgets.
	FlagForeign = journal.RecordForeign
)

// The format of a command header; see Header.
const (
	EntryFormat    = 1
	CommandVersion = 1
	HeaderBytes    = 89
	// versionWithLocation is the command version whose header is followed by a Spot.
	versionWithLocation = 2
	// versionAfterBarrier is added to the command version for Header.AfterBarrier, since no flag is free.
	versionAfterBarrier = 1 << 7
	// versionHistoryMayGrow is added likewise for Header.HistoryMayGrow.
	versionHistoryMayGrow = 1 << 2
	// versionCarriesCodes is added likewise by Shard.WithRetired.
	versionCarriesCodes = 1 << 3
)

// Header opens every command. On the wire it is little-endian and fixed:
//
//	 0 entry format u8     1 command version u8    2 kind u16     4 flags u16
//	 6 slot u16            8 slot-map epoch u32   12 not_after i64 ms
//	20 catalog index u64  28 valid from i64 ms    36 valid until i64 ms
//	44 basis version u32  48 basis mask u32       52 key hash 16 bytes
//	68 fingerprint version u8   69 fingerprint u64   77 actor u32   81 seen u64
//	89 branch u32  93 till u32, only in command version 2
type Header struct {
	Kind  journal.Kind
	Flags uint16
	// Slot is the slot of the command's subject. Its owner applies the command.
	Slot  uint16
	Epoch uint32 // of the slot map by which it was routed
	// NotAfter is the deadline in replicated Unix milliseconds. After it, an unknown outcome can be
	// resolved (P5).
	NotAfter int64
	// CatalogIndex is the catalog state that the command was evaluated at.
	CatalogIndex uint64
	// ValidFrom and ValidUntil bound the half-open interval of replicated time in which the
	// evaluation is valid.
	ValidFrom, ValidUntil int64
	// BasisVersion is the version of the record that was read, and BasisMask the
	// mutable fields of it that the evaluation used; 0 when it used none.
	BasisVersion, BasisMask uint32
	// Key is the keyed hash of (operation, idempotency key); zero for no key.
	Key                coupon.Hash
	FingerprintVersion uint8
	Fingerprint        uint64
	// Actor identifies the caller, usually by API key ordinal. It is opaque to the shard.
	Actor uint32
	// Seen is the last journal sequence when the proposer began its history lookup. If later
	// records have been archived, Apply returns LookAgain. See Archive.
	Seen uint64
	// Message is the queue message that wraps the command, or nil.
	Message *Message
	// At is the location where the command originated.
	At journal.Spot
	// AfterBarrier exempts the command from the soft fence: its evaluation saw every write that was
	// acknowledged before its request. It needs format 6.
	AfterBarrier bool
	// HistoryMayGrow narrows FlagPast to records that may reduce the customer's order history. It
	// needs format 7.
	HistoryMayGrow bool
}

// AppendHeader appends the encoded header to dst.
func AppendHeader(dst []byte, h *Header) []byte {
	if h.Message != nil {
		dst = h.Message.appendEnvelope(dst, h)
	}
	le := binary.LittleEndian
	version := byte(CommandVersion)
	if h.At.Branch != 0 {
		version = versionWithLocation
	}
	if h.AfterBarrier {
		version |= versionAfterBarrier
	}
	if h.HistoryMayGrow {
		version |= versionHistoryMayGrow
	}
	dst = append(dst, EntryFormat, version)
	dst = le.AppendUint16(dst, uint16(h.Kind))
	dst = le.AppendUint16(dst, h.Flags)
	dst = le.AppendUint16(dst, h.Slot)
	dst = le.AppendUint32(dst, h.Epoch)
	dst = le.AppendUint64(dst, uint64(h.NotAfter))
	dst = le.AppendUint64(dst, h.CatalogIndex)
	dst = le.AppendUint64(dst, uint64(h.ValidFrom))
	dst = le.AppendUint64(dst, uint64(h.ValidUntil))
	dst = le.AppendUint32(dst, h.BasisVersion)
	dst = le.AppendUint32(dst, h.BasisMask)
	dst = codec.AppendHash(dst, h.Key)
	dst = append(dst, h.FingerprintVersion)
	dst = le.AppendUint64(dst, h.Fingerprint)
	dst = le.AppendUint32(dst, h.Actor)
	if dst = le.AppendUint64(dst, h.Seen); h.At.Branch != 0 {
		return journal.AppendLocation(dst, h.At)
	}
	return dst
}

const headerKeyAt = 52

// layoutOf returns the version that determines the length of a command's header.
func layoutOf(cmd []byte) byte {
	return cmd[1] &^ (versionAfterBarrier | versionHistoryMayGrow | versionCarriesCodes)
}

// DecodeHeader decodes a header and returns the command body, which aliases b.
func DecodeHeader(b []byte, h *Header) (body []byte, err error) {
	if len(b) < HeaderBytes {
		return nil, fmt.Errorf("command of %d bytes: %w", len(b), codec.ErrFormat)
	}
	if b[0] != EntryFormat || layoutOf(b) != CommandVersion && layoutOf(b) != versionWithLocation {
		return nil, fmt.Errorf("command format %d version %d: %w", b[0], b[1], codec.ErrFormat)
	}
	le := binary.LittleEndian
	*h = Header{
		Kind:               journal.Kind(le.Uint16(b[2:])),
		Flags:              le.Uint16(b[4:]),
		Slot:               le.Uint16(b[6:]),
		Epoch:              le.Uint32(b[8:]),
		NotAfter:           int64(le.Uint64(b[12:])),
		CatalogIndex:       le.Uint64(b[20:]),
		ValidFrom:          int64(le.Uint64(b[28:])),
		ValidUntil:         int64(le.Uint64(b[36:])),
		BasisVersion:       le.Uint32(b[44:]),
		BasisMask:          le.Uint32(b[48:]),
		Key:                codec.HashAt(b[headerKeyAt:]),
		FingerprintVersion: b[68],
		Fingerprint:        le.Uint64(b[69:]),
		Actor:              le.Uint32(b[77:]),
		Seen:               le.Uint64(b[81:]),
		AfterBarrier:       b[1]&versionAfterBarrier != 0,
		HistoryMayGrow:     b[1]&versionHistoryMayGrow != 0,
	}
	if h.Slot >= coupon.Slots {
		return nil, fmt.Errorf("slot %d: %w", h.Slot, codec.ErrFormat)
	}
	if body = b[HeaderBytes:]; layoutOf(b) == CommandVersion {
		return body, nil
	}
	if len(body) < journal.LocationBytes || journal.DecodeLocation(body).Branch == 0 {
		return nil, fmt.Errorf("spot of a command: %w", codec.ErrFormat)
	}
	h.At = journal.DecodeLocation(body)
	return body[journal.LocationBytes:], nil
}
