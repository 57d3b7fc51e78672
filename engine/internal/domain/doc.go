// Package domain holds the lookups, caches and types that the commerce packages share: code
// resolution, journal and archive reads, decoded catalog objects, metadata schemas, time zones and
// the encryption of customer data.
//
// Code belongs here only if several packages need it. Hooks reaches the packages above.
package domain
