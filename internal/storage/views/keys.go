package views

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Key layout. Numbers are big-endian; shard is a 16-bit index into Config.Sources.
//
//	01                                    version of the reports, number of shards
//	02 shard                              watermark
//	03 shard                              version of the index, up to indexOfDuplicates
//	03 shard 01                           version of the index, from indexOfReversals
//	10 shard list 00                      list head: length, marked count, newest runs
//	10 shard list 01 position48           chunk of runs starting at position
//	10 shard list 02 block48              mark bits for 512 positions
//	10 shard list 03 number48             marked count of 16,384 positions
//	10 shard list 04 number48             marked count of 524,288 positions
//	20 shard campaign32 slot16 ordinal32  disabled or assigned code, or deleted card
//	21 shard scope                        counts
//	22 shard scope minute32               counts for one minute
//	23 shard scope currency16 00          newest balance movements
//	23 shard scope currency16 01 stamp48  chunk of movements starting at stamp
//	24 shard order64                      rollback bitmap of a partly rolled back order
//	25 shard part8 block32                suffix index partition
//	26 shard project32 quarter32 branch32 till32 currency16 member32  15-minute takings
//	27 shard campaign32 currency16        results of a promotion
//	28 shard redemption64                 effect of returns on an active redemption's results
//	29 shard scope                        active requests of an unsettled order that has had several
//	2a shard scope                        duplicates in a customer's counts
//	2b shard scope order128               unsettled order on which a customer followed another
//	2c shard record64 kind8               newest rollback or return of a record
//	2d shard scope                        what an order's returns have taken off a customer's spend
//
// A list is a scope followed by a class byte. Scopes:
//
//	01 project32                        project
//	02 project32 campaign32             campaign; 0 for standalone codes
//	03 project32 slot16 ordinal32       code
//	04 project32 customer64             customer, with the slot in the high 16 bits
//	05 order128                         order: SHA-256 of project and name
//	06 project32 customer64 currency16  a customer's card payments; counts only
//
// A scope's first byte determines its length, so no key is a prefix of another list's keys.
const (
	keyMeta      = 0x01
	keyWatermark = 0x02
	keyStamp     = 0x03
	keyList      = 0x10
	keyCode      = 0x20
	keyCounts    = 0x21
	keyMinute    = 0x22
	keyFlow      = 0x23
	keyReturned  = 0x24
	keySuffix    = 0x25
	keyTakings   = 0x26
	keyResults   = 0x27
	keyItemsBack = 0x28

	keyRepeated   = 0x29
	keyDuplicates = 0x2a
	keyShared     = 0x2b
	keyReversal   = 0x2c
	keySpendBack  = 0x2d

	partHead  = 0x00
	partEntry = 0x01
	partBlock = 0x02
	partSuper = 0x03
	partTop   = 0x04
	partEnd   = 0x05

	scopeOfProject  = 0x01
	scopeOfCampaign = 0x02
	scopeOfCode     = 0x03
	scopeOfCustomer = 0x04
	scopeOfOrder    = 0x05
	scopeOfGifts    = 0x06
)

// class partitions records by kind, so that every useful union is an unfiltered merge.
type class byte

const (
	classSpend        class = 0 // redemptions of discounts
	classGiftSpend    class = 1 // redemptions of gift cards
	classRollback     class = 2 // rollbacks of discounts
	classGiftRollback class = 3 // rollbacks of gift cards
	classLedger       class = 4 // other entries of a card's ledger: issue, balance
	classOther        class = 5 // created, enabled, disabled, updated, deleted
	classCustomers    class = 6 // creations of customers
	classCodes        class = 7 // codes in creation order; for a holder, in assignment order

	classPublications class = 9
	classSales        class = 8  // each order once; in an order scope, every sale record
	classReferred     class = 10 // events of referred customers
	classElsewhere    class = 11 // a customer's redemptions on other customers' orders
	classEmpty        class = 12 // empty selections, which are orders but not redemptions
)

// keyBytesMax is the length of the longest cached keys: parts of an order's list.
const keyBytesMax = 3 + 1 + orderHashBytes + 1 + 1 + numberBytes

