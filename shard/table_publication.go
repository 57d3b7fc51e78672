package shard

import "github.com/scrip-engine/scrip/coupon"

// Publications are indexed in the meter table, by source ID and by customer and campaign. The
// entries outlive the in-memory record and last until the campaign ends.
//
// Their used field holds the record ID, and until encodes the campaign and code location. Repeated
// requests thus need no record, and deleting or reassigning the code invalidates the entry.

type publication struct {
	id   coupon.ID // of the record
	code CodePlace // the first code, or the one looked up
}

// publicationBits is the position of the code's location in a meter's until field.
const publicationBits = 20

// publicationsMax bounds the indexed codes per customer and campaign.
const publicationsMax = 64

// publicationName returns the key of a customer's n-th code in a scope, from 0. It is in the
// customer's slot.
func publicationName(of uint64, customer coupon.ID, n int) coupon.Hash {
	id := packID(customer)
	return coupon.Hash{Hi: seqHash(of ^ seqHash(id)), Lo: seqHash(id^seqHash(^of)) + uint64(n)}.In(customer.Slot)
}

// scope identifies the campaign or the standalone code.
func (q *Publish) scope() uint64 {
	if q.Campaign == 0 && len(q.Codes) > 0 {
		return 1<<32 | uint64(q.Codes[0].pack())
	}
	return uint64(q.Campaign)
}

// publication looks up an index entry. It requires the Apply goroutine or the stripe.
func (s *Shard) publication(name coupon.Hash) (publication, bool) {
	row, _ := s.meter(name)
	if row == nil {
		return publication{}, false
	}
	slot, ordinal := unpackPlace(uint32(uint64(AlwaysUntil-row.until()) >> publicationBits))
	return publication{unpackID(uint64(row.used())), CodePlace{slot, ordinal}}, true
}

// indexPublication sets an index entry. The stripe must be held.
func (s *Shard) indexPublication(name coupon.Hash, campaign uint32, p publication) {
	used, until := int64(packID(p.id)), campaignLifetime(campaign)-int64(p.code.pack())<<publicationBits
	row, ordinal := s.meter(name)
	if row == nil {
		s.addMeter(name, used, until)
		return
	}
	s.saveUndo(name.Slot(), tableMeters, ordinal, row)
	row.set(name, used, until)
}
