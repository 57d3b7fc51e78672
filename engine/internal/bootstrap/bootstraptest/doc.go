// Package bootstraptest opens an in-memory data directory for testing one engine feature in isolation.
// Only tests import it.
//
//   - Time moves only with Advance.
//   - Close and Open simulate a restart: acknowledged data survives, and the test recreates its
//     feature.
//   - The test passes the feature's leader tasks to Lead.
package bootstraptest
