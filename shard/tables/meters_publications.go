package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Publications are indexed in the meter table, by source ID and by customer and campaign. The
// entries outlive the in-memory record and stay in memory until their code is retired or the
// campaign ends.
//
// Their used field holds the record ID, and until encodes the campaign and code location. Repeated
// requests thus need no record, and deleting or reassigning the code invalidates the entry.

// Publication is an entry of that index.
type Publication struct {
	ID   coupon.ID         // of the record
	Code journal.CodePlace // the first code, or the one looked up
}

// publicationBits is the position of the code's location in a meter's until field.
const publicationBits = 20

// Publication looks up a resident entry.
func (t *Meters) Publication(name coupon.Hash) (Publication, bool) {
	row, _ := t.find(name)
	if row == nil {
		return Publication{}, false
	}

	place := uint32(uint64(AlwaysUntil-row.until()) >> publicationBits)

	return Publication{ID: codec.UnpackID(uint64(row.used())), Code: journal.Unpack(place)}, true
}

// SetPublication stores an index entry.
func (t *Meters) SetPublication(name coupon.Hash, campaign uint32, p Publication) {
	used := int64(codec.PackID(p.ID))
	until := CampaignLifetime(campaign) - int64(journal.Pack(p.Code))<<publicationBits

	if row, ordinal := t.find(name); row != nil {
		t.edit(name.Slot(), ordinal).set(name, used, until)
	} else {
		t.add(name, used, until)
	}
}
