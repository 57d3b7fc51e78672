// Package offerindex finds the offers that may apply to a cart, without evaluating the others. It may
// return too many offers, but never too few (docs/adr/0057-offer-index.md).
//
// A lookup has two steps: from the cart's lines to the collections that contain them, and from the
// names of both to the offers that need them. The index therefore does not depend on products, and a
// change to a collection leaves the entries of its offers as they are.
//
// An Index is immutable and belongs to one catalog view, so it is as current as the request that
// uses it (P7, P8). It is derived from the previous index and the objects that differ between their
// views, and shares the rest of its memory.
package offerindex
