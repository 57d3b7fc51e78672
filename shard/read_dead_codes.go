package shard

import "github.com/scrip-engine/scrip/shard/tables"

// DeadCodes is the result of Shard.FindDead for one slot. Sizes are parts of the budget.
type DeadCodes struct {
	// Ordinals lists the codes that can be retired now, in order, and Bytes is their size.
	Ordinals []uint32
	Bytes    int64
	// RecordedBytes is the size of those that can be retired once their records are archived.
	RecordedBytes int64
}

// deadScanBatch is the number of ordinals scanned per lock acquisition.
const deadScanBatch = 1024

// FindDead scans the resident codes of a slot for those that isDead selects and that may be retired.
// lastChanged is the time of the code's creation, last update or deletion. isDead must not retain v or
// call the shard.
func (s *Shard) FindDead(slot uint16, isDead func(v *tables.CodeView, lastChanged int64) bool) (dead DeadCodes) {
	residence := newResidenceRules(s.tables)

	var recorded map[uint32]bool

	s.scanResident(slot, func(code tables.Code, v *tables.CodeView) {
		if !isDead(v, code.LastChanged()) || residence.mustStay(code, v) {
			return
		}

		if recorded == nil {
			recorded = residence.recordedCodes(slot)
		}

		if recorded[v.Ordinal] {
			dead.RecordedBytes += code.Cost()
			return
		}

		dead.Ordinals = append(dead.Ordinals, v.Ordinal)
		dead.Bytes += code.Cost()
	})

	return dead
}

// SparseCreationPages returns the pages of the creation log that are worth a TrimCreations, because most
// of their codes are retired.
func (s *Shard) SparseCreationPages() []uint32 {
	log := s.creationLog()
	return log.SparsePages()
}

// UnpackedIssuePages returns the range of the pages for PackIssues.
func (s *Shard) UnpackedIssuePages() (from, to uint32) {
	defer s.tables.ViewShared().Close()
	return s.tables.Codes.UnpackedIssuePages()
}

// RetiredRecordBytes returns the size of the records of KindRetire that are not archived yet.
func (s *Shard) RetiredRecordBytes() int64 { return s.tables.Budget.BatchBytes() }
