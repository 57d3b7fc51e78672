package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// PrefetchIndex prefetches the slot and index page for a later Look.
func (s *Shard) PrefetchIndex(h coupon.Hash) { s.tables.Codes.PrefetchIndex(h) }

// Prefetch prefetches the rows and texts of codes.
func (s *Shard) Prefetch(hashes []coupon.Hash) {
	for len(hashes) > 0 { // slices.Chunk would move the caller's buffer to the heap
		n := min(len(hashes), tables.PrefetchMax)
		s.tables.Codes.PrefetchLookups(hashes[:n])
		hashes = hashes[n:]
	}
}

// PrefetchOrder loads the entry that Paid will read into the CPU cache.
func (s *Shard) PrefetchOrder(project uint32, number []byte) {
	s.tables.Conflicts.PrefetchPaid(project, number)
}

// PrefetchNames loads the index entries that Named will read into the CPU cache.
func (s *Shard) PrefetchNames(names []tables.Name) {
	for depth := range tables.NameDepth {
		for _, name := range names {
			view := s.tables.ViewSlot(name.Hash.Slot())
			s.tables.Customers.PrefetchName(name.Hash, depth)
			view.Close()
		}
	}
}

// prefetcher loads the rows that a batch of redemptions will use into the CPU cache. It never affects
// results.
type prefetcher struct {
	tables *tables.Set

	body     Redeem
	customer Customer
}

func (p *prefetcher) prefetch(cmds [][]byte) {
	for _, cmd := range cmds {
		if code, ok := placeOfRedeem(cmd); ok {
			p.tables.PrefetchSlot(code.Slot)
		}
	}

	for _, cmd := range cmds {
		if code, ok := placeOfRedeem(cmd); ok {
			p.tables.PrefetchRedemption(code, codec.HashAt(cmd[headerKeyAt:]))
		}
	}

	p.prefetchCheckouts(cmds)
}

// prefetchCheckouts prepares for the orders and customers of redemptions. Each name of a new customer
// is looked up in a different slot, which then gets a row.
func (p *prefetcher) prefetchCheckouts(cmds [][]byte) {
	type firstUse struct {
		code journal.CodePlace
		slot uint16 // of the customer
	}

	names := make([]coupon.Hash, 0, 2*tables.PrefetchMax)
	firstUses := make([]firstUse, 0, tables.PrefetchMax)

	for _, cmd := range cmds {
		code, ok := placeOfRedeem(cmd)
		if !ok {
			continue
		}

		creates, err := p.read(cmd)
		if err != nil {
			continue // apply reports it
		}

		if number := journal.DetailOf(p.body.Details, journal.TagOrderSource); number != nil {
			p.tables.PrefetchOrder(code, p.body.Project, number)
		}

		if !creates {
			p.tables.PrefetchUse(code, p.body.Customer)
			continue
		}

		firstUses = append(firstUses, firstUse{code, p.customer.Source.Slot()})
		names = append(names, p.customer.Source)

		if len(p.customer.Names) > 0 {
			names = append(names, p.customer.Names[0].Hash)
		}
	}

	p.tables.PrefetchNewNames(names)

	for _, use := range firstUses {
		p.tables.PrefetchFirstUse(use.code, use.slot)
	}
}

// read decodes a Redeem without its lines, and reports whether it creates a customer.
func (p *prefetcher) read(cmd []byte) (creates bool, err error) {
	body := cmd[HeaderBytes:]

	hasTrailer := carriesCodes(cmd) || flagsOf(cmd)&FlagKeyCheck != 0
	if hasTrailer {
		if body, err = bodyBeforeTrailers(cmd); err != nil {
			return false, err
		}
	}

	return readRedeem(body, &p.body, &p.customer, false)
}

func bodyBeforeTrailers(cmd []byte) (body []byte, err error) {
	if carriesCodes(cmd) {
		if cmd, _, err = cutCarriedCodes(cmd); err != nil {
			return nil, err
		}
	}

	body, _, err = decodeCommand(cmd, new(Header))

	return body, err
}

// placeOfRedeem extracts the code's location from a Redeem without decoding it.
func placeOfRedeem(cmd []byte) (code journal.CodePlace, ok bool) {
	le := binary.LittleEndian
	if len(cmd) < HeaderBytes+5 || layoutOf(cmd) != CommandVersion || journal.Kind(le.Uint16(cmd[2:])) != journal.KindRedeem {
		return code, false
	}

	code = journal.CodePlace{Slot: le.Uint16(cmd[6:]), Ordinal: le.Uint32(cmd[HeaderBytes+1:])}

	return code, code.Slot < coupon.Slots
}
