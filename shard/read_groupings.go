package shard

import "github.com/scrip-engine/scrip/internal/coupon"

// Groupings returns where a project's codes of a length have their separators; see tables.Codes.Groupings.
func (s *Shard) Groupings(project uint32, characters int) []coupon.Grouping {
	return s.tables.Codes.Groupings(project, characters)
}
