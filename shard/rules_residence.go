package shard

import (
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// residenceRules decides which codes cannot be retired (S18). It has no state of its own, so readers use
// it too, within a view.
type residenceRules struct {
	journal      *tables.Journal
	reservations *tables.Reservations
}

// mustStay reports whether a code is reserved, or is a card that holds points or money.
func (rs *residenceRules) mustStay(code tables.Code, v *tables.CodeView) bool {
	funds := code.Funds()
	hasValue := funds.Balance != 0 || funds.Debt != 0 || len(funds.Lots) > 0 || len(funds.Pending) > 0

	return hasValue || v.InPoints() || rs.reservations.Uses(code.Place()) > 0
}

// recordedCodes returns the ordinals of a slot that have an unarchived record. Receipts are found
// through the rows of those codes.
func (rs *residenceRules) recordedCodes(slot uint16) map[uint32]bool {
	ordinals := map[uint32]bool{}

	for f := range rs.journal.SlotRecords(slot, 0) {
		switch f.Kind() {
		case journal.KindCreate, journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindRedeem, journal.KindOrder, journal.KindRollback, journal.KindBalance, journal.KindExpire, journal.KindPending:
			ordinals[f.Ordinal()] = true
		}
	}

	return ordinals
}
