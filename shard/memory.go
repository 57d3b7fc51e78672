package shard

import "github.com/scrip-engine/scrip/coupon"

// Memory describes a shard's memory usage. Sizes are in bytes.
type Memory struct {
	Logical int64 // equal on all replicas; limited by Budget
	Live    int64 // arena blocks in use
	Budget  int64
	Codes   uint32 // ever issued
	Records uint64 // in the journal
	Tables  Tables
}

// Tables holds table sizes, including unused chunk space. Extra blocks and profiles count their
// requested size.
type Tables struct {
	Codes  int64 // rows, texts, issues and the order of creation
	Extras int64
	// Deprecated: Use Extras.
	Sides     int64
	Customers int64 // rows and encrypted profiles
	Uses      int64 // per-customer uses and meters
	Journal   int64 // records and their lookup rows
	Indexes   int64 // pages, also those of the receipts
}

// Crowded reports whether fragmentation has pushed mapped memory far above the budget, or the
// system is out of memory. The node then rejects growth before proposing it.
func (s *Shard) Crowded() bool {
	return s.mapped.Load() > 2*s.budget.Load()+crowdedSlackBytes || s.starved()
}

// Memory returns totals as of the last entry, and table sizes. It scans all slots in under a
// millisecond; use it for metrics, not per request.
func (s *Shard) Memory() Memory {
	m := Memory{
		Logical: s.logicalSeen.Load(), Live: s.used.Load(), Budget: s.budget.Load(),
		Codes: s.Issued(), Records: s.LastSeq(),
	}
	t := &m.Tables
	t.Extras, t.Customers = s.extrasSeen.Load(), s.profilesSeen.Load()
	t.Sides = t.Extras
	for slot := range coupon.Slots {
		p := s.rlock(uint16(slot))
		s.slots[slot].measure(t)
		p.mu.RUnlock()
	}
	s.meta.RLock()
	t.Codes += s.issues.bytes(issueRowBytes) + s.order.bytes(orderRowBytes)
	s.meta.RUnlock()
	s.journal.mu.RLock()
	t.Journal += s.journal.rows.rows.bytes(journalRowBytes) + s.journal.bytes
	s.journal.mu.RUnlock()
	return m
}

func (t *slot) measure(m *Tables) {
	m.Codes += t.codes.bytes(codeRowBytes) + int64(len(t.text.chunks))*textChunkBytes
	m.Customers += t.customers.bytes(customerRowBytes) + t.names.bytes(nameRowBytes)
	m.Uses += t.uses.bytes(useRowBytes) + t.meters.bytes(meterRowBytes)
	m.Journal += t.events.rows.bytes(eventRowBytes)
	for _, x := range [...]*index{&t.codeIndex, &t.useIndex, &t.meterIndex, &t.customerIndex, &t.nameIndex, &t.receipts, &t.rollbacks} {
		m.Indexes += int64(x.bytes)
	}
}

func (t *rows) bytes(size int) int64 { return int64(len(t.chunks)) * rowsPerChunk * int64(size) }
