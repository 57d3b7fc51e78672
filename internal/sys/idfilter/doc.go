// Package idfilter provides a small Bloom filter for the names of products and collections. It rules out
// most of the order lines that a discount does not name, without comparing each line with each
// target.
package idfilter
