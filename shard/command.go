package shard

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
)

// Kind says what a command does. The numbers are in the log for ever.
type Kind uint16

const (
	KindRedeem        Kind = 1
	KindRollback      Kind = 2
	KindCreate        Kind = 3 // one code
	KindImport        Kind = 4 // one chunk of a job's codes
	KindEnable        Kind = 5 // switch one code on or off
	KindUpdate        Kind = 6 // dates, holder, metadata of one code
	KindDelete        Kind = 7 // one code
	KindBalance       Kind = 8 // add to or remove from a gift or loyalty card
	KindFence         Kind = 9 // raise the fence of a campaign or a project
	KindCustomer      Kind = 10
	KindForget        Kind = 11 // delete a customer and the key of its data
	KindCampaign      Kind = 12 // a campaign begins in this shard, or ends
	KindSettings      Kind = 13 // the budget, or the generation of ids
	KindClaim         Kind = 14 // bind a key to a request
	KindArchive       Kind = 15 // let old records of the journal go
	KindOrder         Kind = 16 // redeem or reserve the codes of one order, all or none
	KindRelease       Kind = 17 // let go what a session reserved
	KindOrderRollback Kind = 18 // undo an order: give back all that its codes redeemed
	KindReturn        Kind = 19 // goods of an order come back: give back what the codes took for them
	KindPublish       Kind = 22 // codes become a customer's
	KindSale          Kind = 20 // an order of the shop, as it is from now on
	KindHappening     Kind = 21 // something else that a customer did: a custom event
	KindExpire        Kind = 24 // points of a card have ended
	KindPending       Kind = 25 // points that come later
	KindWithdraw      Kind = 26 // take codes out of use that are to be deleted, or give them back
	KindReplace       Kind = 27 // an order redeems anew, in the place of what it has redeemed
	KindPast          Kind = 28 // a redemption from before the shop moved here; its record is a KindRedeem
	KindMessage       Kind = 29 // a command that came from a queue, with what it is known by
	KindTransfer      Kind = 30 // points move between two cards of one customer, or money to a card that replaces another; its records are two KindBalance
	KindTryPIN        Kind = 31 // somebody gives the PIN of a card
	KindTakeOver      Kind = 32 // a session gets what other sessions of its customer have reserved
)

// String is the kind's name in logs and events; unique and never changed.
func (k Kind) String() string {
	if int(k) < len(kindNames) && kindNames[k] != "" {
		return kindNames[k]
	}
	return "kind_" + strconv.Itoa(int(k))
}

var kindNames = [...]string{
	KindRedeem: "redeem", KindRollback: "rollback", KindCreate: "create", KindImport: "import",
	KindEnable: "enable", KindUpdate: "update", KindDelete: "delete", KindBalance: "balance",
	KindFence: "fence", KindCustomer: "customer", KindForget: "forget", KindCampaign: "campaign",
	KindSettings: "tune", KindClaim: "claim", KindArchive: "seal",
	// The next two are older than their names in Go.
	KindOrder: "order", KindRelease: "release", KindOrderRollback: "return", KindReturn: "goods",
	KindPublish: "publish",
	KindSale:    "sale", KindHappening: "happening", KindExpire: "expire", KindPending: "pending",
	KindWithdraw: "withdraw", KindReplace: "replace", KindPast: "past", KindMessage: "message", KindTransfer: "transfer",
	KindTryPIN: "try_pin", KindTakeOver: "take_over",
}

