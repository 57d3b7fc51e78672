// Package backtest replays past orders against a campaign and reports what it would have cost.
//
// A source reads orders from the project or a file. One goroutine parses them while another replays
// them, oldest first, in a scenario: a set of campaigns with a private shard. With competing
// campaigns, a second scenario omits the tested one, and the difference is the net cost.
//
//   - B1 Discounts, rules and limits are decided by the production evaluator and shard. This package
//     only chooses the codes that an order presents.
//   - B2 A backtest writes only its own catalog documents and files.
//   - B3 The catalog leader runs one backtest at a time. A new leader restarts an unfinished one.
//   - B4 A run yields the CPU to checkouts, and fails before it exceeds its share of memory.
package backtest
