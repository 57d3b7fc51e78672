// Command measure runs the benchmarks that are published in docs/concepts/benchmarks.md. Their options are
// in docs/contributing/benchmarks.md.
//
//	make bench-headline    sustained rates of Scrip, a Redis service and the floor; also updates README.md
//	make bench-sale        latency during ten minutes at 70% of the sustained rate
//	make bench-features    variations of a redemption, optionally against a baseline binary
//	make bench-calls       the cost of each call of a shop, and redemption latency during browsing
//	make bench-archive     the calls of a checkout with millions of archived orders
//	make bench-zones       pricing, checkouts and failover on three nodes with a delay between them
//	make bench-retailer    the full reference retailer in its third year, against its first week
//	make bench-scale       Scrip with many codes
//	make bench-mailings    a year of weekly mailings, whose expired codes are retired
//	make bench-recovery    restarts, joins and restores after millions of orders
//
// It is a separate module, so that importing Scrip does not pull in its database drivers.
//
//   - M1 All systems in a comparison get the same load from the same generator, in alternating
//     rounds. Ratios are computed within a round, because a machine's speed drifts.
//   - M2 Every system syncs a redemption to disk before it responds. In-memory file systems are
//     rejected.
//   - M3 A run fails unless the stored redemptions match the acknowledged ones. The floor cannot be
//     queried and is not audited.
//   - M4 It installs nothing, and stops only the processes that it started.
//   - M5 A sustained rate is measured once snapshots and archiving have begun, and includes the time
//     until the views, points and webhook have caught up.
package main