// Command flags.
const (
	// FlagMinted: the key was made at ingress, since the client gave none. It
	// exists so that an ambiguous entry may be proposed again under the same
	// identity, and is remembered for MintedKeyMillis only.
	FlagMinted uint16 = 1 << 0
	// FlagDerived: the key came from the body; a full rollback releases it (P3).
	FlagDerived uint16 = 1 << 1
	// FlagOnce: with FlagOrder, what FlagDerived says of the order holds under whatever key, but for cards.
	FlagOnce uint16 = 1 << 2
	// FlagPaid: what is redeemed rests on what was redeemed on the order, and said of it, up to the record Seen. If
	// there may be more by now, the answer is Reevaluate; see table_paid.go.
	FlagPaid uint16 = 1 << 3
	// FlagWhole: the goods that come back were redeemed on by several requests, and each of those gives
	// back its part. That rests on what the order was up to the record Seen: if there may be more by now,
	// or something was given back since, the answer is LookAgain. The parent is one of the redemptions.
	FlagWhole uint16 = 1 << 4
	// FlagKeyCheck marks a command that ends in a key check; see WithKeyCheck.
	FlagKeyCheck uint16 = 1 << 5
	// FlagOrderGuard makes a change, update, return or rollback of an order conditional: it is not
	// applied if a conflicting operation on the order follows the record Seen.
	FlagOrderGuard uint16 = 1 << 7
	// FlagIssued: the record of an import chunk says what its gift cards were issued
	// with. Commands from before there was such a field leave the record that they
	// always left (S1).
	FlagIssued uint16 = 1 << 8
	// FlagUnread: who sent this import chunk has not read the answer to the one before.
	// It is applied only if all rows of that one were issued: the shard remembers the
	// rows that failed of its newest chunk alone, and would forget them unread.
	FlagUnread uint16 = 1 << 9
	// FlagOrder: the redemption is remembered by the shop's number of its order, in its
	// details, as long as it is kept. With FlagDerived it is made only if the code is not
	// redeemed for that order; see apply_redeem_once.go.
	FlagOrder uint16 = 1 << 11
	// FlagNeeds: of credits that were asked for by number, what the order does not need
	// stands in nobody's way; see Facts.Needs. Commands from before there was such a flag
	// are decided as they always were (S1).
	FlagNeeds uint16 = 1 << 10
	// FlagShown: the record of a rollback says how the code stood, switched off or deleted.
	// Commands from before there was such a flag leave the record that they always left (S1).
	FlagShown uint16 = 1 << 12
	// FlagFree: a deleted code that nobody has used makes way for this one at once. Commands from
	// before there was such a flag are refused for a day (S1).
	FlagFree uint16 = 1 << 14
	// FlagPast: the redemption rests on what its customer had ordered up to the record Seen. If
	// that may have changed since, the answer is Reevaluate; see table_newest.go. A change of a card
	// by an order (TagEarned) rests on what orders had earned on the card, and is answered LookAgain.
	FlagPast uint16 = 1 << 13
	// FlagForeign: the order that is redeemed on, or written down, is in another currency than the
	// project's. Its amounts are in no sum and no budget, which are in the project's.
	FlagForeign uint16 = 1 << 15
)

// The format of a command header; see Header.
const (
	EntryFormat    = 1
	CommandVersion = 1
	HeaderBytes    = 89
	// versionWithSpot is that of a command whose header has a Spot behind it.
	versionWithSpot = 2
)

// Always is a validity interval without end on either side.
const (
	AlwaysFrom  = int64(math.MinInt64)
	AlwaysUntil = int64(math.MaxInt64)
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
	Kind  Kind
	Flags uint16
	// Slot is the slot of the code, redemption, customer or campaign that the
	// command is about; the slot whose owner must apply it.
	Slot  uint16
	Epoch uint32 // of the slot map by which it was routed
	// NotAfter bounds the time in which the command may take effect, so that an
	// unknown outcome becomes certain (P5). Unix milliseconds of replicated time.
	NotAfter int64
	// CatalogIndex is the catalog state that the command was evaluated at.
	CatalogIndex uint64
	// ValidFrom and ValidUntil are the interval [from, until) of replicated time
	// in which the evaluation holds.
	ValidFrom, ValidUntil int64
	// BasisVersion is the version of the record that was read, and BasisMask the
	// mutable fields of it that the evaluation used; 0 when it used none.
	BasisVersion, BasisMask uint32
	// Key is the keyed hash of (operation, idempotency key); zero for no key.
	Key                coupon.Hash
	FingerprintVersion uint8
	Fingerprint        uint64
	// Actor is who asked: the ordinal of a key in the catalog, or what the engine has for others. The shard
	// only keeps it.
	Actor uint32
	// Seen is the newest journal record when the proposer began to look for what the
	// command brings along from the history, or found that it needs nothing from there.
	// What was archived behind it may hold more: Apply answers LookAgain. See Archive.
	Seen uint64
	// Message is the one that the command carries out; nil for a command that came from no queue. It stands around the header.
	Message *Message
	// At is where the command was given.
	At Spot
}

