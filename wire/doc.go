// Package wire defines the requests, responses and error keys of Scrip's Voucherify-compatible REST
// API. The server, Go client, CLI and benchmark harness share it. "Scrip extension" marks types and
// fields that Voucherify's API lacks.
//
// Invariants:
//
//   - W1 Decoders never panic. A rejected body yields a *FieldError with the field's path
//     ("order.items[3].quantity") and the error key.
//   - W2 Integers are exact. 10, 10.0 and 1e1 are ten; 10.5, 1e-1 and values beyond ±(2^53−1) are
//     rejected. Numbers never pass through a float.
//   - W3 null means absent, except in fields declared to distinguish the two (redemption.quantity,
//     and fields a PUT can clear).
//   - W4 Decoders skip unknown fields and report them, for the server to reject (ignored_fields.go).
//     They reject unsupported Voucherify fields that restrict, lock or discount with not_supported,
//     because silently dropping a limit gives money away (not_supported.go). They also reject
//     aliases of limit, expiration, usage and discount fields (names_table.go).
//   - W5 Duplicate object keys are rejected. JSON leaves them undefined, and parsers that disagree
//     about an amount are exploitable.
//   - W6 Responses include every field that strict generated clients require. Cleared fields are
//     absent.
//   - W7 Canonical yields equal bytes for equal JSON values, so a retry's fingerprint is
//     independent of key order and white space.
//
// Ownership: decoded strings and Raw values of hot requests (redeem, validate, batch, rollback) may
// alias the body and share its lifetime. To retain them when the connection owns the body, decode a
// copy. AppendJSON methods retain nothing.
//
// The package is stateless and validates form only, not business rules. Its check of unknown
// fields shares the word lists of imports, through internal/text/columnname.
//
// Encoders for frequent responses are generated from struct tags (encode_gen.go). Decoders for hot
// requests are handwritten, because most fields accept nonstandard input and a generator would be
// longer than its output.
package wire

//go:generate go run ../internal/dev/jsongen Redemption RedeemResponse Rollback RollbacksResponse ValidationResponse VoucherValidation Qualification QualifiedList Voucher Discount Error RedeemRequest RollbackRequest Order OrderCalculated Prices Event
