// Package productindex holds a project's products and collections in the form that carts are matched
// against (docs/adr/0066-compiled-catalog.md).
//
// An Index belongs to one catalog view, and shares everything that has not changed with the index of
// the previous one. A product is compiled when a request first names it. It then has its decoded
// fields and the set of its collections, so matching a line parses no JSON and runs no filter.
//
// Filters still run, once per request, for a line that overrides a filtered field or whose product is
// not in the catalog.
package productindex
