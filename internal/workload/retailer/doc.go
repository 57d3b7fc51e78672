// Package retailer generates the reference retailer: a catalog, weekly promotions, permanent offers,
// a sales history and carts. It builds them through the public API, at any scale.
//
// The retailer can share a project with a real shop. Its item offers match only products, brands and
// categories with its prefix. Every other offer has a rule, from the moment it can apply, that
// requires Config.Store in the order's metadata.
package retailer
