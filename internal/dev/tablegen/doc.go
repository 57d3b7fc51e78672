// Tablegen generates the Unicode tables of package coupon and the ISO 4217 table of package money. They determine hashes and
// amounts, so they must not change with library upgrades. It also generates currency digits for the
// web UI, since browsers disagree on them.
//
//	go run ./internal/dev/tablegen -out internal -pages web/src [-check]
//
// With -check, it fails on outdated files instead of writing them.
//
//   - U1 Output is deterministic.
//   - U2 The Unicode tables are written only from sources that match frozenUnicode. A new Unicode
//     version requires an additional version of the code rules.
//   - U3 Data that a table cannot represent exactly is an error. Tests in coupon verify every assigned
//     code point against the sources.
//   - U4 A released currency keeps its number and exponent and is never removed.
package main
