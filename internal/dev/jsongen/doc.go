// Jsongen generates JSON encoders for hot response types in package wire.
//
//	go run ./internal/dev/jsongen -dir wire Voucher Order
//
// The named types get AppendJSON. They and their nested types get an append method that uses the
// writer in wire/append.go, unless they already have one.
//
// Tags and output match encoding/json, except that nil slices encode as []. The none tag overrides
// the empty representation:
//
//	none:"null"  a nil slice is null
//	none:"text"  an empty Nullable is ""
package main
