package feature

import "slices"

// Feature is a behavior that needs a data format.
type Feature uint16

// Format returns the first data format that has f.
func (f Feature) Format() uint32 { return table[f].Format }

// Row describes a feature. Its texts are Markdown, with links relative to the repository's root.
type Row struct {
	Format uint32
	Title  string

	// Before is what happens until the format is active: a rejection, or the older result.
	Before string
}

// Rows returns a copy of the table, ordered by format.
func Rows() []Row { return slices.Clone(table[:]) }

// Set is an immutable set of features.
type Set struct{ format uint32 }

// UpTo returns the features of a data format and of all earlier ones.
func UpTo(format uint32) Set { return Set{format} }

// Has reports whether f is in the set.
func (s Set) Has(f Feature) bool { return f.Format() <= s.format }
