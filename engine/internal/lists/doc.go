// Package lists filters and paginates lists.
//
//   - O5 A list reports its as-of time, and includes entries acknowledged before the call (P8).
//
// Lists of records and codes are served by the indexes of package views. SelectPage applies other
// filters to a bounded number of rendered objects.
//
// Lists of catalog objects always cover every object. The numerous kinds have a Table, which reads the
// columns of package listindex; the others are rendered.
package lists
