// Errordoc generates the tables in docs/errors/README.md: all error keys, and decline precedence
// (P6) with reasons from the comments in internal/coupon/outcome.go.
//
//	go run ./internal/dev/errordoc -docs docs/errors
package main

//go:generate go run . -docs ../../../docs/errors
