// Package engine is Scrip as an embeddable library. [Open] opens a data directory and returns an
// [Engine], which evaluates, replicates and responds to requests without HTTP.
//
// Every method provides these guarantees:
//
//   - P1: successes and declines are linearizable. A decline based on memory requires a read index
//     started after the call.
//   - P2: no limit, budget or balance is exceeded, whatever fails. The shard enforces them.
//   - P3: a retry with the same idempotency key, anchor and request returns the stored outcome.
//   - P4: a success is durable before it is returned.
//   - P5: an error is a *wire.Error that states whether the operation did not happen or its outcome
//     is unknown. Cancellation after the command is proposed makes it unknown.
//   - P7, P8: an acknowledged change of settings is in effect, and an acknowledged code exists.
//
// Methods are safe for concurrent use and do not retain a request after it completes.
//
// # Structure
//
// The supported API is [Open], [Config] and the methods of [Engine], apart from [Engine.Services]: enough
// to issue a code, check out and refund. All other declarations exist for Scrip's own server and
// commands, and can change in any release.
//
// This package is a facade without business logic. It connects the packages in engine/internal,
// whose import order internal/dev/lint enforces. docs/concepts/architecture.md describes them.
package engine
