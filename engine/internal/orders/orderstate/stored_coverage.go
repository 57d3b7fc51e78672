package orderstate

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
)

// The results of a promotion count the items that each redemption covers. A checkout has them at hand,
// whereas the views of every node would have to decode the order's lines (docs/adr/0092).

// AppendCoverage adds the discount.Step.Coverage of a redemption to its details, as two uvarints.
func AppendCoverage(details []byte, covered discount.Volume) []byte {
	value := make([]byte, 0, 2*binary.MaxVarintLen64)
	value = binary.AppendUvarint(value, uint64(covered.Units))
	value = binary.AppendUvarint(value, uint64(covered.Amount))

	return journal.AppendDetail(details, journal.TagCoverage, value)
}

// storedCoverage returns false for a redemption without a valid result of AppendCoverage.
func storedCoverage(redemption *journal.Record) (covered discount.Volume, isStored bool) {
	in := binread.New(journal.DetailOf(redemption.Details, journal.TagCoverage))
	covered = discount.Volume{Units: int64(in.Uvarint()), Amount: int64(in.Uvarint())}

	return covered, in.End() == ""
}
