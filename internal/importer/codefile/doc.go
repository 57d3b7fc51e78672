// Package codefile reads files of codes. It maps a table's columns to the fields of a
// wire.VoucherImport, parses the cells, and reports ambiguities as questions. It also decodes JSON
// lists of codes.
//
// The other imports use its parsers of cells. Exports use its spreadsheet escaping, which
// imports reverse.
package codefile
