package units

import "slices"

// AppendUpdated appends the result of Update to dst, and leaves rs unchanged.
//
// Deprecated: Use Update, which does not copy the other runs.
func (rs Runs) AppendUpdated(dst, updated Runs) Runs {
	return append(dst, slices.Clone(rs).Update(updated, new(Runs))...)
}