// ErrFormat is wrapped by every error about bytes that are not a command,
// record or snapshot of a known format. In a committed entry it stops the group.
var ErrFormat = errors.New("unknown or damaged format")

// AppendHeader appends the encoded header to dst.
func AppendHeader(dst []byte, h *Header) []byte {
	if h.Message != nil {
		dst = h.Message.appendAround(dst, h)
	}
	le := binary.LittleEndian
	version := byte(CommandVersion)
	if h.At.Branch != 0 {
		version = versionWithSpot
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
	dst = appendHash(dst, h.Key)
	dst = append(dst, h.FingerprintVersion)
	dst = le.AppendUint64(dst, h.Fingerprint)
	dst = le.AppendUint32(dst, h.Actor)
	if dst = le.AppendUint64(dst, h.Seen); version == versionWithSpot {
		return h.At.appendTo(dst)
	}
	return dst
}

// headerKeyAt is where the key lies in a header.
const headerKeyAt = 52

// DecodeHeader reads a header and returns the body behind it, which aliases b.
func DecodeHeader(b []byte, h *Header) (body []byte, err error) {
	if len(b) < HeaderBytes {
		return nil, fmt.Errorf("command of %d bytes: %w", len(b), ErrFormat)
	}
	if b[0] != EntryFormat || b[1] != CommandVersion && b[1] != versionWithSpot {
		return nil, fmt.Errorf("command format %d version %d: %w", b[0], b[1], ErrFormat)
	}
	le := binary.LittleEndian
	*h = Header{
		Kind:               Kind(le.Uint16(b[2:])),
		Flags:              le.Uint16(b[4:]),
		Slot:               le.Uint16(b[6:]),
		Epoch:              le.Uint32(b[8:]),
		NotAfter:           int64(le.Uint64(b[12:])),
		CatalogIndex:       le.Uint64(b[20:]),
		ValidFrom:          int64(le.Uint64(b[28:])),
		ValidUntil:         int64(le.Uint64(b[36:])),
		BasisVersion:       le.Uint32(b[44:]),
		BasisMask:          le.Uint32(b[48:]),
		Key:                hashAt(b[headerKeyAt:]),
		FingerprintVersion: b[68],
		Fingerprint:        le.Uint64(b[69:]),
		Actor:              le.Uint32(b[77:]),
		Seen:               le.Uint64(b[81:]),
	}
	if h.Slot >= coupon.Slots {
		return nil, fmt.Errorf("slot %d: %w", h.Slot, ErrFormat)
	}
	if body = b[HeaderBytes:]; b[1] == CommandVersion {
		return body, nil
	}
	if len(body) < spotBytes || spotAt(body).Branch == 0 {
		return nil, fmt.Errorf("spot of a command: %w", ErrFormat)
	}
	h.At = spotAt(body)
	return body[spotBytes:], nil
}

func appendHash(dst []byte, h coupon.Hash) []byte {
	dst = binary.BigEndian.AppendUint64(dst, h.Hi)
	return binary.BigEndian.AppendUint64(dst, h.Lo)
}

func hashAt(b []byte) coupon.Hash {
	return coupon.Hash{Hi: binary.BigEndian.Uint64(b), Lo: binary.BigEndian.Uint64(b[8:])}
}
