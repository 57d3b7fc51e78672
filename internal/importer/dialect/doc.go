// Package dialect translates other commerce systems' exports to the columns of
// docs/reference/import-formats.md.
//
//   - O1 One table per format (type system) drives detection, parsing and documentation.
//   - O2 Column order is ignored, as are case, spaces, dashes and underscores in headers.
//   - O3 Restrictions that cannot be imported are reported by Origin.Lost and, per row,
//     Origin.RowLosses. They are never silently dropped or stored as metadata.
//   - O4 A row whose value would change is rejected with a reason.
//   - O5 Translation is deterministic and uses no clock.
//
// The package does no I/O. Amounts remain decimal strings in the format's Unit.
package dialect
