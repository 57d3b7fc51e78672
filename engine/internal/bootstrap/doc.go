// Package bootstrap opens or creates a data directory: the log, catalog, shards and views. These are all
// that an engine feature needs, so features can be tested in isolation; see bootstraptest.
//
//   - D1 An interrupted bootstrap is completed by the next start.
//   - D2 Committed entries are applied before any request is served.
//   - D3 A restored directory is read-only until an operator ends recovery.
package bootstrap
