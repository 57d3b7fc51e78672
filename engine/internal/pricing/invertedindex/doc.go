// Package invertedindex provides the copy-on-write inverted index that finds offers and collections by the
// names and field values of order lines.
package invertedindex
