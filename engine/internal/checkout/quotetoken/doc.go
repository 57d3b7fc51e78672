// Package quotetoken encodes a quote as an opaque value, with which a shop pays it later. The server stores
// nothing for it (docs/adr/0109).
//
// Tokens outlive upgrades, so a change to any encoding here needs a new version, and the old one must stay
// readable for Lifetime.
package quotetoken
