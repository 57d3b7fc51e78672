// Package productkeys finds the barcodes, item numbers and parent of a product in its metadata, where
// imports store them under the shop's own headers (docs/adr/0066-compiled-catalog.md).
package productkeys

//go:generate go run ../../dev/productkeysgen
