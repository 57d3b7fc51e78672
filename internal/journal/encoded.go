package journal

import (
	"bytes"
	"encoding/binary"
	"math/bits"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Encoded reads fields of a record without decoding all of it.
type Encoded []byte

func (f Encoded) ReversalKind() Kind {
	if f.Kind() != KindOrderRollback {
		return f.Kind()
	}

	var rec Record
	if DecodeRecord(f, &rec) != nil {
		return f.Kind()
	}

	return rec.ReversalKind()
}

// CopyTo decodes f into rec without aliasing the journal. It returns false if f is nil.
func (f Encoded) CopyTo(rec *Record) bool {
	if f == nil || DecodeRecord(f, rec) != nil {
		return false
	}
	rec.Details = bytes.Clone(rec.Details)
	return true
}

func (f Encoded) Kind() Kind       { return Kind(f[5]) }
func (f Encoded) Flags() uint16    { return binary.LittleEndian.Uint16(f[6:]) }
func (f Encoded) Seq() uint64      { return binary.LittleEndian.Uint64(f[8:]) }
func (f Encoded) ID() coupon.ID    { return codec.UnpackID(binary.LittleEndian.Uint64(f[16:])) }
func (f Encoded) Stamp() int64     { return int64(binary.LittleEndian.Uint64(f[24:])) }
func (f Encoded) Key() coupon.Hash { return codec.HashAt(f[32:]) }
func (f Encoded) Fingerprint() (v uint8, fp uint64) {
	return f[48], binary.LittleEndian.Uint64(f[49:])
}

// Anchor returns the scope of the record's key: the target of a reversal, otherwise the code.
// Customer commands hash their identifier into the key instead, so that retries find the receipt
// after erasure.
func (f Encoded) Anchor() uint64 {
	switch f.Kind() {
	case KindCustomer, KindForget:
		return 0
	case KindCreate:
		return CreationAnchor
	}
	c := codec.NewCursor(f[HeaderBytes:])
	ordinal := readOrdinal(&c)
	if f.Kind() != KindRollback && f.Kind() != KindOrderRollback && f.Kind() != KindReturn {
		return ordinal
	}
	c.Uvarint() // customer
	c.Uvarint() // actor
	c.Uvarint() // currency
	return c.Uvarint()
}

func (f Encoded) Ordinal() uint32 {
	c := codec.NewCursor(f[HeaderBytes:])
	return uint32(readOrdinal(&c))
}

func (f Encoded) Applied() int64 {
	c := codec.NewCursor(f[HeaderBytes:])
	for range 8 { // up to the reference
		c.Uvarint()
	}
	c.Varint() // order
	c.Varint() // discount
	return c.Varint()
}

// Named returns the record's Order.Name, or 0.
func (f Encoded) Named() uint64 {
	if f.Kind() != KindOrder {
		return 0 // fast path
	}
	return f.nameInDetails()
}

func (f Encoded) nameInDetails() uint64 {
	var rec Record
	if DecodeRecord(f, &rec) != nil {
		return 0
	}
	if b := DetailOf(rec.Details, TagNamed); len(b) == 8 {
		return binary.LittleEndian.Uint64(b)
	}
	return 0
}

// AnchoredAt reports whether the record's key belongs to an anchor.
func (f Encoded) AnchoredAt(anchor uint64) bool {
	if anchor&NameBit != 0 {
		return f.Named() == anchor
	}
	return f.Anchor() == anchor
}

func readOrdinal(c *codec.Cursor) uint64 {
	c.Uvarint() // catalog index
	c.Uvarint() // project
	c.Uvarint() // campaign
	return c.Uvarint()
}

// ChainDigest extends the running digest by one record.
func ChainDigest(chain uint64, rec []byte) uint64 {
	return bits.RotateLeft64(chain, 29)*0x9e3779b97f4a7c15 ^ xxhash.Sum64(rec)
}
