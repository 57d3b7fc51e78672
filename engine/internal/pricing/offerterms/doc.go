// Package offerterms holds the decoded terms of codes and promotion tiers as plain values. Package
// domain reads and caches them.
package offerterms