// orderHashBytes truncates SHA-256. Order IDs are untrusted, so the hash must resist collisions.
const orderHashBytes = 16

// scope identifies the owner of a list or count. It is comparable.
type scope struct {
	n uint8
	b [1 + orderHashBytes]byte
}

func newScope(kind byte, parts ...byte) (s scope) {
	s.b[0] = kind
	s.n = uint8(1 + copy(s.b[1:], parts))
	return s
}

func scopeBytes(kind byte) int {
	switch kind {
	case scopeOfProject:
		return 5
	case scopeOfCampaign:
		return 9
	case scopeOfCode:
		return 11
	case scopeOfCustomer:
		return 13
	case scopeOfGifts:
		return 15
	default:
		return 1 + orderHashBytes
	}
}

// isShortLived reports whether s is a code or order scope, most of which have one entry.
func (s *scope) isShortLived() bool { return s.b[0] == scopeOfCode || s.b[0] == scopeOfOrder }

func (s scope) bytes() []byte { return s.b[:s.n] }

func projectScope(project uint32) scope {
	var b [4]byte
	binary.BigEndian.PutUint32(b[:], project)
	return newScope(scopeOfProject, b[:]...)
}

func campaignScope(project, campaign uint32) scope {
	var b [8]byte
	binary.BigEndian.PutUint32(b[:], project)
	binary.BigEndian.PutUint32(b[4:], campaign)
	return newScope(scopeOfCampaign, b[:]...)
}

func codeScope(project uint32, p Place) scope {
	var b [10]byte
	binary.BigEndian.PutUint32(b[:], project)
	binary.BigEndian.PutUint16(b[4:], p.Slot)
	binary.BigEndian.PutUint32(b[6:], p.Ordinal)
	return newScope(scopeOfCode, b[:]...)
}

func giftScope(project uint32, id coupon.ID, currency uint16) scope {
	var b [14]byte
	binary.BigEndian.PutUint32(b[:], project)
	binary.BigEndian.PutUint64(b[4:], packID(id))
	binary.BigEndian.PutUint16(b[12:], currency)
	return newScope(scopeOfGifts, b[:]...)
}

func customerScope(project uint32, id coupon.ID) scope {
	var b [12]byte
	binary.BigEndian.PutUint32(b[:], project)
	binary.BigEndian.PutUint64(b[4:], packID(id))
	return newScope(scopeOfCustomer, b[:]...)
}

func orderScope(project uint32, source []byte) scope {
	var b [4]byte
	binary.BigEndian.PutUint32(b[:], project)
	var space [128]byte
	sum := sha256.Sum256(append(append(space[:0], b[:]...), source...))
	return newScope(scopeOfOrder, sum[:orderHashBytes]...)
}

// orderScopeCache holds the last result of orderScope. The records of a checkout are consecutive, and each
// needs it several times.
type orderScopeCache struct {
	project uint32
	source  []byte
	last    scope
}

func (c *orderScopeCache) scope(project uint32, source []byte) scope {
	if c.last.n == 0 || c.project != project || !bytes.Equal(c.source, source) {
		c.project, c.source = project, append(c.source[:0], source...)
		c.last = orderScope(project, source)
	}

	return c.last
}

// formerScope identifies the record, or stack of records, that had id before a restore.
func formerScope(project uint32, id coupon.ID) scope {
	return orderScope(project, binary.BigEndian.AppendUint64([]byte("\x00former\x00"), packID(id)))
}

// packID puts an id into one word, as the journal does.
func packID(id coupon.ID) uint64 { return uint64(id.Slot)<<48 | id.Seq }

func unpackID(v uint64) coupon.ID { return coupon.ID{Slot: uint16(v >> 48), Seq: v & (1<<48 - 1)} }

func metaKey() []byte { return []byte{keyMeta} }

func appendShard(dst []byte, kind byte, shard int) []byte {
	return binary.BigEndian.AppendUint16(append(dst, kind), uint16(shard))
}

func watermarkKey(shard int) []byte { return appendShard(nil, keyWatermark, shard) }

