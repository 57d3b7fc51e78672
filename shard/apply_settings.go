package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// Settings changes parameters that affect Apply. They go through the log because every replica and
// replay must use the same values.
type Settings struct {
	// Budget limits the bytes of live records; 0 leaves it unchanged.
	Budget int64
	// Generation is embedded in new IDs; 0 leaves it unchanged. A restore changes it so that lost
	// IDs are never reused.
	Generation uint16
}

func (r *Settings) fields(c *codec.Coder) *codec.Coder {
	c.I64(&r.Budget)
	c.U16(&r.Generation)
	c.Check(r.Budget >= 0 && r.Budget <= BudgetBytesMax, "budget")
	return c
}

// AppendSettings appends the body to dst.
func AppendSettings(dst []byte, r *Settings) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// applySettings is idempotent and writes no record.
func (s *Shard) applySettings(_ *Header, body []byte, _ *Reply) error {
	var q Settings
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if q.Budget != 0 {
		s.budget.Store(q.Budget)
	}
	if q.Generation != 0 {
		s.generation.Store(uint32(q.Generation))
	}
	return nil
}

// nextID is the id of the n-th event of a slot, counted from 1.
func (s *Shard) nextID(slot uint16, n uint32) coupon.ID {
	return coupon.ID{Slot: slot, Seq: uint64(s.generation.Load())<<32 | uint64(n)}
}

// GenerationOf returns the generation in which id was assigned.
func GenerationOf(id coupon.ID) uint16 { return uint16(id.Seq >> 32) }

// Generation returns the generation of new IDs, which is 0 before the first restore.
func (s *Shard) Generation() uint16 { return uint16(s.generation.Load()) }

// CodeID returns the public ID of a code, including its generation, or zero if there is no such
// code.
func (s *Shard) CodeID(slot uint16, ordinal uint32) coupon.ID {
	if slot >= coupon.Slots {
		return coupon.ID{}
	}
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	row := s.codeRow(slot, ordinal)
	if row == nil {
		return coupon.ID{}
	}
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.issueAt(row.issue()).codeID(slot, ordinal)
}

func (b issueRow) codeID(slot uint16, ordinal uint32) coupon.ID {
	return coupon.ID{Slot: slot, Seq: uint64(b.generation())<<32 | uint64(ordinal+1)}
}
