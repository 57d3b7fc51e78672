// Package answers records a release's responses so that tests can compare them with current ones.
// New fields are allowed; missing fields, changed values and changed array lengths are reported by
// JSON path.
package answers
