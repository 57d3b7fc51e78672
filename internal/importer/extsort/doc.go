// Package extsort sorts more records than fit in memory. It writes sorted runs to one temporary
// file and merges them in a single pass. Input that fits in one run needs no file.
package extsort
