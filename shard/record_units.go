package shard

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/coupon"
)

// AppendUnits appends TagUnits to the details of a redemption or of a return's rollback.
func AppendUnits(details []byte, units int64) []byte {
	return AppendDetail(details, TagUnits, binary.AppendUvarint(nil, uint64(units)))
}

// Units returns the value of TagUnits, and whether r has it.
func (r *Record) Units() (int64, bool) { return unitsOf(r.Details) }

func unitsOf(details []byte) (int64, bool) {
	units, n := binary.Uvarint(DetailOf(details, TagUnits))
	return int64(min(units, coupon.AmountMax)), n > 0
}

// setUnits computes the units that q releases. newest is the redemption's latest rollback, or nil.
func (rf *refund) setUnits(q *Rollback, newest encodedRecord) {
	held, counted := rf.red.Units()
	if !counted {
		return
	}
	var rollback Record
	if newest != nil && DecodeRecord(newest, &rollback) == nil {
		held, _ = rollback.Units()
	}
	retained, _ := unitsOf(q.Details)
	rf.units = max(held-retained, 0)
}
