package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// RetireCodesMax limits one Retire to under a millisecond of Apply.
const RetireCodesMax = 1024

// Retire moves codes of Header.Slot from memory to the journal, with their counters. That changes no
// result, so the proposer is free to choose them. Codes that cannot be retired are skipped, as are those
// that exceed the size of a record. Reply.Uses is the number retired. It needs format 8.
//
// With KindRetirePublications, it moves the rows of Shard.FindDeadPublications instead, and skips those whose
// code is not retired. That needs format 9.
type Retire struct {
	Ordinals []uint32 // ascending

	// KeepsGroupings lets a checkout find the codes without their separators, also after a restore. It needs format 9.
	KeepsGroupings bool
}

func (r *Retire) fields(c *codec.Coder) *codec.Coder {
	codec.Length(c, &r.Ordinals, RetireCodesMax)

	for i := range r.Ordinals {
		c.U32(&r.Ordinals[i])
		c.Check(i == 0 || r.Ordinals[i-1] < r.Ordinals[i], "order of codes")
	}

	if c.More(r.KeepsGroupings) {
		c.Bool(&r.KeepsGroupings)
		c.Check(r.KeepsGroupings, "flag of groupings")
	}

	return c
}

// AppendRetire appends the body to dst.
func AppendRetire(dst []byte, r *Retire) []byte {
	return r.fields(codec.NewEncoder(slices.Grow(dst, 4*len(r.Ordinals)))).Out
}

// TrimCreations moves a full page of the creation log from memory to the journal; see
// Shard.SparseCreationPages. It is idempotent, and needs format 8.
type TrimCreations struct{ Page uint32 }

func (r *TrimCreations) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Page)
	return c
}

// AppendTrimCreations appends the body to dst.
func AppendTrimCreations(dst []byte, r *TrimCreations) []byte {
	return r.fields(codec.NewEncoder(dst)).Out
}

// PackIssues compresses a page of issues, if it is the first of Shard.UnpackedIssuePages. It changes no
// result, writes no record, and needs format 9.
type PackIssues struct{ Page uint32 }

func (r *PackIssues) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Page)
	return c
}

// AppendPackIssues appends the body to dst.
func AppendPackIssues(dst []byte, r *PackIssues) []byte {
	return r.fields(codec.NewEncoder(dst)).Out
}
