package catalog

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Limit bounds what the codes of a campaign give. Its words are the API's, opaque
// here; how much was taken is counted in the shards.
type Limit struct {
	Scope      string `json:"scope"`
	Identifier string `json:"identifier,omitempty"` // the name of what is counted by, in a scope that has one
	Period     string `json:"period,omitempty"`     // empty for all time
	Measure    string `json:"measure"`              // what Most is a number of
	Most       int64  `json:"most"`
}

// AppendIdentity appends what makes l the limit that it is, and that is not its
// number: raising a limit does not give back what was taken. Shards count under a
// hash of these bytes, so they never change.
func (l *Limit) AppendIdentity(dst []byte) []byte {
	for _, word := range [...]string{l.Scope, l.Identifier, l.Period, l.Measure} {
		dst = append(binary.AppendUvarint(dst, uint64(len(word))), word...)
	}
	return dst
}

func (c *checker) limits(field string, limits []Limit) {
	c.that(len(limits) <= LimitsMax, field, "too many")
	var seen []string
	for i := range limits {
		l := &limits[i]
		c.word(field+".scope", l.Scope)
		c.wordOrNone(field+".identifier", l.Identifier)
		c.wordOrNone(field+".period", l.Period)
		c.word(field+".measure", l.Measure)
		c.atLeast(field+".most", l.Most, 1)
		c.that(l.Most <= coupon.AmountMax, field+".most", "too large")
		identity := string(l.AppendIdentity(nil))
		c.that(!slices.Contains(seen, identity), field, "two limits have the same scope, identifier, period and measure")
		seen = append(seen, identity)
	}
}
