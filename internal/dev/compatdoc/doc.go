// Compatdoc writes the parts of docs/reference/voucherify.md that say how many operations of Voucherify's API
// are served, and which differ. They come from operations.txt and from the table of routes.
// Nobody edits those parts of the page.
//
//	go run ./internal/dev/compatdoc -page docs/reference/voucherify.md
//
// All of it is in main.go.
package main

//go:generate go run . -page ../../../docs/reference/voucherify.md