func indexStampKey(shard int) []byte { return appendShard(nil, keyStamp, shard) }

func laterIndexStampKey(shard int) []byte { return append(indexStampKey(shard), 0x01) }

// appendList appends a list's key prefix.
func appendList(dst []byte, shard int, s scope, c class) []byte {
	dst = appendShard(dst, keyList, shard)
	return append(append(dst, s.bytes()...), byte(c))
}

// appendAt appends a part and a 48-bit number to a prefix.
func appendAt(list []byte, part byte, n int64) []byte {
	return append(list, part, byte(n>>40), byte(n>>32), byte(n>>24), byte(n>>16), byte(n>>8), byte(n))
}

// numberBytes is the size of the number that appendAt writes.
const numberBytes = 6

// numberOf reads the number at the end of a key made by appendAt.
func numberOf(key []byte) int64 {
	b := key[len(key)-numberBytes:]
	return int64(b[0])<<40 | int64(b[1])<<32 | int64(b[2])<<24 | int64(b[3])<<16 | int64(b[4])<<8 | int64(b[5])
}

func appendCampaignCodes(dst []byte, shard int, campaign uint32) []byte {
	return binary.BigEndian.AppendUint32(appendShard(dst, keyCode, shard), campaign)
}

func appendCode(dst []byte, shard int, campaign uint32, p Place) []byte {
	dst = appendCampaignCodes(dst, shard, campaign)
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint16(dst, p.Slot), p.Ordinal)
}

func appendCounts(dst []byte, shard int, s scope) []byte {
	return append(appendShard(dst, keyCounts, shard), s.bytes()...)
}

func appendSpendBack(dst []byte, shard int, order scope) []byte {
	return append(appendShard(dst, keySpendBack, shard), order.bytes()...)
}

func appendMinute(dst []byte, shard int, s scope, minute uint32) []byte {
	dst = append(appendShard(dst, keyMinute, shard), s.bytes()...)
	return binary.BigEndian.AppendUint32(dst, minute)
}

// appendQuarter appends the key prefix of a quarter hour's takings.
func appendQuarter(dst []byte, shard int, project uint32, quarter int64) []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(appendShard(dst, keyTakings, shard), project), uint32(quarter))
}

// appendFlow appends a flow's key prefix.
func appendFlow(dst []byte, shard int, s scope, of fund) []byte {
	return binary.BigEndian.AppendUint16(append(appendShard(dst, keyFlow, shard), s.bytes()...), uint16(of))
}

func appendReturned(dst []byte, shard int, order coupon.ID) []byte {
	return binary.BigEndian.AppendUint64(appendShard(dst, keyReturned, shard), packID(order))
}

// appendResults appends the key prefix of a promotion's results.
func appendResults(dst []byte, shard int, campaign uint32) []byte {
	return binary.BigEndian.AppendUint32(appendShard(dst, keyResults, shard), campaign)
}

func appendReturnedItems(dst []byte, shard int, redemption coupon.ID) []byte {
	return binary.BigEndian.AppendUint64(appendShard(dst, keyItemsBack, shard), packID(redemption))
}

func appendRepeated(dst []byte, shard int, order scope) []byte {
	return append(appendShard(dst, keyRepeated, shard), order.bytes()...)
}

func appendDuplicates(dst []byte, shard int, customer scope) []byte {
	return append(appendShard(dst, keyDuplicates, shard), customer.bytes()...)
}

// appendShared appends the key prefix of a customer's shared orders.
func appendShared(dst []byte, shard int, customer scope) []byte {
	return append(appendShard(dst, keyShared, shard), customer.bytes()...)
}

// appendSuffix appends the key prefix of a suffix partition.
func appendSuffix(dst []byte, shard int, part byte) []byte {
	return append(appendShard(dst, keySuffix, shard), part)
}

// prefixEnd returns the exclusive upper bound of keys with prefix.
func prefixEnd(prefix []byte) []byte {
	end := append([]byte(nil), prefix...)
	for i := len(end) - 1; i >= 0; i-- {
		if end[i]++; end[i] != 0 {
			return end[:i+1]
		}
	}
	return nil
}
