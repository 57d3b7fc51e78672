package catalog

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// Limit caps a campaign's usage, which the shards count. Its strings are opaque API values.
type Limit struct {
	Scope      string `json:"scope"`
	Identifier string `json:"identifier,omitempty"` // the identifier to count by, if the scope has one
	Period     string `json:"period,omitempty"`     // empty for all time
	Measure    string `json:"measure"`              // the unit of Most
	Most       int64  `json:"most"`
}

// AppendIdentity appends every field except Most, so that changing the maximum preserves usage.
// Counters are keyed by a hash of these bytes, so the encoding must not change.
func (l *Limit) AppendIdentity(dst []byte) []byte {
	for _, word := range [...]string{l.Scope, l.Identifier, l.Period, l.Measure} {
		dst = append(binary.AppendUvarint(dst, uint64(len(word))), word...)
	}
	return dst
}

func (c *checker) limits(field string, limits []Limit) {
	c.require(len(limits) <= LimitsMax, field, "too many")
	var seen []string
	for i := range limits {
		l := &limits[i]
		c.word(field+".scope", l.Scope)
		c.wordOrNone(field+".identifier", l.Identifier)
		c.wordOrNone(field+".period", l.Period)
		c.word(field+".measure", l.Measure)
		c.atLeast(field+".most", l.Most, 1)
		c.require(l.Most <= money.AmountMax, field+".most", "too large")
		identity := string(l.AppendIdentity(nil))
		c.require(!slices.Contains(seen, identity), field, "two limits have the same scope, identifier, period and measure")
		seen = append(seen, identity)
	}
}
