// Package invariant provides assertions that stay enabled in production. A violation panics before
// corrupt state can reach the log, replicas and backups.
//
// Messages start with the invariant's label from its package's doc.go, such as "S5: ". Do not use
// assertions to validate input from callers, disks or the network.
package invariant
