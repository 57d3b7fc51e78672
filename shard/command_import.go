package shard

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Import issues one chunk of a job's codes. Chunks apply in order and at most once.
type Import struct {
	Project  uint32
	Campaign uint32
	Rules    coupon.CodeRules
	Job      uint64 // catalog index of the job
	Chunk    uint32 // from 1
	// OldestActive is the oldest unfinished job. Earlier jobs may be evicted from a full job table;
	// 0 allows no eviction.
	OldestActive uint64
	Codes        []tables.NewCode
}

func (r *Import) head(c *codec.Coder) {
	ownerFields(c, &r.Project, &r.Campaign, &r.Rules)
	c.U64(&r.Job)
	c.U32(&r.Chunk)
	c.U64(&r.OldestActive)
	c.Check(r.Chunk != 0, "chunk 0")
}

// AppendImport appends the body to dst.
func AppendImport(dst []byte, r *Import) []byte {
	c := codec.NewEncoder(dst)
	r.head(c)
	codec.Length(c, &r.Codes, 0)
	for i := range r.Codes {
		at := len(c.Out)
		newCodeFields(c, &r.Codes[i])
		if i == 0 { // the others are about as long
			c.Out = slices.Grow(c.Out, (len(c.Out)-at)*len(r.Codes)*9/8)
		}
	}
	return c.Out
}

func decodeImport(b []byte, r *Import) error {
	return decodeSearchedImport(b, r, new(retiredDuplicates))
}

// decodeSearchedImport also decodes what Shard.WithSearches has added, which aliases b.
func decodeSearchedImport(b []byte, r *Import, duplicates *retiredDuplicates) error {
	c := codec.NewDecoder(b)
	r.head(c)
	codec.Length(c, &r.Codes, coupon.ImportChunkCodesMax)
	for i := range r.Codes {
		newCodeFields(c, &r.Codes[i])
	}
	duplicates.fields(c)
	return c.End()
}

// verifyImport decodes an Import and folds each text as Apply will, without retaining the codes.
func verifyImport(b []byte) error {
	var r Import
	c := codec.NewDecoder(b)
	r.head(c)
	var folded []byte
	for i := range c.In.Count(coupon.ImportChunkCodesMax) {
		var code tables.NewCode
		if newCodeFields(c, &code); !c.In.Ok() {
			break
		}
		var err error
		if folded, err = r.Rules.AppendFolded(folded[:0], code.Issued); err != nil {
			return fmt.Errorf("text of code %d: %w", i, codec.ErrFormat)
		}
	}
	new(retiredDuplicates).fields(c)
	return c.End()
}
