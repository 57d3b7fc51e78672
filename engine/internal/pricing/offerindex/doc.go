// Package offerindex finds the offers that may apply to a cart, without evaluating the others. It may
// return too many offers, but never too few (docs/adr/0057-offer-index.md).
//
// Package productindex finds the products and collections of a cart, and this index maps their names
// to the offers that need them. A change to a product or collection therefore leaves it as it is.
//
// An Index is immutable and belongs to one catalog view, so it is as current as the request that
// uses it (P7, P8). It is derived from the previous index and the objects that differ between their
// views, and shares the rest of its memory.
package offerindex
