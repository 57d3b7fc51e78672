// Compatdoc generates the API coverage tables in docs/reference/voucherify.md from operations.txt
// and the route table.
//
//	go run ./internal/dev/compatdoc -page docs/reference/voucherify.md
package main

//go:generate go run . -page ../../../docs/reference/voucherify.md
