// Package lists filters and paginates lists.
//
//   - O5 A list reports its as-of time, and includes entries acknowledged before the call (P8).
//
// Query fields are served by the indexes of package views. SelectPage applies other filters to the
// rendered objects.
package lists
