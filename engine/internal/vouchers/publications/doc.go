// Package publications assigns existing or newly generated codes to customers.
//
//   - H1 A code goes to one customer under any concurrency, because the shard decides.
//   - H2 A retry with the same key or source_id gets the same code (P3).
//   - H3 With join_once, a customer gets one code across all their identifiers.
//
// Loyalty rewards and the customer portal also assign codes through this package.
package publications
