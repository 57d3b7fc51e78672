package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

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
	id := codec.PackID(customer)
	return coupon.Hash{Hi: codec.SeqHash(of ^ codec.SeqHash(id)), Lo: codec.SeqHash(id^codec.SeqHash(^of)) + uint64(n)}.In(customer.Slot)
}

// scope identifies the campaign or the standalone code.
func (q *Publish) scope() uint64 {
	if q.Campaign == 0 && len(q.Codes) > 0 {
		return 1<<32 | uint64(record.Pack(q.Codes[0]))
	}
	return uint64(q.Campaign)
}

// publication looks up an index entry. It requires the Apply goroutine or the stripe.
func (s *Shard) publication(name coupon.Hash) (publication, bool) {
	row, _ := s.meter(name)
	if row == nil {
		return publication{}, false
	}
	slot, ordinal := record.UnpackPlace(uint32(uint64(AlwaysUntil-row.until()) >> publicationBits))
	return publication{codec.UnpackID(uint64(row.used())), CodePlace{Slot: slot, Ordinal: ordinal}}, true
}

// indexPublication sets an index entry. The stripe must be held.
func (s *Shard) indexPublication(name coupon.Hash, campaign uint32, p publication) {
	used, until := int64(codec.PackID(p.id)), campaignLifetime(campaign)-int64(record.Pack(p.code))<<publicationBits
	row, ordinal := s.meter(name)
	if row == nil {
		s.addMeter(name, used, until)
		return
	}
	s.saveUndo(name.Slot(), tableMeters, ordinal, row)
	row.set(name, used, until)
}
