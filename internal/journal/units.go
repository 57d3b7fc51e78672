package journal

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/money"
)

// AppendUnits appends TagUnits to the details of a redemption or of a return's rollback.
func AppendUnits(details []byte, units int64) []byte {
	return AppendDetail(details, TagUnits, binary.AppendUvarint(nil, uint64(units)))
}

// Units returns the value of TagUnits, and whether r has it.
func (r *Record) Units() (int64, bool) { return UnitsOf(r.Details) }

// UnitsOf returns the value of TagUnits, and whether details have it.
func UnitsOf(details []byte) (int64, bool) {
	units, n := binary.Uvarint(DetailOf(details, TagUnits))
	return int64(min(units, money.AmountMax)), n > 0
}
