package retired

import (
	"encoding/binary"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// A slot's chain has the number of the slot.
const (
	// CreationChain holds the pages of the creation log.
	CreationChain = coupon.Slots
	// Chains is the number of chains.
	Chains = 2*coupon.Slots + 1
)

// PublicationChain returns the chain of the publications whose names are in a slot. It needs format 9.
func PublicationChain(slot uint16) uint16 { return CreationChain + 1 + slot }

// SlotOf returns the slot of any chain but the CreationChain.
func SlotOf(chain uint16) uint16 { return chain % (CreationChain + 1) }

// Link identifies a batch and, through the digest, all earlier ones of its chain. It is zero for none.
type Link struct {
	Seq    uint64 // of its journal record
	Digest uint64
}

// LinkTo returns the link to an encoded batch in record seq.
func LinkTo(seq uint64, batch []byte) Link { return Link{Seq: seq, Digest: xxhash.Sum64(batch)} }

// Batch is the content of one journal record.
type Batch struct {
	Chain    uint16
	Previous Link
	// Content is a List, a CreationPage in the CreationChain, or Publications in a PublicationChain.
	Content []byte
}

// Append appends the encoded batch to dst.
func (b *Batch) Append(dst []byte) []byte {
	dst = binary.LittleEndian.AppendUint16(dst, b.Chain)
	dst = binary.LittleEndian.AppendUint64(dst, b.Previous.Seq)
	dst = binary.LittleEndian.AppendUint64(dst, b.Previous.Digest)

	return append(dst, b.Content...)
}

// DecodeBatch reverses Batch.Append. The content aliases encoded.
func DecodeBatch(encoded []byte) (b Batch, ok bool) {
	r := binread.New(encoded)
	b = Batch{Chain: r.U16(), Previous: Link{Seq: r.U64(), Digest: r.U64()}, Content: r.Rest()}

	return b, r.Ok() && b.Chain < Chains
}

// CreationPageCodes is the number of codes in a page of the creation log.
const CreationPageCodes = 1024

// CreationPage is the number of a page, followed by the places of its codes. Each is a little-endian
// uint32.
type CreationPage []byte

// NewCreationPage returns the page with a number and encoded places.
func NewCreationPage(number uint32, places []byte) CreationPage {
	return append(binary.LittleEndian.AppendUint32(nil, number), places...)
}

// IsValid reports whether the page is complete.
func (p CreationPage) IsValid() bool { return len(p) == 4*(1+CreationPageCodes) }

// Number returns the position of the page in the log.
func (p CreationPage) Number() uint32 { return binary.LittleEndian.Uint32(p) }

// Place returns the place of the code with a position in the log, which must be in this page.
func (p CreationPage) Place(position uint32) uint32 {
	return binary.LittleEndian.Uint32(p[4*(1+position%CreationPageCodes):])
}
