package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Customer creates or updates the customer identified by Source, or by ID if Source is zero.
// Profile is encrypted with DataKey, so erasure only has to destroy the key.
type Customer struct {
	Project uint32
	Source  coupon.Hash // keyed hash of the source id; slot included
	ID      coupon.ID
	Minted  bool // Source is not a source ID
	Email   bool // with Minted: Source hashes an email address
	// Fresh makes the reply Reevaluate if Source already exists, to prevent a lost update.
	Fresh   bool
	Profile []byte
	DataKey [tables.DataKeyBytes]byte

	// Nameless marks a new anonymous customer with a random Source. Limit and holder checks treat
	// them as no customer.
	Nameless bool
	// Names are additional, unclaimed identifiers. For a new customer they require Fresh.
	Names []tables.Name
	// Merged lists customers to merge into this existing one. Profile already includes their data.
	// They must be guests unless Accounts is set.
	Merged   []journal.Merged
	Accounts bool
}

const (
	customerBodyMinted = 1 << 0
	customerBodyFresh  = 1 << 1
	// Added after the first format.
	customerBodyNameless = 1 << 2
	customerBodyAccounts = 1 << 3
	customerBodyNames    = 1 << 4 // identifiers and merged customers follow the profile
	customerBodyEmail    = 1 << 5
)

// AppendCustomer appends the body to dst.
func AppendCustomer(dst []byte, r *Customer) []byte {
	dst = binary.LittleEndian.AppendUint32(dst, r.Project)
	dst = codec.AppendHash(dst, r.Source)
	dst = binary.LittleEndian.AppendUint64(dst, codec.PackID(r.ID))
	more := len(r.Names)+len(r.Merged) > 0
	dst = append(dst, codec.BoolByte(r.Minted)|codec.BoolByte(r.Fresh)<<1|codec.BoolByte(r.Nameless)<<2|codec.BoolByte(r.Accounts)<<3|codec.BoolByte(more)<<4|
		codec.BoolByte(r.Email)<<5)
	dst = append(dst, r.DataKey[:]...)
	dst = codec.AppendBytes(dst, r.Profile)
	if !more {
		return dst
	}
	dst = binary.AppendUvarint(dst, uint64(len(r.Names)))
	for _, n := range r.Names {
		dst = append(codec.AppendHash(dst, n.Hash), byte(n.Kind))
	}
	dst = binary.AppendUvarint(dst, uint64(len(r.Merged)))
	for _, m := range r.Merged {
		dst = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint64(dst, codec.PackID(m.ID)), m.Version)
	}
	return dst
}

func readCustomer(c *codec.Cursor, r *Customer) {
	names, merged := r.Names[:0], r.Merged[:0]
	*r = Customer{Project: c.U32(), Source: c.Hash(), ID: c.ID()}
	flags := c.U8()
	r.Minted, r.Fresh = flags&customerBodyMinted != 0, flags&customerBodyFresh != 0
	r.Nameless, r.Accounts, r.Email = flags&customerBodyNameless != 0, flags&customerBodyAccounts != 0, flags&customerBodyEmail != 0
	copy(r.DataKey[:], c.Take(tables.DataKeyBytes))
	r.Profile = c.Bytes(tables.ProfileBytesMax)
	if flags&customerBodyNames != 0 {
		for range c.Count(namesPerCommandMax) {
			names = append(names, tables.Name{Hash: c.Hash(), Kind: tables.NameKind(c.U8())})
		}
		for range c.Count(namesPerCommandMax) {
			merged = append(merged, journal.Merged{ID: c.ID(), Version: c.U32()})
		}
	}
	r.Names, r.Merged = names, merged
	if flags >= customerBodyEmail<<1 || !r.validNames() {
		c.Fail("flags or names of a customer")
	}
}

// validNames reports whether the identifiers and merged IDs are unique and consistent with the
// flags.
func (r *Customer) validNames() bool {
	creates := !r.Source.IsZero()
	if r.Nameless && !creates || r.Email && !(creates && r.Minted) || len(r.Names) > 0 && creates && !r.Fresh || len(r.Merged) > 0 && creates {
		return false
	}
	for i, n := range r.Names {
		if n.Hash.IsZero() || n.Kind > tables.NameEmail || n.Hash == r.Source || slices.ContainsFunc(r.Names[:i], func(o tables.Name) bool { return o.Hash == n.Hash }) {
			return false
		}
	}
	for i, m := range r.Merged {
		if slices.ContainsFunc(r.Merged[:i], func(o journal.Merged) bool { return o.ID == m.ID }) {
			return false
		}
	}
	return true
}

func decodeCustomer(b []byte, r *Customer) error {
	c := codec.NewCursor(b)
	readCustomer(&c, r)
	return c.End()
}
