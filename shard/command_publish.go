package shard

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Publish atomically assigns codes to a customer. The proposer picks candidates and the shard
// verifies that they are free.
//
// The receipt is stored in Header.Slot, which is derived from the key alone.
type Publish struct {
	Project  uint32
	Campaign uint32 // of every code; 0: a code without one
	Customer coupon.ID
	// Source is a keyed hash of the campaign and the caller's source ID, or zero. It is unique
	// while the published code exists.
	Source coupon.Hash
	// Once returns the customer's existing code of the campaign, if any.
	Once bool
	// Named means that the caller chose the code. Declines are reported, and the current holder
	// gets the existing publication.
	Named bool
	// Shared publishes the code without setting a holder.
	Shared bool
	// Lasts, if nonzero, caps each code's validity at this many milliseconds after publication.
	Lasts int64
	// Codes are existing codes. A command without any codes returns an existing publication or
	// coupon.NotFound.
	Codes []journal.CodePlace
	// New are codes to create and publish.
	New     []tables.NewCode
	Rules   coupon.CodeRules // of New
	Details []byte
}

func (r *Publish) fields(c *codec.Coder) *codec.Coder {
	lasts, issues := r.Lasts != 0, len(r.New) > 0
	c.Bits(&r.Once, &r.Named, &r.Shared, &lasts, &issues)
	c.U32(&r.Project, &r.Campaign)
	c.ID(&r.Customer)
	c.Hash(&r.Source)
	if lasts {
		c.Natural(&r.Lasts)
	}
	journal.PlaceFields(c, &r.Codes, coupon.PublishedCodesMax)
	if issues {
		rulesFields(c, &r.Rules)
		codec.Length(c, &r.New, coupon.PublishedCodesMax)
		for i := range r.New {
			newCodeFields(c, &r.New[i])
		}
	}
	c.Bytes(&r.Details, coupon.TailBytesMax)
	c.Check(r.valid(), "codes of a publication")
	return c
}

// AppendPublish appends the body to dst.
func AppendPublish(dst []byte, r *Publish) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// decodePublish decodes a Publish, reusing the slices of r.
func decodePublish(b []byte, r *Publish) error {
	c := codec.NewDecoder(b)
	*r = Publish{Codes: r.Codes[:0], New: r.New[:0]}
	r.fields(c)
	return c.End()
}

// verifyPublish reads a Publish and folds every new text as Apply will do.
func verifyPublish(b []byte) error {
	var r Publish
	if err := decodePublish(b, &r); err != nil {
		return err
	}
	for i := range r.New {
		if _, err := r.Rules.AppendFolded(nil, r.New[i].Issued); err != nil {
			return fmt.Errorf("text of code %d: %w", i, codec.ErrFormat)
		}
	}
	return nil
}

func (r *Publish) valid() bool {
	n := len(r.Codes) + len(r.New)
	for i, p := range r.Codes {
		if slices.Contains(r.Codes[:i], p) {
			return false
		}
	}
	for i := range r.New {
		if slices.ContainsFunc(r.New[:i], func(o tables.NewCode) bool { return o.Hash == r.New[i].Hash }) {
			return false
		}
	}
	return n <= coupon.PublishedCodesMax && r.Customer.Seq != 0 && r.Lasts >= 0 && r.Lasts <= tables.StampMax &&
		(n <= 1 || !r.Once) && (!r.Named || n == 1) && (len(r.New) == 0 || !r.Named) && (r.Campaign != 0 || r.Named)
}
