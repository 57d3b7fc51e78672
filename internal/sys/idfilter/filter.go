package idfilter

import "math"

// Filter is an approximate set of IDs, with one bit for each. The zero value is empty.
type Filter [4]uint64

// Add adds an ID unless it is empty.
func (f *Filter) Add(id string) {
	if id != "" {
		bit := bitOf(id)
		f[bit/64] |= 1 << (bit % 64)
	}
}

// AddAll adds the IDs of another filter.
func (f *Filter) AddAll(other *Filter) {
	for i := range f {
		f[i] |= other[i]
	}
}

// Full returns a filter that has every ID.
func Full() Filter { return Filter{math.MaxUint64, math.MaxUint64, math.MaxUint64, math.MaxUint64} }

// MayIntersect reports false only if the filters have no ID in common.
func (f *Filter) MayIntersect(other *Filter) bool {
	return f[0]&other[0]|f[1]&other[1]|f[2]&other[2]|f[3]&other[3] != 0
}

// bitOf hashes the end of a nonempty ID, where a shop's IDs tend to differ, and its middle.
func bitOf(id string) uint8 {
	last := len(id) - 1

	return id[last] + 11*id[max(last-1, 0)] + 113*id[max(last-2, 0)] + 23*id[last/2]
}
